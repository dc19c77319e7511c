// How fast files are moved is set right before they are, where the policy says so: planned, judged, ordered, and seen.
import { describe, expect, test } from 'vitest';
import { checkPlan } from '../../../../../coordinator/core/decisions/approve-plan.ts';
import { previewRequest } from '../../../../../coordinator/core/goals/goal-rules.ts';
import { hashPlan } from '../../../../../coordinator/core/plans/hash-plan.ts';
import { viewCluster } from '../../../../../coordinator/core/view/view-cluster.ts';
import type { VolumeName } from '../../../../../shared/model/names.ts';
import type { Plan } from '../../../../../shared/model/plan/plan.ts';
import type { StepOf } from '../../../../../shared/model/plan/step.ts';
import type { Policy } from '../../../../../shared/model/policy/policy.ts';
import { autoPolicy, buildState, morning } from '../../../../support/clusters/cluster-builder.ts';
import { fillingCluster, recordOf } from '../../../../support/plans/plan-in-flight.ts';
import { wide } from '../../../../support/plans/removal-in-flight.ts';
import {
  activate,
  createPool,
  finishRebalances,
  runToEnd,
  type SimulatedPool,
} from '../../../../support/plans/simulated-pool.ts';

type Throttle = Policy['longWork']['throttle'];

function moving(throttle: Throttle): Policy {
  const longWork = { outsideWindow: 'wait', throttle } as const;
  return { ...autoPolicy, cooldownSeconds: 100_000, rebalance: 'data', longWork };
}

function grown(pool: SimulatedPool, throttle: Throttle): Plan {
  const policies = { vol1: moving(throttle) };
  const { plan, status, message } = runToEnd(pool, { policies });
  expect([status, message]).toEqual(['done', null]);
  return plan;
}

const kindsOf = ({ steps }: Pick<Plan, 'steps'>) => steps.map(({ kind }) => kind);

describe('a growth with a full rebalance', () => {
  test('sets the throttle of the policy first, and it stays set', () => {
    const pool = createPool(fillingCluster);
    expect(kindsOf(grown(pool, 'lazy')).slice(-5, -1)).toEqual([
      'add-brick',
      'fix-layout',
      'set-throttle',
      'rebalance',
    ]);
    expect(pool.orders.map(({ step }) => step.kind).slice(-3, -1)).toEqual(['set-throttle', 'rebalance']);
    expect(pool.cluster.volumes.vol1?.options).toMatchObject({ 'cluster.rebal-throttle': 'lazy' });
  });

  test('orders nothing where it is set already', () => {
    const pool = createPool(fillingCluster);
    pool.cluster.volumes.vol1!.options!['cluster.rebal-throttle'] = 'lazy';
    grown(pool, 'lazy');
    expect(pool.orders.map(({ step }) => step.kind)).not.toContain('set-throttle');
  });

  test('leaves the option alone where the policy names none', () => {
    expect(kindsOf(grown(createPool(fillingCluster), null))).not.toContain('set-throttle');
  });

  test('is not given its rebalance as long as the throttle is not seen', () => {
    const pool = createPool(fillingCluster);
    pool.interfere = ({ step }) => (step.kind === 'set-throttle' ? 'lost' : undefined);
    for (let transition = 0; transition < 20; transition += 1) {
      activate(pool, { policies: { vol1: moving('lazy') } });
      finishRebalances(pool);
      pool.now += 1000;
    }
    expect(pool.orders.at(-1)?.step.kind).toBe('set-throttle');
    expect(recordOf(pool).status).toBe('running');
  });
});

test('a growth whose layout alone is fixed moves no file and sets no throttle', () => {
  const policy: Policy = { ...moving('lazy'), rebalance: 'layout' };
  const { plan } = runToEnd(createPool(fillingCluster), { policies: { vol1: policy } });
  expect(kindsOf(plan)).not.toContain('set-throttle');
});

describe('a shrink', () => {
  function shrunk(throttle: Throttle): Plan {
    const state = buildState(wide, { policies: { vol1: moving(throttle) } });
    const request = { kind: 'shrink', volume: 'vol1' as VolumeName, subvolume: null } as const;
    const found = previewRequest(state, request, morning);
    if ('notFound' in found || found.plan === null) throw new Error('nothing was planned');
    expect(found.decision.kind).toBe('proposed');
    return found.plan;
  }

  test('sets it before its removal begins', () => {
    expect(kindsOf(shrunk('aggressive')).slice(0, 2)).toEqual(['set-throttle', 'remove-brick-start']);
    expect(kindsOf(shrunk(null))[0]).toBe('remove-brick-start');
  });

  const judge = (plan: Plan, throttle: Throttle): string[] => {
    const state = buildState(wide, { policies: { vol1: moving(throttle) } });
    const hashed = { ...plan, hash: hashPlan(plan) };
    return checkPlan(hashed, viewCluster(state, morning), () => moving(throttle)).map(
      ({ law, sentence }) => `${law} ${sentence}`,
    );
  };
  const lazy = shrunk('lazy');
  const throttle = lazy.steps[0] as StepOf<'set-throttle'>;

  test.each<[string, Plan, Throttle, RegExp | null]>([
    ['nothing in what was written', lazy, 'lazy', null],
    [
      'a throttle that the policy does not say',
      lazy,
      null,
      /now says longWork.throttle none, but the plan uses lazy/,
    ],
    ['another throttle than the policy says', lazy, 'normal', /throttle normal, but the plan uses lazy/],
    ['none where the policy says one', shrunk(null), 'lazy', /throttle lazy, but the plan uses none/],
    [
      'one that comes too late',
      { ...lazy, steps: [...lazy.steps.slice(1), throttle] },
      'lazy',
      /a throttle is set, and no file is moved right after it/,
    ],
    [
      'one for another volume',
      { ...lazy, steps: lazy.steps.with(0, { ...throttle, volume: 'vol2' as VolumeName }) },
      'lazy',
      /not in the goal/,
    ],
  ])('is judged: %s', (_, plan, policy, sentence) => {
    const found = judge(plan, policy);
    if (sentence === null) expect(found).toEqual([]);
    else expect(found.join('\n')).toMatch(sentence);
  });
});
