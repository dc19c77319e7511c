// The laws over random clusters: what is planned keeps law 3, what is carried out keeps it too whatever becomes of the
// orders, the same state gives the same conclusion in any order, and an ended plan leaves the cluster quiet.
import { dirname } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { checkPlan } from '../../../coordinator/core/decisions/approve-plan.ts';
import { reconcile } from '../../../coordinator/core/reconcile.ts';
import { viewCluster } from '../../../coordinator/core/view/view-cluster.ts';
import { present } from '../../../shared/lib/assert.ts';
import { canonicalJson } from '../../../shared/lib/canonical-json.ts';
import type { VolumeName } from '../../../shared/model/names.ts';
import { isUnderWay } from '../../../shared/model/plan/plan.ts';
import { autoPolicy, buildState, morning } from '../../support/clusters/cluster-builder.ts';
import { countChanges, orderedSteps } from '../../support/plans/count-changes.ts';
import { fillingCluster } from '../../support/plans/plan-in-flight.ts';
import { previewGrowthAt } from '../../support/plans/preview-growth-at.ts';
import { activate, createPool, finishRebalances, stateOf } from '../../support/plans/simulated-pool.ts';
import { arbitraryCluster, brokenSets, shuffled } from '../../support/random/arbitrary-cluster.ts';
import { expectPlans, randomCases } from '../../support/random/random-cases.ts';

const vol1 = 'vol1' as VolumeName;
const policies = { vol1: autoPolicy };
const runs = { numRuns: randomCases(400) };

test('every preview with a plan keeps every law, by the independent checker', async () => {
  let plans = 0;
  await fc.assert(
    fc.property(arbitraryCluster, (cluster) => {
      const state = buildState(cluster, { policies });
      const preview = previewGrowthAt(state, vol1, morning);
      expect(preview).not.toBe(null);
      if (preview?.plan == null) {
        expect(preview?.decision.kind).not.toBe('proposed');
        expect(preview?.decision.reasons).not.toEqual([]);
        return;
      }
      plans += 1;
      expect(checkPlan(preview.plan, viewCluster(state, morning), () => autoPolicy)).toEqual([]);
    }),
    runs,
  );
  expectPlans(plans, runs.numRuns, 1 / 10);
});

test('every slot has one verdict and a reason', async () => {
  await fc.assert(
    fc.property(arbitraryCluster, (cluster) => {
      const state = buildState(cluster, { policies });
      const preview = previewGrowthAt(state, vol1, morning);
      const slots = viewCluster(state, morning).slots.map(({ server, slot }) => `${server}:${slot.path}`);
      expect(preview?.decision.candidates.map(({ server, slot }) => `${server}:${slot}`)).toEqual(slots);
      expect(preview?.decision.candidates.filter(({ reason }) => reason.length < 5)).toEqual([]);
      const chosen = preview?.decision.candidates.filter(({ verdict }) => verdict === 'chosen') ?? [];
      const directories = preview?.plan?.steps.filter((step) => step.kind === 'make-brick-directory') ?? [];
      // Several arbiters can share a slot.
      const used = new Set(directories.map(({ server, path }) => `${server}:${dirname(path)}`));
      expect(new Set(chosen.map(({ server, slot }) => `${server}:${slot}`))).toEqual(used);
    }),
    runs,
  );
});

test('the same state in any order gives the same conclusion, byte for byte', async () => {
  await fc.assert(
    fc.property(arbitraryCluster, fc.integer({ min: 1, max: 1_000_000 }), (cluster, seed) => {
      const state = buildState(cluster, { policies });
      const conclude = (of: typeof state): string => {
        const {
          crossedSince,
          emergencySince,
          behindSince,
          volumeTurns = [],
          declaredTurns = [],
          repairTurns = [],
          chores = [],
          ...rest
        } = reconcile(of, morning);
        return canonicalJson({
          ...rest,
          crossedSince: [...crossedSince],
          emergencySince: [...emergencySince],
          behindSince: [...behindSince],
          turns: [...volumeTurns, ...declaredTurns, ...repairTurns],
          chores: [...chores],
          preview: previewGrowthAt(of, vol1, morning),
        });
      };
      expect(conclude(shuffled(state, seed))).toBe(conclude(state));
    }),
    runs,
  );
});

