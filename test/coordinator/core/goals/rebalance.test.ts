// A rebalance that an operator asks for: its preview, the gates, the judge, and the plan as it is carried out.
import { describe, expect, test } from 'vitest';
import { checkPlan, endObsoleteProposals } from '../../../../coordinator/core/decisions/approve-plan.ts';
import { hashPlan } from '../../../../coordinator/core/plans/hash-plan.ts';
import { proposePlan } from '../../../../coordinator/core/plans/propose-plan.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { Plan } from '../../../../shared/model/plan/plan.ts';
import type { Step } from '../../../../shared/model/plan/step.ts';
import { defaultPolicy } from '../../../../shared/model/policy/policy.ts';
import {
  alikeServers,
  buildState,
  type ClusterSpec,
  GiB,
  morning,
  onServer,
  type StateSpec,
  seenValue,
} from '../../../support/clusters/cluster-builder.ts';
import { recordOf } from '../../../support/plans/plan-in-flight.ts';
import { approved, nearlyFull, preview, uneven, vol1 } from '../../../support/plans/rebalance-in-flight.ts';
import { run } from '../../../support/plans/removal-in-flight.ts';
import { quiet } from '../../../support/plans/replacement-cases.ts';
import { riskSentences } from '../../../support/plans/risk-sentences.ts';
import { finishRebalances } from '../../../support/plans/simulated-pool.ts';

const words = ({ steps }: Plan) =>
  steps.map((step) =>
    step.kind === 'set-option'
      ? `${step.option}=${step.value}`
      : 'throttle' in step
        ? step.throttle
        : step.kind,
  );

describe('a preview', () => {
  test('shows the fill of each subvolume before and after, and turns off lookup-optimize first', () => {
    const { decision, plan } = preview();
    expect(decision.kind).toBe('proposed');
    expect(words(plan!)).toEqual([
      'record-files',
      'cluster.lookup-optimize=off',
      'rebalance',
      'verify-files',
    ]);
    expect(plan?.balance).toEqual({
      subvolumes: [
        { index: 0, sizeBytes: 100 * GiB, freeBytesBefore: 10 * GiB, freeBytesAfter: 50 * GiB },
        { index: 1, sizeBytes: 100 * GiB, freeBytesBefore: 90 * GiB, freeBytesAfter: 50 * GiB },
      ],
      movingBytes: 40 * GiB,
      expectedMs: null,
    });
  });

  test('leaves the option alone where it is off, and sets the throttle that was asked for', () => {
    const off = { ...uneven, volumes: { vol1: { ...vol1, options: { 'cluster.lookup-optimize': 'off' } } } };
    expect(words(preview(off, { throttle: 'lazy' }).plan!)).toEqual([
      'record-files',
      'lazy',
      'rebalance',
      'verify-files',
    ]);
  });

  test.each([
    [false, 1],
    [true, 0],
  ])('warns of appends and crashes only if files move (layout only: %s)', (isLayoutOnly, count) => {
    const risks = riskSentences(preview(uneven, { isLayoutOnly }).plan);
    for (const words of ['can store that write twice', 'can lose the last files'])
      expect(risks.filter((risk) => risk.includes(words))).toHaveLength(count);
    expect(risks.join()).not.toContain('ACL');
  });

  test('of the layout alone moves nothing and has no balance', () => {
    const { plan } = preview(uneven, { isLayoutOnly: true });
    expect(words(plan!)).toEqual(['cluster.lookup-optimize=off', 'fix-layout']);
    expect(plan).not.toHaveProperty('balance');
  });

  test('plans nothing for subvolumes that are equally full', () => {
    const servers = alikeServers(2, { b1: { freePercent: 40 }, b2: { freePercent: 41 } });
    expect(preview({ ...uneven, servers })).toMatchObject({
      decision: { kind: 'nothing-to-do' },
      plan: null,
    });
  });

  test('lowers cluster.min-free-disk for the move where all subvolumes are nearly full', () => {
    const steps = words(preview(nearlyFull).plan!);
    expect(steps).toEqual([
      'record-files',
      'cluster.min-free-disk=1%',
      'cluster.lookup-optimize=off',
      'rebalance',
      'cluster.min-free-disk=10%',
      'verify-files',
    ]);
  });

  test('keeps the cluster.min-free-disk that an operator has set', () => {
    const options = { 'cluster.min-free-disk': '5%' };
    const own = { ...nearlyFull, volumes: { vol1: { ...vol1, options } } };
    expect(words(preview(own).plan!)).toEqual([
      'record-files',
      'cluster.lookup-optimize=off',
      'rebalance',
      'verify-files',
    ]);
  });

  test('keeps the id of a proposal that still holds', () => {
    const proposal = proposePlan(preview().plan!);
    const rest = { plans: new Map([[proposal.plan.id, proposal]]) };
    const servers = alikeServers(2, { b1: { freePercent: 6 }, b2: { freePercent: 90 } });
    const { plan } = preview({ ...uneven, servers }, {}, { rest });
    expect([plan?.id, plan?.balance?.movingBytes]).toEqual([proposal.plan.id, 42 * GiB]);
    expect(preview(uneven, { throttle: 'lazy' }, { rest }).plan?.hash).not.toBe(proposal.plan.hash);
  });

  test('of a volume that was balanced by hand meanwhile ends as a proposal', () => {
    const proposal = proposePlan(preview().plan!);
    const rest = { plans: new Map([[proposal.plan.id, proposal]]) };
    const ended = (cluster: ClusterSpec) => {
      const state = buildState(cluster, { ...quiet, rest });
      return endObsoleteProposals(state, viewCluster(state, morning), morning).map(({ message }) => message);
    };
    expect(ended(uneven)).toEqual([]);
    const servers = alikeServers(2, { b1: { freePercent: 50 }, b2: { freePercent: 50 } });
    expect(ended({ ...uneven, servers })).toEqual([
      'vol1 is balanced by now: each of its subvolumes has 50.0% free',
    ]);
  });

  const gluster = (change: object) => ({
    change: onServer('gluster1', (sections) => ({
      gluster: { ...sections.gluster, value: { ...seenValue(sections.gluster), ...change } } as never,
    })),
  });
  test.each<[string, ClusterSpec, StateSpec, RegExp]>([
    [
      'the volume has one subvolume',
      { ...uneven, volumes: { vol1: { ...vol1, bricks: vol1.bricks.slice(0, 2) } } },
      {},
      /vol1 has only one subvolume/,
    ],
    [
      'files are sharded',
      { ...uneven, volumes: { vol1: { ...vol1, options: { 'features.shard': 'on' } } } },
      {},
      /vol1 is sharded/,
    ],
    ['Gluster loses data in it', uneven, gluster({ version: '11.0' }), /can delete files/],
    ['a server is silent', uneven, { silentMs: { gluster2: 60_000 } }, /no recent data from gluster2/],
    [
      'a rebalance runs already',
      { ...uneven, volumes: { vol1: { ...vol1, rebalance: { status: 'started', taskId: 'x' } } } },
      {},
      /a rebalance of vol1 is running/,
    ],
  ])('is blocked when %s', (_, cluster, spec, sentence) => {
    const { decision } = preview(cluster, {}, spec);
    expect(decision.kind).toBe('blocked');
    expect(decision.reasons.join('\n')).toMatch(sentence);
  });
});

