// Which bricks count as copies, and how a rebuild is shown from its first order to its end.
import { describe, expect, test } from 'vitest';
import { whyNotMendable } from '../../../../coordinator/core/chores/heal-crashes.ts';
import type { Reconciliation } from '../../../../coordinator/core/cluster/state.ts';
import { countCopies, describeCopies } from '../../../../coordinator/core/gates/count-copies.ts';
import { setsOn } from '../../../../coordinator/core/gates/lost-access.ts';
import { closedOutageGates } from '../../../../coordinator/core/gates/outage-gates.ts';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import { crashedSets } from '../../../../coordinator/core/redundancy/crashed-bricks.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { minuteMs } from '../../../../shared/lib/time.ts';
import type { Brick } from '../../../../shared/model/report/brick.ts';
import {
  buildState,
  morning,
  type StateSpec,
  type VolumeSpec,
} from '../../../support/clusters/cluster-builder.ts';
import { lostSubject, newDevice, reportingLost, withLostDisk } from '../../../support/clusters/lost-disks.ts';
import { approveRepair, previewRepair } from '../../../support/plans/repairs.ts';
import { bricksOn, quiet, withDeadDisk } from '../../../support/plans/replacement-cases.ts';
import { dispersed, half, recordIn, run, started } from '../../../support/plans/running-replacement.ts';
import { activate, stateOf } from '../../../support/plans/simulated-pool.ts';
import { clusterWith } from '../../../support/reports/scrub-results.ts';

/** What the bricks of gluster1, gluster2 and gluster3 report. */
const reporting = (...bricks: Partial<Brick>[]): StateSpec => ({
  change: (report) =>
    bricks.reduce((changed, brick, at) => bricksOn(`gluster${at + 1}`, brick).change!(changed), report),
});

const alarmsOf = ({ findings }: Reconciliation): string[] =>
  findings.filter(({ severity }) => severity !== 'info').map(({ code, sentence }) => `${code}: ${sentence}`);

const down = { isUp: false };
const marks = { pendingHeals: 2, lingeringHeals: 2, isRootMarked: true };
const crash = { id: 'a', at: morning, since: 0, hadPendingHeals: false };
const arbiter = { kind: 'arbiter' } as const;
const fragments = { kind: 'disperse', redundancy: 1 } as const;

test.each<[Partial<VolumeSpec>, Partial<Brick>[], string, string]>([
  [{}, [], '3 of 3 copies', 'rw'],
  [{}, [marks, down, marks], '2 of 3 copies', 'rw'],
  [{}, [{}, down, down], '1 of 3 copies', ''],
  [{}, [marks, {}, marks], '2 of 3 copies, healing', 'rw'],
  [{}, [{ crash }], '2 of 3 copies, 1 unchecked after a crash', 'rw'],
  [{}, [{}, down, marks], '1 of 3 copies, healing', 'rw'],
  [arbiter, [marks, down, marks], '2 of 3 copies', 'rw'],
  [arbiter, [{}, down, marks], '1 of 3 copies, healing', ''],
  [fragments, [marks, down, marks], '2 of 3 copies', 'rw'],
  [{ ...fragments, options: { 'disperse.quorum-count': '3' } }, [down], '2 of 3 copies', 'r'],
])('the count of %j with %j is %s, with the access "%s"', (shape, bricks, words, access) => {
  const { volume, subvolumes } = viewCluster(buildState(clusterWith(shape), reporting(...bricks)), morning)
    .volumes[0]!;
  const count = countCopies(volume, subvolumes[0]!.bricks);
  expect([describeCopies(count), `${count.canRead ? 'r' : ''}${count.canWrite ? 'w' : ''}`]).toEqual([
    words,
    access,
  ]);
});

test('an arbiter volume whose only current copy is down is offline, and that brick must be kept', () => {
  const { findings } = reconcile(buildState(clusterWith(arbiter), reporting({}, down, marks)), morning);
  expect(findings.find(({ code }) => code === 'subvolume-down')).toMatchObject({
    sentence: expect.stringMatching(/gluster2:\S+ is down, and the other bricks lack files$/),
    remedy: expect.stringContaining('Do not replace it'),
  });
});

test('a brick that is being filled is no survivor of a crash, so the crashed one starts', () => {
  const { volume } = viewCluster(buildState(clusterWith(fragments)), morning).volumes[0]!;
  const rebuildingSince = { [`${volume.id} gluster3:${volume.bricks[2]?.path}`]: morning };
  const spec = reporting(
    { crash, isUp: false, fence: 'unproved', held: [100] },
    { held: [100] },
    { held: [10], isRootDirty: true },
  );
  const cluster = viewCluster(
    buildState(clusterWith(fragments), { ...spec, rest: { rebuildingSince } }),
    morning,
  );
  const [set] = crashedSets(cluster);
  expect([set?.survivors, whyNotMendable(cluster, set!)]).toEqual([[], null]);
});