test('a pool that is grown with whatever mishaps keeps law 3 and law 2, and every plan ends', async () => {
  // Every second pool is spared, or hardly a plan would come to its end.
  const mishaps = fc.oneof(
    fc.constant(['done']),
    fc.constant(['failed']),
    fc.array(
      fc.constantFrom('done', 'done', 'done', 'done', 'busy', 'refused', 'unknown', 'lost', 'failed'),
      { minLength: 40, maxLength: 40 },
    ),
  );
  const ends = { done: 0, failed: 0 };
  await fc.assert(
    fc.property(arbitraryCluster, mishaps, (cluster, fates) => {
      const pool = createPool(cluster);
      pool.interfere = () => {
        const fate = fates[pool.orders.length % fates.length] ?? 'done';
        return fate === 'done' ? undefined : (fate as ReturnType<typeof pool.interfere>);
      };
      let isOpen = true;
      for (let turn = 0; turn < 300 && isOpen; turn += 1) {
        const { orders } = activate(pool, { policies });
        expect(countChanges(orders)).toBeLessThanOrEqual(1);
        // Only an order changes the bricks.
        if (turn === 0 || orders.length > 0) expect(brokenSets(stateOf(pool), pool.now)).toEqual([]);
        const records = [...pool.memory.plans.values()];
        const inFlight = records.filter(({ status }) => isUnderWay(status)).flatMap(orderedSteps);
        expect(countChanges(inFlight)).toBeLessThanOrEqual(1);
        isOpen = turn === 0 ? records.length > 0 : records.some(({ status }) => isUnderWay(status));
        pool.now += 35_000;
        finishRebalances(pool);
      }
      const [first] = [...pool.memory.plans.values()].sort((a, b) => a.plan.writtenAt - b.plan.writtenAt);
      if (first === undefined) return;
      expect(['done', 'failed']).toContain(first.status);
      ends[first.status as keyof typeof ends] += 1;
      if (first.status === 'failed') expect(first.message).toMatch(/.{5}/);
    }),
    {
      numRuns: randomCases(200),
      // Chance alone may give no pool with one of the two ends.
      examples: [
        [fillingCluster, ['done']],
        [fillingCluster, ['failed']],
      ],
    },
  );
  expect(Math.min(ends.done, ends.failed)).toBeGreaterThan(0);
});

test('each step is ordered once, and only directories on different servers do not wait for each other', async () => {
  await fc.assert(
    fc.property(arbitraryCluster, (cluster) => {
      const pool = createPool(cluster);
      for (let turn = 0; turn < 40; turn += 1) {
        const { orders } = activate(pool, {
          policies: { vol1: { ...autoPolicy, cooldownSeconds: 100_000, emergency: { freePercent: 0 } } },
        });
        for (const { plan, step, stepIndex } of orders) {
          const record = present(pool.memory.plans.get(plan), 'the plan of an order');
          expect(step.kind).toBe(record.plan.steps[stepIndex]?.kind);
          const unfinished = record.plan.steps.filter(
            (_, index) => index < stepIndex && record.steps[index]?.status !== 'done',
          );
          for (const earlier of unfinished) expect(countChanges([{ step: earlier }, { step }])).toBe(1);
        }
        pool.now += 1000;
        finishRebalances(pool);
      }
      const ordered = pool.orders.map(({ stepIndex }) => stepIndex);
      expect(ordered.toSorted((one, other) => one - other)).toEqual([...ordered.keys()]);
    }),
    { numRuns: randomCases(100) },
  );
});
