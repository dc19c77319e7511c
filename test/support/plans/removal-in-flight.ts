// An approved plan that removes a subvolume, to test the handling of its orders.

import { approvePlan } from '../../../coordinator/core/decisions/approve-plan.ts';
import { cancelPlan } from '../../../coordinator/core/execution/cancel-plan.ts';
import { previewRequest } from '../../../coordinator/core/goals/goal-rules.ts';
import { proposePlan } from '../../../coordinator/core/plans/propose-plan.ts';
import type { VolumeName } from '../../../shared/model/names.ts';
import type { PlanRecord } from '../../../shared/model/plan/plan.ts';
import type { StepKind } from '../../../shared/model/plan/step.ts';
import { alikeServers, type ClusterSpec, type StateSpec } from '../clusters/cluster-builder.ts';
import { recordOf } from './plan-in-flight.ts';
import { quiet } from './replacement-cases.ts';
import { activate, createPool, finishRebalances, type SimulatedPool, stateOf } from './simulated-pool.ts';

/** Two replica 2 subvolumes, each of which has room for the files of both. */
export const wide: ClusterSpec = {
  servers: alikeServers(2, { b1: { freePercent: 60 }, b2: { freePercent: 80 } }),
  volumes: {
    vol1: {
      kind: 'replicate',
      members: 2,
      options: { 'cluster.lookup-optimize': 'off' },
      bricks: ['gluster1:b1/vol1-1', 'gluster2:b1/vol1-1', 'gluster1:b2/vol1-2', 'gluster2:b2/vol1-2'],
    },
  },
};

/** Returns a pool with a removal that was just approved and has no orders yet. */
export function removalApproved(spec: StateSpec = quiet, cluster = wide): SimulatedPool {
  const pool = createPool(cluster);
  const request = { kind: 'shrink', volume: 'vol1' as VolumeName, subvolume: null } as const;
  const found = previewRequest(stateOf(pool, spec), request, pool.now);
  if ('notFound' in found || found.plan === null) throw new Error('nothing was planned');
  put(pool, proposePlan(found.plan));
  const { id, hash } = found.plan;
  const change = approvePlan(stateOf(pool, spec), { id, hash, who: 'ann' }, pool.now);
  if (!change.ok) throw new Error(change.sentence);
  put(pool, change.record);
  return pool;
}

/** The same after all files have moved, with the commit order issued and no outcome yet. */
export function commitOrdered(): SimulatedPool {
  const pool = removalApproved();
  pool.interfere = ({ step }) => (step.kind === 'remove-brick-commit' ? 'lost' : undefined);
  run(pool, 2);
  finishRebalances(pool);
  run(pool, 4);
  pool.interfere = () => undefined;
  if (ordered(pool).at(-1) !== 'remove-brick-commit') throw new Error('no commit in flight');
  return pool;
}

/** Runs `turns` activations with `stepMs` between them, and returns the plan's record. */
export function run(pool: SimulatedPool, turns: number, stepMs = 1000, spec: StateSpec = {}): PlanRecord {
  for (let turn = 0; turn < turns; turn += 1) {
    activate(pool, { ...quiet, ...spec });
    pool.now += stepMs;
  }
  return recordOf(pool);
}

/** Cancels the plan as an operator would. */
export function cancel(pool: SimulatedPool): PlanRecord {
  const change = cancelPlan(stateOf(pool, quiet), recordOf(pool).plan.id, 'ann', pool.now);
  if (!change.ok) throw new Error(change.sentence);
  put(pool, change.record);
  return change.record;
}

/** Returns the kinds of all ordered steps, in order. */
export function ordered(pool: SimulatedPool): StepKind[] {
  return pool.orders.map(({ step }) => step.kind);
}

function put(pool: SimulatedPool, record: PlanRecord): void {
  pool.memory = { ...pool.memory, plans: new Map(pool.memory.plans).set(record.plan.id, record) };
}
