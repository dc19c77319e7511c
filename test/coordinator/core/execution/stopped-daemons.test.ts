// A replacement in vol1 during which the self-heal daemon of gluster2 crashes. That server also has a brick of the volume "other".
import { expect, test } from 'vitest';
import { daemonsToStart } from '../../../../coordinator/core/execution/stopped-daemons.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import {
  alikeServers,
  onServer,
  type StateSpec,
  type VolumeSpec,
} from '../../../support/clusters/cluster-builder.ts';
import { bricksOn, quiet, withDeadDisk } from '../../../support/plans/replacement-cases.ts';
import { half, run, started } from '../../../support/plans/running-replacement.ts';
import { type SimulatedPool, stateOf } from '../../../support/plans/simulated-pool.ts';
import { gluster, listsBricks } from '../../../support/reports/section-changes.ts';
import { all } from '../health/cause-states.ts';

function replacingBeside(spec: Partial<VolumeSpec> = {}): SimulatedPool {
  const bricks = ['gluster1:b1/other', 'gluster2:b1/other'];
  const other = { kind: 'replicate', members: 2, bricks, ...spec } as const;
  return started({ ...withDeadDisk, volumes: { ...withDeadDisk.volumes, other } });
}

const crashed = bricksOn('gluster2', { isHealDaemonDown: true });
const startsIn = ({ orders }: SimulatedPool) =>
  orders.flatMap(({ step }) =>
    step.kind === 'heal' ? (step.daemonsToStart ?? []).map(({ volume }) => volume).join(' ') : [],
  );

const crashedHalfWay: StateSpec = { change: all(half.change!, crashed.change!) };

/** Returns the pool right after the first order that starts daemons. */
function healedWithoutDaemon(): SimulatedPool {
  const pool = replacingBeside();
  for (let turn = 0; turn < 10 && startsIn(pool).length < 2; turn += 1) run(pool, 1, crashed);
  return pool;
}

test('the plan starts it for both volumes, although the brick is already healed', () => {
  const pool = healedWithoutDaemon();
  expect(pool.orders.at(-1)?.step).toMatchObject({ isHealed: true, beginsAnew: false });
  expect(run(pool, 2).status).toBe('done');
  expect(startsIn(pool)).toEqual(['', 'vol1 other']);
});

test.each([{ isUp: false, pid: null }, { pendingHeals: 1 }])(
  'the plan ends although another brick has %j by then',
  (seen) => {
    expect(run(healedWithoutDaemon(), 2, bricksOn('gluster1', seen)).status).toBe('done');
  },
);

test('a reminder starts it late in a long heal', () => {
  const pool = replacingBeside();
  run(pool, 500, half);
  run(pool, 60, crashedHalfWay);
  expect(startsIn(pool).slice(-2)).toEqual(['', 'vol1 other']);
});

test('hours into a heal, the plan starts it up to five times', () => {
  const pool = replacingBeside();
  for (let turn = 0; turn < 60; turn += 1) {
    run(pool, 1, turn < 40 ? half : crashedHalfWay);
    pool.now += 300_000;
  }
  expect(startsIn(pool).filter((volumes) => volumes === 'vol1 other')).toHaveLength(5);
});

test.each<[string, Partial<VolumeSpec>]>([
  ['is stopped', { status: 'stopped' }],
  ['has self-heal turned off', { options: { 'cluster.self-heal-daemon': 'off' } }],
  ['has a brick on the dead disk', { bricks: ['gluster2:b1/other', 'gluster3:b1/other'] }],
])('a volume that %s is left alone', (_, spec) => {
  const pool = replacingBeside(spec);
  run(pool, 20, crashed);
  expect(startsIn(pool)).toEqual(['', 'vol1', 'vol1']);
});

test('a volume with half-added bricks is left alone, because the command would store them', () => {
  const pool = replacingBeside();
  run(pool, 20, { change: all(crashed.change!, listsBricks('gluster2', 4, 'other')) });
  expect(startsIn(pool)).toEqual(['', 'vol1', 'vol1']);
});

test.each([undefined, 'busy', 'failed'] as const)('the plan ends soon if it stays down (%s)', (kind) => {
  const pool = replacingBeside();
  pool.interfere = ({ step }) => (step.kind === 'heal' ? kind : undefined);
  expect(run(pool, 20, crashed).status).toBe('done');
  expect(startsIn(pool)).toHaveLength(3);
  const [first, second] = pool.orders.slice(-2);
  expect(second!.issuedAt - first!.issuedAt).toBeGreaterThanOrEqual(10_000);
});

test.each([
  ['heal-daemon-down' as const, ['vol1']],
  [null, []],
])('without a report, the refusal "%s" starts it for %j', (refusalCode, expected) => {
  const pool = replacingBeside();
  const { plan, steps } = run(pool, 5, half);
  const cluster = viewCluster(stateOf(pool, quiet), pool.now);
  const refused = { ...steps.at(-1)!, refusals: 2, refusalCode };
  const wanted = daemonsToStart(plan.steps.at(-1) as StepOf<'heal'>, cluster, refused);
  expect(wanted.map(({ volume }) => volume)).toEqual(expected);
});

test('the plan waits for the operator if the start would also start a brick of another subvolume', () => {
  const bricks = [1, 2, 3, 4, 5, 6].map((server) => `gluster${server}:b1/vol1-1`);
  const pool = started({
    servers: { ...alikeServers(6, { b1: { freePercent: 60 } }), ...withDeadDisk.servers },
    volumes: { vol1: { kind: 'replicate', members: 3, bricks } },
  });
  const stopped = bricksOn('gluster4', { isUp: false, pid: null });
  pool.interfere = ({ step }) => (step.kind === 'heal' ? 'busy' : undefined);
  run(pool, 3, half);
  const record = run(pool, 400, { change: all(crashedHalfWay.change!, stopped.change!) });
  expect(record).toMatchObject({ status: 'running', message: null });
  expect(record.steps.at(-1)?.message).toMatch(/can also start gluster4:.*repair heal-daemon-down vol1$/);
  run(pool, 2, crashedHalfWay);
  expect(startsIn(pool).at(-1)).toBe('vol1');
});

test('the second attempt is not sent to a server that has gone offline', () => {
  const pool = healedWithoutDaemon();
  pool.now += 60_000;
  expect(run(pool, 1, { ...crashed, silentMs: { gluster3: 60_000 } }).status).toBe('done');
});

test.each<[Partial<VolumeSpec>, boolean]>([
  [{}, true],
  [{ options: {} }, false],
  [{ status: 'stopped' }, false],
  [{ bricks: ['gluster2:b1/other', 'gluster3:b1/other'] }, false],
])('a stopped quota daemon is started for another volume with %j: %s', (spec, isStarted) => {
  const pool = replacingBeside({ options: { 'features.quota': 'on' }, ...spec });
  run(pool, 20, {
    change: onServer(
      'gluster2',
      gluster(() => ({ isQuotaServed: false })),
    ),
  });
  expect(startsIn(pool).includes('other')).toBe(isStarted);
});
