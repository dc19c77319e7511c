// For any outcome of a plan's orders, any offline servers and any requests meanwhile: one change is in flight, a plan that has
// ended stays so and orders nothing, and one that is left in peace comes to its end.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { approvePlan } from '../../../../coordinator/core/decisions/approve-plan.ts';
import { cancelPlan } from '../../../../coordinator/core/execution/cancel-plan.ts';
import { pausePlan, resumePlan } from '../../../../coordinator/core/execution/pause-plan.ts';
import type { Order } from '../../../../shared/model/plan/order.ts';
import { isUnderWay, type PlanRecord, stepsOf } from '../../../../shared/model/plan/plan.ts';
import { defaultClusterIntent } from '../../../../shared/model/policy/cluster-intent.ts';
import type { StateSpec } from '../../../support/clusters/cluster-builder.ts';
import { countChanges, orderedSteps } from '../../../support/plans/count-changes.ts';
import { fillingCluster, recordOf } from '../../../support/plans/plan-in-flight.ts';
import { removalApproved } from '../../../support/plans/removal-in-flight.ts';
import {
  activate,
  apply,
  createPool,
  finishRebalances,
  type SimulatedPool,
  stateOf,
} from '../../../support/plans/simulated-pool.ts';

const planned: StateSpec = {
  policies: {
    vol1: { mode: 'plan', rebalance: 'data', longWork: { outsideWindow: 'wait', throttle: 'lazy' } },
  },
};

/** A growth that a person has approved, with a rebalance at its end. */
function growthApproved(): SimulatedPool {
  const pool = createPool(fillingCluster);
  activate(pool, planned);
  const { id, hash } = recordOf(pool).plan;
  put(pool, approvePlan(stateOf(pool, planned), { id, hash, who: 'ann' }, pool.now));
  return pool;
}

function put(pool: SimulatedPool, change: { ok: true; record: PlanRecord } | { ok: false }): void {
  if (!change.ok) return;
  const { record } = change;
  pool.memory = { ...pool.memory, plans: new Map(pool.memory.plans).set(record.plan.id, record) };
}

/** What comes of orders; mute is done without a response. */
const fates = ['done', 'done', 'done', 'mute', 'busy', 'refused', 'unknown', 'failed', 'lost'] as const;

/** What happens before one look at the pool. */
const moment = fc.record({
  fate: fc.constantFrom(...fates),
  afterMs: fc.constantFrom(0, 50, 1000, 31_000, 170_000, 900_000, 2_000_000, -20_000),
  deed: fc.constantFrom('none', 'none', 'none', 'cancel', 'pause', 'resume', 'restart', 'finish', 'break'),
  silent: fc.constantFrom(null, null, null, 'gluster1', 'gluster2'),
  isFrozen: fc.constantFrom(false, false, false, true),
});
type Moment = typeof moment extends fc.Arbitrary<infer T> ? T : never;

/** The order that may still be under way: not answered, its time not over, and nothing shows that its step is done. */
function inFlight(pool: SimulatedPool, record: PlanRecord): Order[] {
  return pool.orders.filter(({ id, stepIndex, deadline }) => {
    const progress = record.steps[stepIndex];
    return progress?.orderId === id && progress.status === 'ordered' && !hasEnded(pool, id, deadline);
  });
}

function hasEnded({ memory, now }: SimulatedPool, id: string, deadline: number): boolean {
  return memory.outcomes.has(id) || now > deadline + 730_000;
}

/** One look, and what must be true of it. */
function look(pool: SimulatedPool, spec: StateSpec): void {
  const before = recordOf(pool);
  const flying = inFlight(pool, before);
  const { orders } = activate(pool, { ...planned, ...spec });
  const after = recordOf(pool);
  expect(countChanges(orders)).toBeLessThanOrEqual(1);
  for (const { plan, stepIndex, step, epoch } of orders) {
    if (plan !== before.plan.id) {
      // Another plan restores the options that the stop of this one has left.
      expect(`${after.status} ${step.kind}`).toMatch(/^(failed|cancelled) set-option$/);
      continue;
    }
    expect(['running', 'stopping']).toContain(after.status);
    expect(after.steps[stepIndex]?.status).toBe('ordered');
    expect(step.kind).toBe(stepsOf(after)[stepIndex]?.kind);
    // A coordinator that restarts replaces what the one before it had ordered.
    const others = flying.filter((other) => other.epoch === epoch && other.stepIndex !== stepIndex);
    const left = others.filter((other) => after.steps[other.stepIndex]?.status === 'ordered');
    expect(countChanges([...left, { step }])).toBe(1);
    expect(flying.some((other) => other.epoch === epoch && other.stepIndex === stepIndex)).toBe(false);
  }
  if (!isUnderWay(before.status)) expect(after).toBe(before);
  if (before.status === 'stopping') expect(['running', 'paused']).not.toContain(after.status);
  if (isUnderWay(after.status)) expect(countChanges(orderedSteps(after))).toBeLessThan(2);
}

function live(pool: SimulatedPool, moments: readonly Moment[]): void {
  let epoch = 1;
  // As the coordinator notes it (loop/watch-clock.ts).
  let steadySince = 0;
  for (const { fate, afterMs, deed, silent, isFrozen } of moments) {
    const { id } = recordOf(pool).plan;
    const state = stateOf(pool, planned);
    pool.now += afterMs;
    if (afterMs < 0) steadySince = pool.now;
    if (deed === 'cancel') put(pool, cancelPlan(state, id, 'ann', pool.now));
    if (deed === 'pause') put(pool, pausePlan(state, id, 'ann'));
    if (deed === 'resume') put(pool, resumePlan(state, id));
    if (deed === 'restart') epoch += 1;
    if (deed === 'finish') finishRebalances(pool);
    if (deed === 'break') breakTasks(pool);
    pool.interfere = (order) => {
      if (fate !== 'mute') return fate === 'done' ? undefined : fate;
      apply(pool, order);
      return 'lost';
    };
    look(pool, {
      epoch,
      silentMs: silent === null ? {} : { [silent]: 100_000 },
      rest: { steadySince, intent: { ...defaultClusterIntent, isFrozen } },
    });
  }
  pool.interfere = () => undefined;
  put(pool, resumePlan(stateOf(pool, planned), recordOf(pool).plan.id));
  for (let transition = 0; transition < 200 && isUnderWay(recordOf(pool).status); transition += 1) {
    pool.now += 31_000;
    finishRebalances(pool);
    look(pool, { epoch, rest: { steadySince } });
  }
  const { status, message } = recordOf(pool);
  expect(['done', 'failed', 'cancelled']).toContain(status);
  if (status !== 'done') expect(message).toMatch(/.{5}/);
}

function breakTasks({ cluster }: SimulatedPool): void {
  for (const { rebalance } of Object.values(cluster.volumes)) {
    if (rebalance?.status === 'started') rebalance.status = 'failed';
  }
}

/** Some seconds on an idle machine. What is too rare for that has a case of its own in the tests beside this one. */
const numRuns = 100;

test.each([
  ['a growth with a rebalance', growthApproved],
  ['a removal of bricks', removalApproved],
])('%s', async (_, begin) => {
  const ends = new Set<string>();
  await fc.assert(
    fc.property(fc.array(moment, { maxLength: 25 }), (moments) => {
      const pool = begin();
      live(pool, moments);
      ends.add(recordOf(pool).status);
    }),
    { numRuns },
  );
  expect([...ends].sort()).toEqual(['cancelled', 'done', 'failed']);
});