test('a brick is not reported as down between the end of its fence and its start', () => {
  const isReported = (brick: Partial<Brick>) =>
    reconcile(
      buildState(clusterWith({}), reporting({ crash, isUp: false, ...brick })),
      morning,
    ).findings.some(({ code }) => code === 'brick-down');
  expect([isReported({ mending: { problem: null } }), isReported({})]).toEqual([false, true]);
});

const rebuilding = (progress: string) =>
  `subvolume-rebuilding: subvolume 1 of vol1 has 2 of 3 copies, rebuilding${progress}`;

describe.each([
  ['replicated', withDeadDisk],
  ['dispersed', dispersed],
])('the replacement of a %s brick', (_, cluster) => {
  test('is one warning with its progress until the plan is done', () => {
    const pool = started(cluster);
    run(pool, 5, half);
    const ofOldDisk = expect.stringMatching(/^slot-unmounted/);
    expect(alarmsOf(activate(pool, { ...quiet, ...half }))).toEqual([ofOldDisk, rebuilding(', 50%')]);
    expect(run(pool, 3).status).toBe('done');
    expect(alarmsOf(activate(pool, quiet))).toEqual([ofOldDisk]);
  });

  test('keeps the other servers up, even if nothing but the plan shows the rebuild', () => {
    const pool = started(cluster);
    run(pool, 5, half);
    const view = viewCluster(stateOf(pool, quiet), pool.now);
    const first = view.servers[0]!;
    expect(closedOutageGates(view, first, setsOn(view, first)).join()).toContain('must be rebuilt first');
  });

  test('is no warning any more if its heal ends while the plan is paused', () => {
    const pool = started(cluster);
    const record = run(pool, 5, half);
    pool.memory = { ...pool.memory, plans: new Map([[record.plan.id, { ...record, status: 'paused' }]]) };
    run(pool, 3);
    expect(alarmsOf(activate(pool, quiet)).join()).not.toContain('rebuilding');
  });

  test('hides a new brick that is down only just after an order', () => {
    const pool = started(cluster);
    run(pool, 5, half);
    const record = recordIn(pool);
    pool.memory = { ...pool.memory, plans: new Map([[record.plan.id, { ...record, status: 'paused' }]]) };
    const isShown = () =>
      activate(pool, { ...quiet, ...reporting({}, {}, down) }).findings.some(
        ({ code }) => code === 'brick-down',
      );
    expect(isShown()).toBe(false);
    pool.now += minuteMs;
    expect(isShown()).toBe(true);
  });
});

test('the bricks of a disk that a plan has exchanged are rebuilds, and no new faults', () => {
  const cluster = withLostDisk({});
  const before = buildState(cluster, { change: reportingLost('missing') });
  const record = approveRepair(
    before,
    previewRepair(before, 'disk-failed', lostSubject, { device: newDevice }),
  );
  const steps = record.steps.map((step, at) => (at < 2 ? { ...step, status: 'done' as const } : step));
  const formatted = { ...cluster, servers: { ...cluster.servers, gluster3: { b1: { isDown: true } } } };
  const codesWith = (status: 'paused' | 'cancelled') => {
    const rest = { plans: new Map([[record.plan.id, { ...record, steps, status }]]) };
    const state = buildState(formatted, {
      ...reporting({}, {}, { isBlank: true, hasVolumeId: false }),
      rest,
    });
    return [...new Set(alarmsOf(reconcile(state, morning)).map((alarm) => alarm.split(':')[0]))].sort();
  };
  expect(codesWith('paused')).toEqual(['subvolume-rebuilding']);
  expect(codesWith('cancelled')).toEqual(['brick-down', 'brick-unmounted', 'disk-replaced']);
});

test.each([{}, arbiter, fragments])(
  'a brick of %j that was replaced by hand is followed to the end of its heal',
  (shape) => {
    let rebuildingSince = {};
    function after(held: number, pendingHeals: number): string[] {
      const source = { held: [100], pendingHeals, lingeringHeals: pendingHeals };
      const spec = reporting(source, { held: [held], isRootDirty: held < 50 && shape !== fragments }, source);
      const activation = () =>
        reconcile(buildState(clusterWith(shape), { ...spec, rest: { rebuildingSince } }), morning);
      rebuildingSince = activation().rebuildingSince ?? {};
      return alarmsOf(activation()).filter((alarm) => !alarm.startsWith('heals-waiting'));
    }
    expect(after(80, 256), 'an ordinary heal').toEqual([]);
    expect([after(41, 256), after(81, 256), after(100, 0)]).toEqual([
      [rebuilding(', 40%')],
      [rebuilding(', 80%')],
      [],
    ]);
  },
);
