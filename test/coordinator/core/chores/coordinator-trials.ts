// For each chore and plan of the table of unasked work, a cluster in which it is due, and those in which it would do harm.

import { withScrubs } from '../../../../coordinator/core/cluster/scrubs.ts';
import type { State } from '../../../../coordinator/core/cluster/state.ts';
import { healthCheckOption } from '../../../../coordinator/core/redundancy/health-check.ts';
import type { VolumeName } from '../../../../shared/model/names.ts';
import type { RiskCode } from '../../../../shared/model/plan/risk.ts';
import type { StepKind } from '../../../../shared/model/plan/step.ts';
import type { BrickMove } from '../../../../shared/model/report/moves.ts';
import type { Report } from '../../../../shared/model/report/report.ts';
import { suspension } from '../../../../shared/model/volume/health-check.ts';
import {
  buildState,
  type ClusterSpec,
  morning,
  type PolicyChange,
  type StateSpec,
  type VolumeSpec,
} from '../../../support/clusters/cluster-builder.ts';
import { withConnected } from '../../../support/clusters/connected-clients.ts';
import { crashOn, fencedOn } from '../../../support/clusters/crashes.ts';
import { declare } from '../../../support/clusters/declare.ts';
import { declaring } from '../../../support/clusters/declaring.ts';
import { lostSubject, reportingLost, withLostDisk } from '../../../support/clusters/lost-disks.ts';
import { onRoots } from '../../../support/clusters/root-disks.ts';
import { type PoolSpec, withThinPools } from '../../../support/clusters/thin-pools.ts';
import { onVolumes, snapshotFrom } from '../../../support/clusters/volume-snapshots.ts';
import { cluster, uneven } from '../../../support/plans/decided-growth.ts';
import { approveRepair, previewRepair } from '../../../support/plans/repairs.ts';
import { bricksOn, healthy } from '../../../support/plans/replacement-cases.ts';
import { fragment } from '../../../support/reports/differing-copies.ts';
import { clusterWith, difference, scrubbed, scrubResult } from '../../../support/reports/scrub-results.ts';
import { gluster } from '../../../support/reports/section-changes.ts';

/** `spec` has the time, the policies and the memory of the coordinator. */
export type Scene = (spec: StateSpec) => State;

export interface Trial {
  /** The step by which the work is recognised. */
  readonly step: StepKind;
  /** What an operator sets beside mode=auto to allow it. */
  readonly consent?: PolicyChange;
  /** The harm that this consent covers. */
  readonly accepts?: readonly RiskCode[] | 'moves';
  readonly due: Scene;
  readonly harmful?: Readonly<Record<string, Scene>>;
}

type Change = (report: Report) => Report;

function scene(of: ClusterSpec, ...changes: Change[]): Scene {
  const change: Change = (report) => changes.reduce((changed, each) => each(changed), report);
  return (spec) => buildState(of, { ...spec, change, rest: { chores: new Map(), ...spec?.rest } });
}

function thin(pool: PoolSpec, ...changes: Change[]): Scene {
  return (spec) => withThinPools(scene(cluster(60), ...changes)(spec), pool);
}

function withVolume(of: ClusterSpec, change: Partial<VolumeSpec>): ClusterSpec {
  return { ...of, volumes: { vol1: { ...of.volumes.vol1!, ...change } } };
}

function inGluster(change: Parameters<typeof gluster>[0]): Change {
  return (report) => ({ ...report, sections: { ...report.sections, ...gluster(change)(report.sections) } });
}

const bricks = (server: string, change: Parameters<typeof bricksOn>[1]): Change =>
  bricksOn(server, change).change!;
const hourly = { snapshots: { intervalSeconds: 3600, keep: 1 } };
const snapshots = (isActive: boolean) =>
  onVolumes(() => ({ snapshots: [snapshotFrom(900, { isActive }), snapshotFrom(0)] }));
const noSnapshots = onVolumes(() => ({ snapshots: [] }));
const lost = reportingLost('failed');
const lostOne = (disks?: Parameters<typeof withLostDisk>[0], change = {}) =>
  withVolume(withLostDisk(disks), change);

const leftMove = (status: BrickMove['status']): Change =>
  inGluster(({ volumes: [volume] }) => ({
    moves: volume!.bricks.slice(0, 1).map(({ path }) => ({
      ...{ id: 'old.2', volume: volume!.name, volumeId: volume!.id, path },
      ...{ status, files: 0, bytes: 0, failures: 0, message: '' },
    })),
  }));

