// An approved replacement in a simulated pool, and the reports during its heal.
import { approvePlan } from '../../../coordinator/core/decisions/approve-plan.ts';
import { proposePlan } from '../../../coordinator/core/plans/propose-plan.ts';
import type { PlanRecord } from '../../../shared/model/plan/plan.ts';
import type { ClusterSpec, StateSpec } from '../clusters/cluster-builder.ts';
import { bricksOn, planFor, quiet, third, withDeadDisk } from './replacement-cases.ts';
import { activate, createPool, type SimulatedPool, stateOf } from './simulated-pool.ts';

export const dispersed: ClusterSpec = {
  ...withDeadDisk,
  volumes: { vol1: { ...withDeadDisk.volumes.vol1, kind: 'disperse', members: 3, redundancy: 1 } },
};

export function started(cluster: ClusterSpec = withDeadDisk): SimulatedPool {
  const pool = createPool(cluster);
  const plan = planFor(cluster, third);
  pool.memory = { ...pool.memory, plans: new Map([[plan.id, proposePlan(plan)]]) };
  const change = approvePlan(stateOf(pool, quiet), { id: plan.id, hash: plan.hash, who: 'ann' }, pool.now);
  if (!change.ok) throw new Error(change.sentence);
  pool.memory = { ...pool.memory, plans: new Map([[plan.id, change.record]]) };
  return pool;
}

export const recordIn = (pool: SimulatedPool): PlanRecord => [...pool.memory.plans.values()][0]!;

export function run(pool: SimulatedPool, turns: number, spec: StateSpec = {}): PlanRecord {
  for (let turn = 0; turn < turns; turn += 1) {
    activate(pool, { ...quiet, ...spec });
    pool.now += 1000;
  }
  return recordIn(pool);
}

/** What the bricks hold, by server; the new one is on the third. */
export const holding = (counts: Record<string, number[]>): StateSpec => ({
  change: (report) =>
    Object.entries(counts).reduce(
      (changed, [server, held]) => bricksOn(server, { held }).change?.(changed) ?? changed,
      report,
    ),
});

export const half = holding({ gluster1: [40, 160, 640], gluster2: [40, 160, 640], gluster3: [20, 80, 320] });
