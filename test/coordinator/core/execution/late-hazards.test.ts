// Each hazard against each plan: if the approval refuses it, the harmful step waits with the same sentence when it appears later.
import { describe, expect, test } from 'vitest';
import { startPlan, whyNotStarted } from '../../../../coordinator/core/decisions/approve-plan.ts';
import { previewRequest } from '../../../../coordinator/core/goals/goal-rules.ts';
import { proposePlan } from '../../../../coordinator/core/plans/propose-plan.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { PlanRecord } from '../../../../shared/model/plan/plan.ts';
import type { StateSpec } from '../../../support/clusters/cluster-builder.ts';
import {
  activate,
  createPool,
  finishRebalances,
  type SimulatedPool,
  stateOf,
} from '../../../support/plans/simulated-pool.ts';
import { hazards, type PlanCase, type PlanName, plans } from './late-hazard-cases.ts';

function propose({ cluster, request, policy }: PlanCase) {
  const pool = createPool(cluster);
  const spec: StateSpec = { policies: { vol1: { mode: 'off', ...policy } } };
  const preview = previewRequest(stateOf(pool, spec), { volume: 'vol1', ...request } as never, pool.now);
  if ('notFound' in preview || preview.plan === null) throw new Error(JSON.stringify(preview));
  const record = proposePlan(preview.plan, 'ann');
  store(pool, record);
  return { pool, spec, record };
}

function store(pool: SimulatedPool, record: PlanRecord): void {
  pool.memory = { ...pool.memory, plans: new Map([[record.plan.id, record]]) };
}

function refusalOf(pool: SimulatedPool, spec: StateSpec, record: PlanRecord): string | null {
  const state = stateOf(pool, spec);
  return whyNotStarted(state, viewCluster(state, pool.now), record);
}

/** Activates until the step at `index` is ordered. Returns whether it was. */
function runUntil(pool: SimulatedPool, spec: StateSpec, index: number, turns: number): boolean {
  const isOrdered = () => index < 0 || pool.orders.some(({ stepIndex }) => stepIndex === index);
  for (let turn = 0; turn < turns && !isOrdered(); turn += 1) {
    activate(pool, spec);
    pool.now += 1000;
    finishRebalances(pool);
  }
  return isOrdered();
}

/** A plan that has added bricks meanwhile names their subvolume too. */
const withoutPlaces = (sentence: string) => sentence.replace(/subvolumes? \d( and \d)?/, '');

describe.each(Object.entries(hazards))('%s', (_, { appears, says, holds, hasOwnWords }) => {
  test.each(Object.keys(plans) as PlanName[])('%s', (name) => {
    const kinds = holds[name] ?? [];
    const before = propose(plans[name]);
    const refusal = refusalOf(before.pool, { ...before.spec, ...appears }, before.record);
    expect(refusal).toEqual(kinds.length === 0 ? null : expect.stringMatching(says));

    for (const kind of kinds) {
      const { pool, spec, record } = propose(plans[name]);
      const index = record.plan.steps.findIndex((step) => step.kind === kind);
      store(pool, startPlan(record, 'ann', pool.now));
      expect(runUntil(pool, spec, index - 1, 60)).toBe(true);
      expect(runUntil(pool, { ...spec, ...appears }, index, 4), `${kind} is ordered`).toBe(false);
      const message = pool.memory.plans.get(record.plan.id)?.steps[index]?.message ?? '';
      expect(message).toMatch(says);
      if (!hasOwnWords)
        expect(withoutPlaces(refusal ?? '')).toContain(withoutPlaces(message.replace('waiting: ', '')));
      expect(runUntil(pool, spec, index, 4), `${kind} is ordered once the hazard is gone`).toBe(true);
    }
  });
});