function afterDeadDisk(...changes: Change[]): Scene {
  const rebalance = { taskId: 'a', status: 'completed', failures: 0, skipped: 0, isReset: true } as const;
  const failing = inGluster(() => ({ stateProblem: 'Failed to get daemon state' }));
  return (spec) => {
    const before = scene(lostOne(), lost)({});
    const record = approveRepair(before, previewRepair(before, 'disk-failed', lostSubject));
    const state = scene(withVolume(uneven(60, 60), { rebalance }), failing, ...changes)(spec);
    const done = { ...record, status: 'done', endedAt: morning } as const;
    return { ...state, plans: new Map(state.plans).set(record.plan.id, done) };
  };
}

function declared(volume: object, clients: readonly string[] = []): Scene {
  const volumes = [
    { name: 'vol1' as VolumeName, type: 'replica 2', subvolumes: 1, tags: [], options: {}, ...volume },
  ];
  const { change, rest } = declaring({ ...declare({ gluster1: '10.0.0.1', gluster2: '10.0.0.2' }), volumes });
  return (spec) =>
    withConnected(scene(cluster(60), change!)({ ...spec, rest: { ...rest, ...spec.rest } }), clients);
}

/** 10.0.5.7 has had a declared mount. */
function withFormerHost(clients: readonly string[]): Scene {
  const of = cluster(60);
  const hosts = ['10.0.5.7', '127.0.0.1', ...Object.keys(of.servers)].join();
  const options = { 'auth.allow': hosts, 'user.mortar-hosts': hosts };
  return (spec) => withConnected(scene(withVolume(of, { options }))(spec), clients);
}

const crashed = (...changes: Change[]): Scene => scene(cluster(60), fencedOn('gluster2'), ...changes);
const mended = (): Scene => scene(cluster(60), crashOn('gluster2', { isMended: true }));

/** The brick is repaired, and a comparison has then found `differences`. */
function compared(...differences: ReturnType<typeof difference>[]): Scene {
  const before = scene(cluster(60))({});
  const records = [...(scrubbed(before, { result: scrubResult({ differences }) }).scrubs?.values() ?? [])];
  const ofCrash = records.map((record) => ({
    ...record,
    sets: record.sets.map((set) => ({ ...set, last: set.last && { ...set.last, crashes: ['gluster2'] } })),
  }));
  const repaired = mended();
  return (spec) => ({ ...repaired(spec), scrubs: withScrubs(before.scrubs, ofCrash) });
}

/** A scrub has found a short fragment on gluster3. `healed` is set if that is the work of a heal. */
function withShortFragment(healed?: number[]): Scene {
  const copies = [fragment(5000, '2'), fragment(5000, '2'), fragment(5000, '2', 512)];
  const result = scrubResult({ differences: [difference('/a', { aspects: ['size'], copies })] });
  return (spec) => {
    const state = scrubbed(scene(clusterWith({ kind: 'disperse', redundancy: 1 }))(spec), { result });
    const records = [...(state.scrubs?.values() ?? [])].map((record) => ({
      ...record,
      sets: record.sets.map((set) => ({
        ...set,
        found: set.found && { ...set.found, ...(healed && { healed }) },
      })),
    }));
    return { ...state, scrubs: withScrubs(state.scrubs, records) };
  };
}

function awaitingHeal(...changes: Change[]): Scene {
  const marks = bricks('gluster1', { pendingHeals: 2, lingeringHeals: 2 });
  const dispersed = withVolume(healthy, { kind: 'disperse', members: 3, redundancy: 1 });
  return scene(dispersed, marks, ...changes);
}

