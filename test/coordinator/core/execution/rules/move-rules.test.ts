// A step that moves files off a subvolume follows the reports of its agent. It is stopped and continued with its plan.
import { describe, expect, test } from 'vitest';
import { viewPlan } from '../../../../../coordinator/api/views/plan-view.ts';
import { pausePlan, resumePlan } from '../../../../../coordinator/core/execution/pause-plan.ts';
import type { PlanChange } from '../../../../../coordinator/core/plans/change-plan.ts';
import { reconcile } from '../../../../../coordinator/core/reconcile.ts';
import { viewCluster } from '../../../../../coordinator/core/view/view-cluster.ts';
import type { PlanRecord } from '../../../../../shared/model/plan/plan.ts';
import type { Step } from '../../../../../shared/model/plan/step.ts';
import { defaultClusterIntent } from '../../../../../shared/model/policy/cluster-intent.ts';
import { volumeIdOf } from '../../../../support/clusters/build-gluster.ts';
import {
  alikeServers,
  type ClusterSpec,
  GiB,
  onServer,
  type StateSpec,
} from '../../../../support/clusters/cluster-builder.ts';
import { recordOf } from '../../../../support/plans/plan-in-flight.ts';
import { approved, preview, uneven, vol1 } from '../../../../support/plans/rebalance-in-flight.ts';
import { cancel, ordered, run } from '../../../../support/plans/removal-in-flight.ts';
import { quiet } from '../../../../support/plans/replacement-cases.ts';
import {
  apply,
  finishRebalances,
  type SimulatedPool,
  stateOf,
} from '../../../../support/plans/simulated-pool.ts';
import { meshViews, unreachable } from '../../../../support/reports/mesh-views.ts';
import { changeMoves, movesIn } from '../../../../support/reports/moves.ts';
import { bricks } from '../../../../support/reports/section-changes.ts';

const move = 2;
const counts = { files: 3, bytes: 2 * GiB };

/** Returns a pool whose first move runs, and has moved `counts`. */
function moving(cluster: ClusterSpec = uneven): SimulatedPool {
  const pool = approved(cluster);
  run(pool, 5);
  finishRebalances(pool);
  run(pool, 3);
  expect(ordered(pool)).toEqual(['set-option', 'fix-layout', 'rebalance']);
  changeMoves(pool.cluster, counts);
  return pool;
}

function store(pool: SimulatedPool, record: PlanRecord): void {
  pool.memory = { ...pool.memory, plans: new Map([[record.plan.id, record]]) };
}

function accept(pool: SimulatedPool, change: PlanChange): void {
  if (!change.ok) throw new Error(change.sentence);
  store(pool, change.record);
}

/** Carries out the chores that stop moves, and returns their steps. */
function obeyStops(pool: SimulatedPool, spec: StateSpec = {}): Step[] {
  const state = stateOf(pool, { ...quiet, rest: { chores: new Map(), ...spec.rest } });
  const stops = reconcile(state, pool.now).ordersToSend.filter(({ step }) => step.kind === 'stop-moves');
  for (const order of stops) apply(pool, order);
  return stops.map(({ step }) => step);
}

const statuses = (pool: SimulatedPool) => movesIn(pool.cluster).map(({ status }) => status);

test('it shows its progress, and is ordered once however long it runs', () => {
  const pool = moving();
  const { plan, steps } = run(pool, 10, 3_600_000);
  expect(steps[move]).toMatchObject({
    status: 'ordered',
    attempts: 1,
    message: 'moved 3 files (2 GiB) so far',
  });
  expect(pool.orders.at(-1)?.step).toMatchObject({
    server: 'gluster1',
    path: '/bricks/b1/vol1-1',
    move: `${plan.id}.${move}`,
  });
  expect(obeyStops(pool)).toEqual([]);
});

test.each([
  ['', 'moved 3 files (2 GiB)'],
  ['2 files are open', 'moved 3 files (2 GiB); the goal is not met: 2 files are open'],
])('it is done when its agent is, with the shortfall %j', (message, note) => {
  const pool = moving();
  changeMoves(pool.cluster, { status: 'done', message });
  const { status, steps } = run(pool, 3);
  expect([status, steps[move]?.message, steps[move]?.movedBytes]).toEqual(['done', note, 2 * GiB]);
});

