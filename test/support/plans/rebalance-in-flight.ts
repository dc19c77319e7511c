// The preview of a rebalance, and an approved one, to test how it is carried out.
import { approvePlan } from '../../../coordinator/core/decisions/approve-plan.ts';
import { previewRequest } from '../../../coordinator/core/goals/goal-rules.ts';
import { proposePlan } from '../../../coordinator/core/plans/propose-plan.ts';
import type { VolumeName } from '../../../shared/model/names.ts';
import type { PlanRequest } from '../../../shared/model/plan/goal.ts';
import {
  alikeServers,
  buildState,
  type ClusterSpec,
  morning,
  type StateSpec,
} from '../clusters/cluster-builder.ts';
import { quiet } from './replacement-cases.ts';
import { createPool, type SimulatedPool, stateOf } from './simulated-pool.ts';

/** A volume after an expansion: subvolume 1 is as full as before, subvolume 2 is empty. */
export const uneven: ClusterSpec = {
  servers: alikeServers(2, { b1: { freePercent: 10 }, b2: { freePercent: 90 } }),
  volumes: {
    vol1: {
      ...{ kind: 'replicate', members: 2 },
      bricks: ['gluster1:b1/vol1-1', 'gluster2:b1/vol1-1', 'gluster1:b2/vol1-2', 'gluster2:b2/vol1-2'],
    },
  },
};
export const vol1 = uneven.volumes.vol1!;

/** Returns the preview of a rebalance of vol1. */
export function preview(
  cluster: ClusterSpec = uneven,
  request: Partial<Extract<PlanRequest, { kind: 'rebalance' }>> = {},
  spec: StateSpec = {},
) {
  const volume = 'vol1' as VolumeName;
  const whole = { kind: 'rebalance', volume, isLayoutOnly: false, throttle: null, ...request } as const;
  const found = previewRequest(buildState(cluster, { ...quiet, ...spec }), whole, morning);
  if ('notFound' in found) throw new Error(found.notFound);
  return found;
}

/** Returns a pool whose rebalance was just approved. */
export function approved(cluster: ClusterSpec = uneven): SimulatedPool {
  const pool = createPool(cluster);
  const { plan } = preview(cluster);
  pool.memory = { ...pool.memory, plans: new Map([[plan!.id, proposePlan(plan!)]]) };
  const { id, hash } = plan!;
  const change = approvePlan(stateOf(pool, quiet), { id, hash, who: 'ann' }, pool.now);
  if (!change.ok) throw new Error(change.sentence);
  pool.memory = { ...pool.memory, plans: new Map([[id, change.record]]) };
  return pool;
}
