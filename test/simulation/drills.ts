// A drill is a small, fixed world whose jobs need certain kinds of steps, whatever the seed. The seed only chooses the timing, and the fault
// that hits each of these steps. Only types are imported from Mortar, because bugs are planted after this file is loaded.
import type { FindingCode } from '../../shared/model/findings/finding.ts';
import type { HostName, ServerName, VolumeName } from '../../shared/model/names.ts';
import type { PlanRequest } from '../../shared/model/plan/goal.ts';
import type { StepKind } from '../../shared/model/plan/step.ts';
import type { ShareName } from '../../shared/model/share/share.ts';
import { declare } from '../support/clusters/declare.ts';
import type { Focus, Job, ScenarioServer } from './scenario.ts';

const sizeBytes = 10 * 1024 ** 3;
const volume = 'vol1' as VolumeName;
const target = { user: 'geo', host: 'backup1' as HostName, volume };
const shrink: PlanRequest = { kind: 'shrink', volume, subvolume: null };
const grow: PlanRequest = { kind: 'grow', volume };
const automatic = {
  mode: 'auto',
  holdSeconds: 0,
  limits: { maxBricks: 4, maxSizeBytes: null, maxGrowthsPerDay: 4 },
} as const;

const worlds = {
  expansion: {
    servers: serversWith(2, ['mounted', 'blank']),
    volumes: volumeOn(2, 91),
    policy: automatic,
    // The hold of an expansion fixes the layout itself.
    jobs: [
      { kind: 'request', choices: [grow], waitMs: 60_000 },
      request({ kind: 'rebalance', volume, isLayoutOnly: true, throttle: null }),
    ],
  },
  enlargement: {
    servers: serversWith(1, ['mounted']),
    volumes: volumeOn(1, 85),
    jobs: [request(grow)],
  },
  'thin-pool': {
    servers: serversWith(1, ['mounted']),
    volumes: volumeOn(1, 43),
    thinPoolBytes: sizeBytes / 2,
    policy: { ...automatic, thinPools: { allow: ['data/pool'], maxSizeBytes: null } },
    jobs: [],
  },
  'logical-volume': {
    servers: serversWith(1, ['mounted']),
    volumes: volumeOn(1, 85),
    logicalVolumeBytes: sizeBytes,
    jobs: [request({ kind: 'add-disks', volume }), request(grow)],
  },
  'move-and-shrink': {
    servers: serversWith(2, ['mounted']),
    volumes: volumeOn(1, 30),
    policy: { rebalance: 'data', longWork: { outsideWindow: 'wait', throttle: 'lazy' } },
    jobs: [request(grow), request(shrink)],
  },
  cancellation: {
    servers: serversWith(1, ['mounted', 'mounted']),
    volumes: volumeOn(1, 70),
    policy: { rebalance: 'data' },
    jobs: [
      { kind: 'request', choices: [grow], cancelledAt: 'rebalance' },
      {
        ...request({ kind: 'rebalance', volume, isLayoutOnly: true, throttle: null }),
        cancelledAt: 'fix-layout',
      },
      {
        kind: 'request',
        choices: [{ kind: 'shrink', volume, subvolume: 0 }],
        cancelledAt: 'rebalance',
      },
    ],
  },
  retirement: {
    servers: serversWith(4, ['mounted']),
    volumes: volumeOn(3, 5),
    jobs: [request({ kind: 'retire', server: 'g3' as ServerName })],
  },
  'third-copy': {
    servers: serversWith(3, ['mounted']),
    volumes: volumeOn(2, 5),
    jobs: [request({ kind: 'repair', code: 'two-copies', subject: volume, choices: { add: 'copy' } })],
  },
  declaration: {
    isBare: true,
    servers: serversWith(2, ['mounted']),
    volumes: [],
    jobs: [
      {
        kind: 'declare',
        cluster: {
          ...declare({ g1: '10.0.0.1', g2: '10.0.0.2' }),
          volumes: [
            {
              name: volume,
              type: 'distribute',
              subvolumes: 2,
              tags: [],
              options: { 'performance.cache-size': '512MB' },
            },
          ],
          shares: [{ name: 'photos' as ShareName, volume, size: '1GiB', allow: [], nfs: false, s3: false }],
        },
      },
    ],
  },
  snapshots: {
    servers: serversWith(1, ['mounted']),
    volumes: volumeOn(1, 5),
    thinPoolBytes: sizeBytes,
    jobs: [
      request({ kind: 'create-snapshot', volume, snapshot: 'manual' }),
      request({ kind: 'delete-snapshot', volume, snapshot: 'manual' }),
    ],
  },
  deletion: {
    servers: serversWith(2, ['mounted']),
    volumes: volumeOn(2, 5),
    jobs: [
      request({ kind: 'delete-volume', volume }),
      request({ kind: 'purge-volume', volume, formerId: null }),
    ],
  },
  'geo-replication': {
    servers: serversWith(1, ['mounted']),
    volumes: volumeOn(1, 5),
    jobs: [request({ kind: 'geo-replicate', volume, target, from: null })],
  },
  'brick-and-heal': {
    servers: serversWith(3, ['mounted']),
    volumes: volumeOn(3, 5),
    byHand: [
      'set vol1 cluster.self-heal-daemon off',
      'reset-brick vol1 g2:/bricks/d1/vol1 start',
      'reset-brick vol1 g2:/bricks/d1/vol1 g2:/bricks/d1/vol1 commit force',
      'reset-brick vol1 g2:/bricks/d1/vol1 start',
    ],
    jobs: [repair('brick-down', 'g2:/bricks/d1/vol1'), repair('heals-waiting', volume)],
  },
  'lost-disks': {
    servers: serversWith(3, ['mounted', 'mounted']),
    volumes: volumeOn(3, 5),
    jobs: [
      { ...repair('slot-unmounted', 'g2:/bricks/d1'), loss: { server: 'g2', disk: 'd1', isDead: false } },
      { ...repair('disk-failed', 'g3:/bricks/d1'), loss: { server: 'g3', disk: 'd1', isDead: true } },
    ],
  },
  'root-quota': {
    servers: serversWith(1, ['mounted', 'mounted']),
    volumes: volumeOn(1, 5),
    byHand: [
      'quota vol1 enable',
      'set vol1 features.quota-deem-statfs off',
      `quota vol1 limit-usage / ${sizeBytes}`,
      'add-brick vol1 g1:/bricks/d2/vol1',
    ],
    jobs: [repair('root-quota-missing', volume)],
  },
  'paused-session': {
    servers: serversWith(1, ['mounted']),
    volumes: volumeOn(1, 5),
    byHand: ['create', 'start', 'pause'].map((verb) => `geo-replication vol1 geo@backup1::vol1 ${verb}`),
    jobs: [repair('replication-broken', 'vol1/geo@backup1::vol1')],
  },
} satisfies Record<string, Focus>;