test('it names the doubtful files of its own move', () => {
  const pool = moving();
  const file = { volumeId: volumeIdOf('vol1'), doubt: 'touched', at: pool.now } as const;
  pool.cluster.moves!.gluster1!.doubtfulFiles = [
    { ...file, move: movesIn(pool.cluster)[0]!.id, path: 'a/b' },
    { ...file, move: 'other.2', path: 'c' },
  ];
  finishRebalances(pool);
  expect(run(pool, 3).steps[move]).toMatchObject({
    status: 'done',
    message: 'moved 3 files (2 GiB); check /a/b: a client changed it in the last moment of its move',
  });
});

test('it ends the plan when its agent has given up', () => {
  const pool = moving();
  changeMoves(pool.cluster, { status: 'failed', message: 'no mount' });
  expect(run(pool, 10, 60_000)).toMatchObject({
    status: 'failed',
    message: 'files of vol1 cannot be moved off gluster1:/bricks/b1/vol1-1: no mount; moved 3 files (2 GiB)',
  });
  expect(ordered(pool).slice(move)).toEqual(['rebalance']);
});

test('it is continued as often as it stops', () => {
  const pool = moving();
  for (let stop = 0; stop < 8; stop += 1) {
    changeMoves(pool.cluster, { status: 'stopped', message: 'a brick does not respond' });
    run(pool, 7);
    expect(statuses(pool)).toEqual(['running']);
  }
  finishRebalances(pool);
  expect(run(pool, 3)).toMatchObject({
    status: 'done',
    steps: [{}, {}, { attempts: 9, movedBytes: 2 * GiB }],
  });
});

test('it is not continued while a gate is closed', () => {
  const pool = moving();
  run(pool, 2, 3_600_000);
  changeMoves(pool.cluster, { status: 'stopped' });
  const { steps } = run(pool, 10, 10_000, { change: onServer('gluster2', bricks({ isUp: false })) });
  expect(steps[move]).toMatchObject({ attempts: 1, message: expect.stringMatching(/^waiting: .* down$/) });
  run(pool, 2);
  expect(statuses(pool)).toEqual(['running']);
});

test.each([
  ['features.shard', 'on', 'vol1 is sharded'],
  ['network.compression', 'on', 'network.compression of vol1 is set'],
  ['cluster.lookup-optimize', 'on', 'would not find'],
  ['features.ctime', 'off', 'features.ctime of vol1 is off'],
])('it is not continued if %s was turned %s meanwhile', (option, value, why) => {
  const pool = moving();
  const volume = pool.cluster.volumes.vol1!;
  const before = { ...volume.options };
  changeMoves(pool.cluster, { status: 'stopped' });
  volume.options = { ...before, [option]: value };
  expect(run(pool, 10, 10_000).steps[move]).toMatchObject({
    attempts: 1,
    message: expect.stringContaining(why),
  });
  volume.options = before;
  run(pool, 2);
  expect(statuses(pool)).toEqual(['running']);
});

test('it is not over while its server is silent', () => {
  const pool = moving();
  run(pool, 2, 3_600_000);
  finishRebalances(pool);
  const { status, steps } = run(pool, 3, 1000, { silentMs: { gluster1: 100_000 } });
  expect([status, steps[move]?.message]).toEqual(['running', 'no recent data from gluster1']);
});

test('without its server, it is waiting and has no speed, and a pause does not claim that files move', () => {
  const pool = moving();
  const away = { silentMs: { gluster1: 100_000 } };
  const shown = () => {
    const [record, state] = [run(pool, 1, 1000, away), stateOf(pool, away)];
    return viewPlan(record, { state, cluster: viewCluster(state, pool.now) }, { items: [], next: null });
  };
  const { standing, job, steps, id } = shown();
  expect([standing, steps[move]?.standing, job]).toMatchObject([
    { word: 'waiting', reason: 'step 3: gluster1 is offline' },
    { word: 'waiting', reason: 'gluster1 is offline' },
    { bytesPerSecond: null, timeLeftMs: null },
  ]);
  accept(pool, pausePlan(stateOf(pool), id, 'ann'));
  expect(shown()).toMatchObject({
    standing: { word: 'pausing', reason: 'no recent data from gluster1, where files may still be moving' },
    job: { bytesPerSecond: null },
  });
  cancel(pool);
  expect(shown().standing).toMatchObject({
    word: 'stopping',
    reason: 'cancelled by ann; gluster1 is offline',
  });
});

