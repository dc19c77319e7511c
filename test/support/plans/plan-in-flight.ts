// A running plan that is stopped at any of its steps with an order in flight, to test the effects of outcomes and time.
import { type Advance, advancePlan } from '../../../coordinator/core/execution/advance-plan.ts';
import { viewCluster } from '../../../coordinator/core/view/view-cluster.ts';
import type { Order, Outcome } from '../../../shared/model/plan/order.ts';
import type { PlanRecord } from '../../../shared/model/plan/plan.ts';
import {
  alikeServers,
  autoPolicy,
  type ClusterSpec,
  morning,
  type StateSpec,
} from '../clusters/cluster-builder.ts';
import { activate, createPool, type SimulatedPool, stateOf } from './simulated-pool.ts';

/** A replica 2 volume below its threshold, with a free disk on both servers. */
export const fillingCluster: ClusterSpec = {
  servers: alikeServers(2, { b1: { freePercent: 12 }, b2: {} }),
  volumes: {
    vol1: {
      kind: 'replicate',
      members: 2,
      bricks: ['gluster1:b1/vol1-1', 'gluster2:b1/vol1-1'],
      options: { 'cluster.lookup-optimize': 'off' },
    },
  },
};
export const policies = { vol1: autoPolicy };

/** Returns a pool with a started plan and an order in flight for the step with that index; all earlier steps are done. */
export function poolAt(index: number): { pool: SimulatedPool; order: Order } {
  const pool = createPool(fillingCluster);
  pool.interfere = (order) => (order.stepIndex === index ? 'lost' : undefined);
  for (let turn = 0; turn <= index + 1; turn += 1) activate(pool, { policies });
  pool.interfere = () => undefined;
  const order = pool.orders.at(-1);
  if (order?.stepIndex !== index) throw new Error(`no order for step ${index} in flight`);
  return { pool, order };
}

export function recordOf(pool: SimulatedPool): PlanRecord {
  const [record] = [...pool.memory.plans.values()];
  if (record === undefined) throw new Error('no plan');
  return record;
}

/** Advances the plan with the received outcomes, `afterMs` after the order. */
export function advance(
  { pool, order }: { pool: SimulatedPool; order: Order },
  kind: Outcome['kind'] | null,
  afterMs: number,
  spec: StateSpec = {},
): Advance {
  pool.now = morning + afterMs;
  const outcome = {
    orderId: order.id,
    plan: order.plan,
    stepIndex: order.stepIndex,
    server: order.server,
    kind: kind ?? 'done',
    message: `Gluster says: ${kind}`,
    beganAt: morning,
    endedAt: morning,
  };
  const outcomes = kind === null ? new Map<string, Outcome>() : new Map([[order.id, outcome]]);
  const state = stateOf(pool, { ...spec, rest: { outcomes, ...spec.rest } });
  return advancePlan(state, viewCluster(state, pool.now), recordOf(pool), pool.now);
}

/** The indices of the steps in that plan (the first directory is 0). */
export const directory = 1;
export const addBrick = 2;
export const fixLayout = 3;
