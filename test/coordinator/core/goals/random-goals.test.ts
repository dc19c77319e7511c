// Goals in random clusters: no plan breaks a law, on paper or carried out; order of input does not matter; every no is told.
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { approvePlan, checkPlan } from '../../../../coordinator/core/decisions/approve-plan.ts';
import { previewRequest } from '../../../../coordinator/core/goals/goal-rules.ts';
import type { Preview } from '../../../../coordinator/core/plans/goal-rule.ts';
import { policiesOf } from '../../../../coordinator/core/plans/policy-of.ts';
import { proposePlan } from '../../../../coordinator/core/plans/propose-plan.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { Order } from '../../../../shared/model/plan/order.ts';
import type { Plan } from '../../../../shared/model/plan/plan.ts';
import { dataBricksPerSubvolume } from '../../../../shared/model/volume/volume.ts';
import { buildState, morning, type StateSpec } from '../../../support/clusters/cluster-builder.ts';
import { quiet } from '../../../support/plans/replacement-cases.ts';
import {
  activate,
  createPool,
  finishRebalances,
  type SimulatedPool,
  stateOf,
} from '../../../support/plans/simulated-pool.ts';
import { brokenSets, shuffled } from '../../../support/random/arbitrary-cluster.ts';
import { arbitraryRequest, type WishCase } from '../../../support/random/arbitrary-request.ts';
import { expectPlans, randomCases } from '../../../support/random/random-cases.ts';

/** Most disks are nearly full: without a level more requests come true. */
const spec: StateSpec = { policies: { vol1: { ...quiet.policies?.vol1, level: { freePercent: 1 } } } };

function previewOf({ cluster, request }: WishCase, seed?: number): Preview | null {
  const state = buildState(cluster, spec);
  const found = previewRequest(seed === undefined ? state : shuffled(state, seed), request, morning);
  return 'notFound' in found ? null : found;
}

/** Of the set that loses a brick, how many data bricks must be up beside it, and how many are. */
function copiesAt(pool: SimulatedPool, { step }: Order): { up: number; needed: number } | null {
  if (step.kind !== 'replace-brick') return null;
  const [volume] = viewCluster(stateOf(pool, spec), pool.now).volumes;
  const isOld = ({ brick }: { brick: { host: string; path: string } }): boolean =>
    brick.host === step.old.host && brick.path === step.old.path;
  const set = volume?.subvolumes.find(({ bricks }) => bricks.some(isOld));
  const others = set?.bricks.filter((brick) => !isOld(brick)) ?? [];
  const isAlive = set?.bricks.find(isOld)?.isUp === true;
  return {
    up: others.filter(({ brick, isUp, filesystem }) => !brick.isArbiter && isUp && filesystem !== null)
      .length,
    needed: (volume === undefined ? 1 : dataBricksPerSubvolume(volume.volume)) + (isAlive ? 1 : 0),
  };
}

/** Carries the plan out; every order is looked at before it is obeyed. */
function carryOut({ cluster }: WishCase, plan: Plan, look: (pool: SimulatedPool, order: Order) => void) {
  const pool = createPool(cluster);
  pool.memory = { ...pool.memory, plans: new Map([[plan.id, proposePlan(plan)]]) };
  const change = approvePlan(stateOf(pool, spec), { id: plan.id, hash: plan.hash, who: 'ann' }, pool.now);
  if (!change.ok) throw new Error(change.sentence);
  pool.memory = { ...pool.memory, plans: new Map([[plan.id, change.record]]) };
  pool.interfere = (order) => {
    look(pool, order);
    return undefined;
  };
  for (let turn = 0; turn < 4 * plan.steps.length; turn += 1) {
    activate(pool, spec);
    finishRebalances(pool);
    pool.now += 1000;
  }
  return { pool, record: pool.memory.plans.get(plan.id) };
}

describe.each(['replace-brick', 'shrink', 'rebalance', 'retire'] as const)('%s', (kind) => {
  test('a plan passes the judge or is blocked by a gate, and every refusal has its sentences', async () => {
    let plans = 0;
    await fc.assert(
      fc.property(arbitraryRequest(kind), (one) => {
        const preview = previewOf(one);
        if (preview === null) return;
        const { decision, plan } = preview;
        const state = buildState(one.cluster, spec);
        const cluster = viewCluster(state, morning);
        const violations = plan === null ? [] : checkPlan(plan, cluster, policiesOf(state));
        if (decision.kind === 'proposed') {
          plans += 1;
          expect(violations).toEqual([]);
        } else {
          // The judge alone must never have to stop what the planner wrote.
          expect(decision.reasons.length).toBeGreaterThan(violations.length);
          expect(decision.reasons.filter((reason) => reason.length < 15)).toEqual([]);
          expect(decision.sentence).toContain(decision.reasons[0]);
        }
      }),
      { numRuns: randomCases(150) },
    );
    expectPlans(plans, randomCases(150), 1 / 15);
  });

  test('carried out, it ends with every law kept, and never takes the last good copy', async () => {
    await fc.assert(
      fc.property(arbitraryRequest(kind), (one) => {
        const preview = previewOf(one);
        if (preview?.plan == null || preview.decision.kind !== 'proposed') return;
        const { pool, record } = carryOut(one, preview.plan, (before, order) => {
          const copies = copiesAt(before, order);
          if (copies !== null) expect(copies.up).toBeGreaterThanOrEqual(copies.needed);
        });
        expect(record?.message ?? null).toBe(null);
        expect(record?.status).toBe('done');
        expect(brokenSets(stateOf(pool, spec), pool.now)).toEqual([]);
        const count = one.cluster.volumes.vol1?.bricks.length ?? 0;
        const gone = preview.plan.goal.kind === 'shrink' ? preview.plan.goal.bricks.length : 0;
        expect(pool.cluster.volumes.vol1?.bricks).toHaveLength(count - gone);
      }),
      { numRuns: randomCases(60) },
    );
  });

  test('the same state in any order gives the same answer, byte for byte', async () => {
    await fc.assert(
      fc.property(arbitraryRequest(kind), fc.nat(), (one, seed) => {
        expect(JSON.stringify(previewOf(one, seed))).toBe(JSON.stringify(previewOf(one)));
      }),
      { numRuns: randomCases(60) },
    );
  });
});
