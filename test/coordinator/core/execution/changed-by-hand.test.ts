// An operator types gluster commands while a plan is in progress.
import { describe, expect, test } from 'vitest';
import { progressOf } from '../../../../coordinator/core/execution/job-progress.ts';
import { closedGrowthGates } from '../../../../coordinator/core/gates/volume-gates.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { NewBrick } from '../../../../shared/model/plan/brick-name.ts';
import { alikeServers, type StateSpec } from '../../../support/clusters/cluster-builder.ts';
import { fillingCluster, fixLayout, policies, poolAt } from '../../../support/plans/plan-in-flight.ts';
import { cancel, ordered, removalApproved, wide } from '../../../support/plans/removal-in-flight.ts';
import { bricksOn, quiet } from '../../../support/plans/replacement-cases.ts';
import { half, holding, run, started } from '../../../support/plans/running-replacement.ts';
import {
  activate,
  answer,
  createPool,
  finishRebalances,
  type SimulatedPool,
  stateOf,
} from '../../../support/plans/simulated-pool.ts';

const remedyOf = (pool: SimulatedPool, code: string, spec: StateSpec = {}) =>
  activate(pool, { ...quiet, ...spec }).findings.find((finding) => finding.code === code)?.remedy;

describe('a replacement', () => {
  function healing(): SimulatedPool {
    const pool = started();
    run(pool, 5, half);
    return pool;
  }

  test.each<[string, StateSpec, boolean]>([
    ['is still empty', bricksOn('gluster3', { isRootDirty: true }), true],
    ['is healed', bricksOn('gluster3', { isRootDirty: false }), false],
    ['has data that another lacks', bricksOn('gluster3', { isRootDirty: true, pendingHeals: 3 }), false],
    ['is fuller than another', holding({ gluster1: [2], gluster2: [40], gluster3: [20] }), false],
  ])('restarts the new brick only if it can be spared: it %s', (_, spec, beginsAnew) => {
    const pool = started();
    run(pool, 2);
    run(pool, 3, spec);
    expect(pool.orders[2]?.step).toMatchObject({ kind: 'heal', beginsAnew });
  });

  test.each([
    ['has newer data', { pid: null, pendingHeals: 3 }],
    ['was last inspected while it ran', { pid: 4711, pendingHeals: 0 }],
  ])('does not mark a stopped brick as outdated if it %s', (_, seen) => {
    const pool = healing();
    const { steps } = run(pool, 200, bricksOn('gluster3', { isUp: false, ...seen }));
    expect(steps[2]).toMatchObject({
      attempts: 1,
      message: expect.stringContaining('gluster volume start vol1 force'),
    });
  });

  test('orders no heal while self-heal is turned off', () => {
    const pool = started();
    run(pool, 2);
    pool.cluster.volumes.vol1!.options = { 'cluster.self-heal-daemon': 'off' };
    expect(run(pool, 5).steps[2]).toMatchObject({
      attempts: 0,
      message: expect.stringContaining('heal vol1 enable'),
    });
  });

  test('fails if its new brick is replaced', () => {
    const pool = healing();
    pool.cluster.volumes.vol1!.bricks[2] = 'gluster3:b2/by-hand';
    expect(run(pool, 10, half)).toMatchObject({
      status: 'failed',
      message: 'gluster3:/bricks/b2/vol1-1 was removed from vol1 by another operator or program',
    });
  });

  test('fails at once if bricks were added before it', () => {
    const pool = started();
    pool.cluster.volumes.vol1!.bricks.push(...[1, 2, 3].map((server) => `gluster${server}:b2/by-hand`));
    expect(run(pool, 3)).toMatchObject({
      status: 'failed',
      message: expect.stringContaining('has 6 bricks'),
    });
  });

  test('says that self-heal was turned off', () => {
    const pool = healing();
    pool.cluster.volumes.vol1!.options = { 'cluster.self-heal-daemon': 'off' };
    const pending = bricksOn('gluster1', { pendingHeals: 5 });
    expect(run(pool, 2, pending).steps[2]?.message).toContain('gluster volume heal vol1 enable');
    expect(remedyOf(pool, 'heals-waiting', pending)).toContain('mortar repair heals-waiting vol1');
  });

  test('says that the volume was stopped', () => {
    const pool = started();
    run(pool, 2);
    pool.cluster.volumes.vol1!.status = 'stopped';
    expect(run(pool, 2).steps[2]?.message).toContain('gluster volume start vol1');
  });

  test('shows no progress once it is cancelled', () => {
    const pool = healing();
    cancel(pool);
    expect(progressOf(run(pool, 2, half), viewCluster(stateOf(pool, half), pool.now))).toBeNull();
  });
});

