// Each hazard against each plan, at the preview, the approval and the order. If the approval refuses it, the harmful step waits with the same
// sentence when it appears later.
import { describe, expect, test } from 'vitest';
import {
  approvePlan,
  startPlan,
  whyNotStarted,
} from '../../../../coordinator/core/decisions/approve-plan.ts';
import { previewRequest } from '../../../../coordinator/core/goals/goal-rules.ts';
import { applies } from '../../../../coordinator/core/hazards/assess.ts';
import { hazardTable } from '../../../../coordinator/core/hazards/hazard-table.ts';
import { proposePlan } from '../../../../coordinator/core/plans/propose-plan.ts';
import { harmOf, harmTable } from '../../../../coordinator/core/plans/risks/harm-table.ts';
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
import { type HazardCase, type Held, type PlanCase, type PlanName, plans } from './case-parts.ts';
import { holdingCases } from './holding-cases.ts';
import { passingCases } from './passing-cases.ts';

const hazardCases = { ...holdingCases, ...passingCases };

function preview({ cluster, request, policy }: PlanCase, appears: StateSpec = {}) {
  const pool = createPool(cluster);
  const spec: StateSpec = { policies: { vol1: { mode: 'off', ...policy } }, ...appears };
  const answer = previewRequest(stateOf(pool, spec), { volume: 'vol1', ...request } as never, pool.now);
  if ('notFound' in answer) throw new Error(answer.notFound);
  return { pool, spec, ...answer };
}

function propose(planCase: PlanCase, appears?: StateSpec) {
  const { pool, spec, plan, decision } = preview(planCase, appears);
  expect(decision).toMatchObject({ kind: 'proposed' });
  const record = proposePlan(plan!, 'ann');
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
  for (let count = 0; count < turns && !isOrdered(); count += 1) {
    activate(pool, spec);
    pool.now += 1000;
    finishRebalances(pool);
  }
  return isOrdered();
}

/** A plan that has added bricks meanwhile names their subvolume too. */
const withoutPlaces = (sentence: string) => sentence.replace(/subvolumes? \d( and \d)?/, '');

function expectHeld(
  name: PlanName,
  { appears, says = /^$/, previewSays = says, holds, replans, hasOwnWords }: HazardCase,
): void {
  const before = propose(plans[name]);
  const { decision, plan } = preview(plans[name], appears);
  expect(decision.kind === 'proposed', decision.sentence).toBe(replans?.includes(name) === true);
  if (decision.kind === 'proposed') expect(plan?.steps).not.toEqual(before.record.plan.steps);
  else expect(decision.sentence).toMatch(previewSays);

  const refusal = refusalOf(before.pool, { ...before.spec, ...appears }, before.record);
  expect(refusal).toMatch(says);

  for (const kind of holds?.[name] ?? []) {
    const { pool, spec, record } = propose(plans[name]);
    const index = record.plan.steps.findIndex((step) => step.kind === kind);
    store(pool, startPlan(record, 'ann', pool.now));
    expect(runUntil(pool, spec, index - 1, 90)).toBe(true);
    expect(runUntil(pool, { ...spec, ...appears }, index, 4), `${kind} is ordered`).toBe(false);
    const message = pool.memory.plans.get(record.plan.id)?.steps[index]?.message ?? '';
    expect(message).toMatch(says);
    if (!hasOwnWords)
      expect(withoutPlaces(refusal ?? '')).toContain(withoutPlaces(message.replace('waiting: ', '')));
    expect(runUntil(pool, spec, index, 4), `${kind} is ordered once the hazard is gone`).toBe(true);
  }
}

function expectOrdered(name: PlanName, { of, appears, warns }: HazardCase): void {
  const before = propose(plans[name]);
  expect(refusalOf(before.pool, { ...before.spec, ...appears }, before.record)).toBeNull();
  if (of === undefined) return;

  const { pool, spec, record } = propose(plans[name], appears);
  const { id, hash, risks = [] } = record.plan;
  if (warns !== undefined) expect(risks.some(({ code }) => code === warns[0])).toBe(name in warns[1]);
  const started = startPlan(record, 'ann', pool.now);
  expect(approvePlan(stateOf(pool, spec), { id, hash, who: 'ann' }, pool.now)).toMatchObject({
    record: started,
  });
  // The steps are those from before the hazard, because its options would overwrite what a step sets.
  const { steps } = before.record.plan;
  store(pool, startPlan(proposePlan({ ...before.record.plan, risks }, 'ann'), 'ann', pool.now));
  expect(
    runUntil(
      pool,
      spec,
      steps.findLastIndex((step) => harmOf(step).operations.length > 0),
      60,
    ),
  ).toBe(true);
}

describe.each(Object.entries(hazardCases))('%s', (_, hazard) => {
  test.each(Object.keys(plans) as PlanName[])('%s', (name) =>
    (hazard.holds?.[name] ? expectHeld : expectOrdered)(name, hazard),
  );
});

describe.each(hazardTable)('the cases of $id', (hazard) => {
  const cases = Object.values(hazardCases).filter(({ of }) => of === hazard.id);
  const stepsIn = (held: Held = {}): string[] => Object.values(held).flat();

  test('include a volume that it applies to', () => {
    const situations = cases.flatMap(({ appears }) =>
      [plans.retirement, plans['dispersed shrink']].map((plan) => {
        const pool = createPool(plan.cluster);
        const state = stateOf(pool, appears);
        const cluster = viewCluster(state, pool.now);
        return { state, cluster, volume: cluster.volumes[0]! };
      }),
    );
    expect(situations.some((situation) => applies(hazard, situation))).toBe(true);
  });

  test('cover each operation that it holds back or warns of', () => {
    // add-copies combines two operations, and has cases of its own.
    for (const [step, { operations }] of Object.entries(harmTable)) {
      const [operation, other] = operations;
      if (operation === undefined || other !== undefined) continue;
      const kinds = hazard.effects[operation].map(({ kind }) => kind);
      if (kinds.includes('refuse') || kinds.includes('wait'))
        expect(cases.flatMap(({ holds }) => stepsIn(holds))).toContain(step);
      if (kinds.includes('warn')) expect(cases.flatMap(({ warns }) => stepsIn(warns?.[1]))).toContain(step);
    }
  });
});
