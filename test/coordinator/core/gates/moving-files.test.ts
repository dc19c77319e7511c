// The gates that wait for a task of GlusterFS also wait for an agent that moves files, whether or not its plan is over.
import { expect, test } from 'vitest';
import { whyRebalancing } from '../../../../coordinator/core/gates/outage-gates.ts';
import { closedGates } from '../../../../coordinator/core/gates/volume-gates.ts';
import { lacksLayout } from '../../../../coordinator/core/growth/lacks-layout.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { PlanRecord } from '../../../../shared/model/plan/plan.ts';
import { recordOf } from '../../../support/plans/plan-in-flight.ts';
import { approved } from '../../../support/plans/rebalance-in-flight.ts';
import { run } from '../../../support/plans/removal-in-flight.ts';
import { quiet } from '../../../support/plans/replacement-cases.ts';
import { finishRebalances, type SimulatedPool, stateOf } from '../../../support/plans/simulated-pool.ts';
import { changeMoves } from '../../../support/reports/moves.ts';

function viewOf(pool: SimulatedPool) {
  const cluster = viewCluster(stateOf(pool, quiet), pool.now);
  return { cluster, volume: cluster.volumes[0]! };
}

function obstacles(pool: SimulatedPool): string[] {
  const view = viewOf(pool);
  return [...closedGates(view), ...whyRebalancing(view.cluster, view.volume)];
}

function moving(): SimulatedPool {
  const pool = approved();
  run(pool, 5);
  finishRebalances(pool);
  run(pool, 3);
  return pool;
}

test('changes and outages wait until the agent has stopped', () => {
  const pool = moving();
  expect(obstacles(pool)).toEqual([
    'a rebalance of vol1 is running on gluster1',
    'files of vol1 are being moved between its bricks',
  ]);
  changeMoves(pool.cluster, { status: 'stopped' });
  expect(obstacles(pool)).toEqual([]);
});

test.for([
  ['of 0.3.0 has given new bricks their layout', { kind: 'former-rebalance' }, false],
  ['of one brick has not', { path: '/bricks/b1/vol1-1' }, true],
] as const)('a stored rebalance %s', ([, more, isLacking]) => {
  const pool = moving();
  const { volume } = viewOf(pool).volume;
  const { plan, steps, ...rest } = recordOf(pool);
  const of = { server: 'gluster1', volume: volume.name, volumeId: volume.id };
  const record = {
    ...{ ...rest, status: 'done', endedAt: pool.now, steps: steps.slice(0, 2) },
    plan: {
      ...plan,
      steps: [
        { kind: 'add-brick', ...of },
        { kind: 'rebalance', ...of, ...more },
      ],
    },
  } as unknown as PlanRecord;
  expect(lacksLayout({ plans: new Map([[plan.id, record]]) }, volume)).toBe(isLacking);
});