describe('a task that has taken the place of ours', () => {
  function replacedBy(status: 'started' | 'completed'): SimulatedPool {
    const { pool } = poolAt(fixLayout);
    answer(pool, 'done');
    pool.cluster.volumes.vol1!.rebalance = { taskId: 'ours', status: 'started' };
    run(pool, 2);
    pool.cluster.volumes.vol1!.rebalance = { taskId: 'theirs', status };
    return pool;
  }

  test.each(['started', 'completed'] as const)('fails the plan if it has %s', (status) => {
    const pool = replacedBy(status);
    expect(run(pool, 5)).toMatchObject({ status: 'failed', message: expect.stringContaining('a new task') });
    expect(ordered(pool)).not.toContain('rebalance-stop');
  });

  test('continues if the plan is cancelled', () => {
    const pool = replacedBy('started');
    cancel(pool);
    expect(run(pool, 5).status).toBe('cancelled');
    expect(ordered(pool)).not.toContain('rebalance-stop');
  });
});

test('bricks that were removed by force must not be wiped', () => {
  const pool = removalApproved();
  run(pool, 2);
  pool.interfere = ({ step }) => (step.kind.includes('stop') ? undefined : 'refused');
  pool.cluster.volumes.vol1!.bricks.length = 2;
  expect(run(pool, 400).status).toBe('failed');
  expect(remedyOf(pool, 'plan-failed')).toContain('do not wipe the removed bricks');
});

describe('a removal', () => {
  test('is stopped instead of committed if bricks were added', () => {
    const pool = removalApproved();
    run(pool, 2);
    finishRebalances(pool);
    pool.cluster.volumes.vol1!.bricks.push('gluster1:b1/by-hand', 'gluster2:b1/by-hand');
    expect(run(pool, 10)).toMatchObject({
      status: 'failed',
      message: expect.stringContaining('has 6 bricks'),
    });
    expect(ordered(pool).slice(-2)).toEqual(['check-emptied', 'remove-brick-stop']);
  });

  test.each([
    ['while its files move', 2, ['stop-moves']],
    ['before its commit', 4, []],
  ])('fails if its mark is removed %s', (_, turns, stops) => {
    const pool = removalApproved();
    for (let turn = 0; turn < turns; turn += 1) {
      finishRebalances(pool);
      run(pool, 1);
    }
    const before = ordered(pool).length;
    const volume = pool.cluster.volumes.vol1!;
    Object.assign(volume, { leaving: [], options: wide.volumes.vol1!.options });
    expect(run(pool, 10)).toMatchObject({
      status: 'failed',
      message: expect.stringMatching(/^the subvolume is no longer marked as leaving vol1: [^;]+$/),
    });
    expect([ordered(pool).slice(before), volume.bricks.length]).toEqual([stops, 4]);
  });

  test('loses its mark at a cancellation although it has lost a replica', () => {
    const pool = removalApproved();
    run(pool, 2);
    const volume = pool.cluster.volumes.vol1!;
    const bricks = volume.bricks.filter((brick) => brick.startsWith('gluster1'));
    Object.assign(volume, { kind: 'distribute', members: 1, bricks });
    cancel(pool);
    expect([run(pool, 5).status, volume.leaving]).toEqual(['cancelled', []]);
  });
});

test('an expansion waits for a server that was detached', () => {
  const pool = createPool({
    ...wide,
    servers: alikeServers(3, { b1: {}, b2: {} }),
    pools: [['gluster1', 'gluster2']],
  });
  const cluster = viewCluster(stateOf(pool), pool.now);
  const adding = [{ host: 'gluster3', path: '/bricks/b1/vol1-3' } as NewBrick];
  expect(closedGrowthGates({ cluster, volume: cluster.volumes[0]!, adding })).toContain(
    'gluster3 is not in the pool. To add it again: gluster peer probe gluster3',
  );
});

test('a replacement fails if another brick of its subvolume was moved to its server', () => {
  const pool = started();
  pool.cluster.volumes.vol1!.bricks[0] = 'gluster3:b2/by-hand';
  expect(run(pool, 5)).toMatchObject({
    status: 'failed',
    message: expect.stringContaining('now has gluster3:/bricks/b2/by-hand on the server of the planned'),
  });
});

test('an expansion fails if a brick was moved to one of its filesystems', () => {
  const pool = createPool(fillingCluster);
  activate(pool, { policies });
  pool.cluster.volumes.vol1!.bricks[0] = 'gluster1:b2/by-hand';
  expect(run(pool, 5)).toMatchObject({
    status: 'failed',
    message: expect.stringContaining('now has gluster1:/bricks/b2/by-hand on the filesystem of the planned'),
  });
});