export type DrillName = keyof typeof worlds;
export const drillNames = Object.keys(worlds) as DrillName[];

/** The drill that must order each kind of step, under a fault. Null if it needs real files, and so is tested in lab/remedies. */
const drillOf: { readonly [K in StepKind]: DrillName | null } = {
  'format-disk': 'expansion',
  'release-disk': 'lost-disks',
  'mount-disk': 'lost-disks',
  'make-brick-directory': 'expansion',
  'add-brick': 'expansion',
  'fix-layout': 'expansion',
  'reclaim-space': 'enlargement',
  'trim-thin-pool': 'thin-pool',
  'extend-thin-pool': 'thin-pool',
  'grow-filesystem': 'enlargement',
  'provide-disk': 'logical-volume',
  'set-throttle': 'move-and-shrink',
  rebalance: 'move-and-shrink',
  'remove-brick-start': 'move-and-shrink',
  'check-emptied': 'move-and-shrink',
  'remove-brick-commit': 'move-and-shrink',
  'rebalance-stop': 'cancellation',
  'stop-moves': 'cancellation',
  'remove-brick-stop': 'cancellation',
  'replace-brick': 'retirement',
  heal: 'retirement',
  'repair-files': null,
  'level-copies': null,
  'save-copies': null,
  'discard-copies': null,
  'heal-entries': null,
  'prove-expansion': null,
  'mend-brick': null,
  'approve-heal': null,
  'settle-crash': null,
  'resume-heals': null,
  'stage-saved': null,
  'restore-saved': null,
  'clear-restore': null,
  'delete-saved': null,
  'count-waste': null,
  'scrub-brick': null,
  'check-waste': null,
  'check-open-files': null,
  'free-waste': null,
  'empty-trash': null,
  'restore-acls': null,
  'former-step': null,
  'former-rebalance': null,
  'grow-layers': null,
  'detach-peer': 'retirement',
  'start-glusterd': 'declaration',
  'restore-peers': null,
  'restart-glusterd': null,
  'add-copies': 'third-copy',
  'probe-peer': 'declaration',
  'create-volume': 'declaration',
  'set-option': 'declaration',
  'reset-option': null,
  'start-volume': 'declaration',
  'stop-volume': 'deletion',
  'delete-volume': 'deletion',
  'purge-brick': 'deletion',
  'set-share': 'declaration',
  'create-session': 'geo-replication',
  'start-session': 'geo-replication',
  'create-snapshot': 'snapshots',
  'delete-snapshot': 'snapshots',
  'force-start': 'brick-and-heal',
  'request-heal': 'brick-and-heal',
  'set-quota': 'root-quota',
  // Simulated bricks count no use of directories. The crash points have this step.
  'set-directory-quota': null,
  'change-session': 'paused-session',
};

export const stepKinds = (Object.keys(drillOf) as StepKind[]).filter((kind) => drillOf[kind] !== null);

export const drills = Object.fromEntries(
  drillNames.map((name): [DrillName, Focus] => [
    name,
    {
      ...{ glusterVersion: '10.3', faults: [], stormMs: 0, operatorEveryMs: 0 },
      targets: stepKinds.filter((kind) => drillOf[kind] === name),
      ...worlds[name],
    },
  ]),
) as Record<DrillName, Focus>;

function request(choice: PlanRequest): Extract<Job, { kind: 'request' }> {
  return { kind: 'request', choices: [choice] };
}

function repair(code: FindingCode, subject: string): Extract<Job, { kind: 'request' }> {
  return request({ kind: 'repair', code, subject, choices: {} });
}

function serversWith(count: number, states: readonly ('mounted' | 'blank')[]): ScenarioServer[] {
  const disks = states.map((state, index) => ({
    name: `d${index + 1}`,
    sizeBytes,
    ...(state === 'blank' && { declared: state }),
  }));
  return Array.from({ length: count }, (_, index) => ({ name: `g${index + 1}`, zone: null, disks }));
}

/** A volume of one subvolume on the first `members` servers, which `files` fill by one percent each. */
function volumeOn(members: number, files: number): NonNullable<Focus['volumes']> {
  const bricks = Array.from({ length: members }, (_, index) => ({ server: `g${index + 1}`, disk: 'd1' }));
  const kind = members === 1 ? 'distribute' : 'replicate';
  return [{ name: volume, kind, members, redundancy: 0, bricks, files, fill: 0, fillPerSecond: 0 }];
}