describe('its moves are stopped', () => {
  const stop = { kind: 'stop-moves', server: 'gluster1', path: '/bricks/b1/vol1-1' };

  test('while the plan is paused', () => {
    const pool = moving();
    const { id } = recordOf(pool).plan;
    accept(pool, pausePlan(stateOf(pool), id, 'ann'));
    expect(obeyStops(pool)).toMatchObject([{ ...stop, move: `${id}.${move}` }]);
    expect([run(pool, 10, 3_600_000).status, statuses(pool), obeyStops(pool)]).toEqual([
      'paused',
      ['stopped'],
      [],
    ]);
    accept(pool, resumePlan(stateOf(pool), id));
    expect(run(pool, 2).steps[move]?.message).toBe('moved 3 files (2 GiB) so far');
  });

  test('while the cluster is frozen', () => {
    const pool = moving();
    const frozen = { rest: { intent: { ...defaultClusterIntent, isFrozen: true } } };
    expect(obeyStops(pool, frozen)).toMatchObject([stop]);
    expect([run(pool, 10, 3_600_000, frozen).status, statuses(pool)]).toEqual(['running', ['stopped']]);
    expect(run(pool, 2).steps[move]?.message).toBe('moved 3 files (2 GiB) so far');
  });

  test('when the plan is cancelled', () => {
    const pool = moving();
    cancel(pool);
    expect([run(pool, 5).status, statuses(pool)]).toEqual(['cancelled', ['stopped']]);
    expect(pool.orders.slice(move + 1)).toMatchObject([{ step: stop }]);
  });

  test('before the plan is cancelled, if only the agent of their server is offline', () => {
    const pool = moving();
    cancel(pool);
    expect(run(pool, 10, 60_000, { silentMs: { gluster1: 100_000 } }).status).toBe('stopping');
    expect([run(pool, 5).status, statuses(pool)]).toEqual(['cancelled', ['stopped']]);
  });

  test('when their dead server returns after the end of the plan', () => {
    const pool = moving();
    cancel(pool);
    const views = meshViews(['gluster1', 'gluster2'], (_, to) => (to === 'gluster1' ? unreachable() : {}));
    expect(run(pool, 3, 1000, { silentMs: { gluster1: 100_000 }, rest: { views } }).status).toBe('cancelled');
    expect([statuses(pool), obeyStops(pool)]).toMatchObject([['running'], [stop]]);
  });
});

describe('with two subvolumes that are too full', () => {
  const cluster: ClusterSpec = {
    servers: alikeServers(2, { b1: { freePercent: 20 }, b2: { freePercent: 90 }, b3: { freePercent: 10 } }),
    volumes: { vol1: { ...vol1, bricks: [...vol1.bricks, 'gluster1:b3/vol1-3', 'gluster2:b3/vol1-3'] } },
  };

  test('each has a step, the fullest first, after one throttle', () => {
    expect(preview(cluster, { throttle: 'lazy' }).plan?.steps.slice(move)).toMatchObject([
      { kind: 'set-throttle' },
      { kind: 'rebalance', path: '/bricks/b3/vol1-3' },
      { kind: 'rebalance', path: '/bricks/b1/vol1-1' },
    ]);
  });

  test('one follows the other, and a cancellation stops only the second', () => {
    const pool = moving(cluster);
    finishRebalances(pool);
    expect(run(pool, 3).steps.slice(move)).toMatchObject([
      { status: 'done', movedBytes: 2 * GiB },
      { status: 'ordered' },
    ]);
    const { id } = cancel(pool).plan;
    expect([run(pool, 5).status, statuses(pool)]).toEqual(['cancelled', ['done', 'stopped']]);
    expect(pool.orders.slice(move + 2)).toMatchObject([
      { step: { kind: 'stop-moves', move: `${id}.${move + 1}` } },
    ]);
  });
});