describe('the judge', () => {
  const good = preview(uneven, { throttle: 'lazy' }).plan!;
  const layout = preview(uneven, { isLayoutOnly: true }).plan!;
  const judge = (plan: Plan, steps: readonly Step[] = plan.steps, spec: ClusterSpec = uneven): string => {
    const changed = { ...plan, steps: [...steps] };
    const cluster = viewCluster(buildState(spec), morning);
    return checkPlan({ ...changed, hash: hashPlan(changed) }, cluster, () => defaultPolicy)
      .map(({ law, sentence }) => `${law} ${sentence}`)
      .join('\n');
  };
  const [, option, throttle, move] = good.steps as [Step, Step, Step, Step];

  test('finds nothing in plans as they were written', () => {
    expect([judge(good), judge(layout)]).toEqual(['', '']);
  });

  test('accepts a lower cluster.min-free-disk only if it is restored', () => {
    const plan = preview(nearlyFull).plan!;
    expect(judge(plan)).toBe('');
    expect(judge(plan, plan.steps.toSpliced(-2, 1))).toMatch(/may only turn off cluster.lookup-optimize/);
  });

  test.each([
    ['10%', ''],
    ['5%', 'form cluster.min-free-disk of vol1 is now 5%, which the plan would overwrite'],
  ])('compares the plan with a cluster.min-free-disk that was set to %s meanwhile', (value, sentence) => {
    const options = { 'cluster.min-free-disk': value };
    const { plan } = preview(nearlyFull);
    expect(judge(plan!, plan!.steps, { ...uneven, volumes: { vol1: { ...vol1, options } } })).toBe(sentence);
  });

  test.each<[string, Plan, Step[], RegExp]>([
    ['files that clients would not find', good, [throttle, move], /clients would not find some files/],
    [
      'the option after the move',
      good,
      [throttle, move, option],
      /may only turn off cluster.lookup-optimize/,
    ],
    [
      'another throttle than was asked for',
      good,
      [option, move],
      /longWork.throttle lazy, but the plan uses none/,
    ],
    ['a move in a plan for the layout alone', layout, [option, move], /is one fix-layout/],
    [
      'another option',
      good,
      [{ ...option, option: 'auth.allow' } as Step, throttle, move],
      /may only turn off cluster.lookup-optimize/,
    ],
  ])('finds %s', (_, plan, steps, sentence) => {
    expect(judge(plan, steps)).toMatch(sentence);
  });
});

describe('a plan that was approved', () => {
  test('sets the option, moves files, and measures the rate for the next preview', () => {
    const pool = approved();
    run(pool, 5, 60_000);
    expect(pool.orders.map(({ step }) => step.kind)).toEqual(['record-files', 'set-option', 'rebalance']);
    const task = pool.cluster.volumes.vol1!.rebalance!;
    pool.cluster.volumes.vol1!.rebalance = { ...task, bytes: 10 * GiB, files: 100 };
    finishRebalances(pool);
    expect(run(pool, 3, 60_000).status).toBe('done');
    const { steps } = recordOf(pool);
    // Both servers report what they have moved.
    expect(steps[2]?.movedBytes).toBe(20 * GiB);
    const ms = steps[2]!.endedAt! - steps[2]!.firstOrderedAt!;
    const next = preview(uneven, {}, { rest: { plans: pool.memory.plans } });
    expect(next.plan?.balance?.expectedMs).toBe(2 * ms);
    const tiny = { ...recordOf(pool), steps: steps.with(2, { ...steps[2]!, movedBytes: 4_096 }) };
    const plans = new Map([[tiny.plan.id, tiny]]);
    expect(preview(uneven, {}, { rest: { plans } }).plan?.balance?.expectedMs).toBeNull();
  });
});