export const coordinatorTrials = {
  'mend-brick': {
    step: 'mend-brick',
    due: crashed(),
    harmful: {
      'the other brick down': crashed(bricks('gluster1', { isUp: false })),
      'a restart of the other brick': crashed(bricks('gluster1', { restartedAt: morning })),
      'data that only the crashed brick had': crashed(fencedOn('gluster2', { hadPendingHeals: true })),
    },
  },
  'settle-crash': {
    step: 'settle-crash',
    due: compared(),
    harmful: {
      'no comparison': mended(),
      'a difference': compared(difference('/a')),
    },
  },
  'resume-heals': {
    step: 'resume-heals',
    due: awaitingHeal(),
    harmful: {
      'a brick that is down': awaitingHeal(bricks('gluster2', { isUp: false })),
      'files that are only being written': awaitingHeal(bricks('gluster1', { lingeringHeals: 0 })),
      'an agent of another release': awaitingHeal((report) => ({ ...report, agentVersion: '0.3.0' })),
    },
  },
  'reclaim-space': {
    step: 'reclaim-space',
    due: scene(cluster(15, {})),
  },
  'trim-thin-pool': {
    step: 'trim-thin-pool',
    due: thin({ freeGiB: 8 }),
    harmful: {
      'a full pool, on which it can shut a filesystem down': thin({ freeGiB: 0, mode: 'out-of-space' }),
    },
  },
  'extend-thin-pool': {
    step: 'extend-thin-pool',
    consent: { thinPools: { allow: ['vg/pool'], maxSizeBytes: null } },
    due: thin({ freeGiB: 2 }),
    harmful: { 'another pool': thin({ freeGiB: 2, name: 'vg/other' }) },
  },
  'create-snapshot': {
    step: 'create-snapshot',
    consent: hourly,
    due: thin({ freeGiB: 40 }, noSnapshots),
    harmful: { 'a low pool': thin({ freeGiB: 40, metadataFreeMiB: 20 }, noSnapshots) },
  },
  'delete-snapshot': {
    step: 'delete-snapshot',
    consent: hourly,
    accepts: ['snapshot-deleted'],
    due: thin({ freeGiB: 40 }, snapshots(false)),
    harmful: { 'an active snapshot': thin({ freeGiB: 40 }, snapshots(true)) },
  },
  'count-waste': { step: 'count-waste', due: scene(cluster(15, {}), bricks('gluster1', { waste: {} })) },
  'scrub-brick': {
    step: 'scrub-brick',
    due: (spec) => scrubbed(scene(cluster(60))(spec), {}),
    harmful: {
      'a brick that is down': (spec) =>
        scrubbed(scene(cluster(60), bricks('gluster2', { isUp: false }))(spec), {}),
    },
  },
  'stop-moves': {
    step: 'stop-moves',
    due: scene(uneven(60, 60), leftMove('running')),
    harmful: { 'moves that have ended': scene(uneven(60, 60), leftMove('done')) },
  },
  expand: {
    step: 'add-brick',
    due: scene(cluster(15)),
    harmful: {
      'a reserve for a root slot': scene(withVolume(cluster(15, { root: {} }), { reserve: null }), onRoots()),
      'a replaced file that is open for writing': scene(
        cluster(15),
        bricks('gluster1', { replacedFiles: ['/log'] }),
      ),
    },
  },
  rebalance: {
    step: 'rebalance',
    consent: { balance: { mode: 'auto', minDifferencePercent: 10, intervalSeconds: 604_800, window: null } },
    accepts: 'moves',
    due: scene(uneven(8, 90, { isMounted: false })),
  },
  'replace-disk': {
    step: 'replace-brick',
    consent: { replace: { auto: 'on', holdSeconds: 20 } },
    due: scene(lostOne(), lost),
    harmful: {
      'an incomplete copy': scene(
        lostOne(),
        lost,
        bricks('gluster1', { pendingHeals: 9, lingeringHeals: 9 }),
      ),
      'a reserve for a root slot': scene(lostOne({ root: {} }, { reserve: null }), lost, onRoots()),
    },
  },
  'restart-crashed': {
    step: 'force-start',
    due: scene(cluster(60), bricks('gluster2', { isUp: false, fatalSignal: 11 })),
    harmful: {
      'a stopped brick': scene(cluster(60), bricks('gluster2', { isUp: false })),
      'a failing disk': scene(cluster(60), bricks('gluster2', { isUp: false, failedCheck: 'other' })),
      'a stopped partner': scene(
        cluster(60),
        bricks('gluster1', { isUp: false }),
        bricks('gluster2', { isUp: false, fatalSignal: 11 }),
      ),
    },
  },
  'repair-heals': {
    step: 'level-copies',
    due: withShortFragment([2]),
    harmful: { 'a fragment that no heal has written': withShortFragment() },
  },
  'renew-task': { step: 'fix-layout', due: afterDeadDisk() },
  'restore-option': {
    step: 'set-option',
    due: scene(withVolume(cluster(60), { options: { [healthCheckOption]: `${suspension}` } })),
    harmful: {
      'the interval of an operator': scene(
        withVolume(cluster(60), { options: { [healthCheckOption]: '60' } }),
      ),
    },
  },
  'keep-declared': {
    step: 'set-option',
    due: declared({ options: { 'auth.reject': '10.0.5.7' } }),
    harmful: { 'a connected client': declared({ options: { 'auth.reject': '10.0.5.7' } }, ['10.0.5.7']) },
  },
  'keep-access': {
    step: 'set-option',
    due: withFormerHost([]),
    harmful: { 'a former host that is still connected': withFormerHost(['10.0.5.7']) },
  },
} satisfies Record<string, Trial>;
