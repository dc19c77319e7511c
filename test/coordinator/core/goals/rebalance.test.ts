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
import { approved, preview, uneven, vol1 } from '../../../support/plans/rebalance-in-flight.ts';
import { run } from '../../../support/plans/removal-in-flight.ts';
import { quiet } from '../../../support/plans/replacement-cases.ts';
import { finishRebalances } from '../../../support/plans/simulated-pool.ts';
import { changeMoves } from '../../../support/reports/moves.ts';
import { bricks } from '../../../support/reports/section-changes.ts';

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
    expect(words(plan!)).toEqual(['cluster.lookup-optimize=off', 'fix-layout', 'rebalance']);
    expect(plan?.balance).toEqual({
      subvolumes: [
        { index: 0, sizeBytes: 100 * GiB, freeBytesBefore: 10 * GiB, freeBytesAfter: 50 * GiB },
        { index: 1, sizeBytes: 100 * GiB, freeBytesBefore: 90 * GiB, freeBytesAfter: 50 * GiB },
      ],
      movingBytes: 40 * GiB,
      expectedMs: null,
      assumedMs: 819_200,
    });
  });

  test('leaves the option alone where it is off, and sets the throttle that was asked for', () => {
    const off = { ...uneven, volumes: { vol1: { ...vol1, options: { 'cluster.lookup-optimize': 'off' } } } };
    expect(words(preview(off, { throttle: 'lazy' }).plan!)).toEqual(['fix-layout', 'lazy', 'rebalance']);
  });

  test.each([false, true])('has no risk (layout only: %s)', (isLayoutOnly) => {
    expect(preview(uneven, { isLayoutOnly }).plan?.risks).toEqual([]);
  });

  const scanned = (files: number, largestGiB: number[]): StateSpec => {
    const largestFiles = largestGiB.map((size, at) => ({ path: `f${at}`, bytes: size * GiB, files: 1 }));
    const bytes = 90 * GiB;
    const usage = {
      ...{
        namedBytes: bytes,
        linkedBytes: bytes,
        diskBytes: bytes,
        filesystemBytes: bytes,
        files,
        largestFiles,
      },
      ...{ orphans: { count: 0, bytes: 0 }, directories: [], hasMoreDirectories: false },
    };
    const walk = { passedFrom: 1, entries: files, tampered: [], hasMore: false, usage };
    return { change: onServer('gluster2', bricks({ walk })) };
  };
  test.each<[string, StateSpec, string]>([
    ['without a scan', {}, 'up to 40 GiB move in 13m 39s at 50 MiB/s'],
    ['of equal files', scanned(900, []), 'up to 400 files with 40 GiB move in 14m 59s at 50 MiB/s'],
    // The layout lets half of them leave.
    [
      'of a few large files',
      scanned(9_000, [20, 20, 20, 20]),
      'up to 2 files with 40 GiB move in 13m 40s at 50 MiB/s',
    ],
    [
      'of large and small files',
      scanned(502, [20, 20]),
      'up to 201 files with 40 GiB move in 14m 19s at 50 MiB/s',
    ],
  ])('estimates the files, bytes and time of a volume %s', (_, spec, sentence) => {
    expect(preview(uneven, {}, spec).plan?.reasons.find((each) => each.startsWith('up to'))).toBe(
      `${sentence}, the largest first; files stay if they are in use, have hard links, or have a name that GlusterFS assigns to their present subvolume`,
    );
  });

  test('moves files on a server with a data brick, never on that of an arbiter', () => {
    const servers = alikeServers(3, { b1: { freePercent: 10 }, b2: { freePercent: 90 } });
    const specs = [1, 2].flatMap((set) => [2, 3, 1].map((at) => `gluster${at}:b${set}/vol1-${set}`));
    const cluster: ClusterSpec = {
      servers,
      volumes: { vol1: { kind: 'arbiter', members: 3, bricks: specs } },
    };
    const { plan } = preview(cluster);
    expect(plan?.steps.at(-1)).toMatchObject({
      kind: 'rebalance',
      server: 'gluster2',
      path: '/bricks/b1/vol1-1',
    });
    const onArbiter = {
      ...plan!,
      steps: plan!.steps.with(-1, { ...plan!.steps.at(-1), server: 'gluster1' } as Step),
    };
    const seen = viewCluster(buildState(cluster), morning);
    expect(checkPlan({ ...onArbiter, hash: hashPlan(onArbiter) }, seen, () => defaultPolicy)).toMatchObject([
      { sentence: expect.stringContaining('move files off its bricks') },
    ]);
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

  test('leaves cluster.min-free-disk alone where all subvolumes are nearly full', () => {
    const servers = alikeServers(2, { b1: { freePercent: 1 }, b2: { freePercent: 9 } });
    expect(words(preview({ ...uneven, servers }).plan!)).toEqual([
      'cluster.lookup-optimize=off',
      'fix-layout',
      'rebalance',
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
    [
      'changes during a move would go unnoticed',
      { ...uneven, volumes: { vol1: { ...vol1, options: { 'features.ctime': 'off' } } } },
      {},
      /features.ctime of vol1 is off, .* gluster volume reset vol1 features.ctime/,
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
  const [option, fix, throttle, move] = good.steps as [Step, Step, Step, Step];

  test('finds nothing in plans as they were written', () => {
    expect([judge(good), judge(layout)]).toEqual(['', '']);
  });

  test.each<[string, Plan, Step[], RegExp]>([
    ['files that clients would not find', good, [fix, throttle, move], /clients would not find some files/],
    [
      'the option after the move',
      good,
      [fix, throttle, move, option],
      /may only turn off cluster.lookup-optimize/,
    ],
    [
      'another throttle than was asked for',
      good,
      [option, fix, move],
      /longWork.throttle lazy, but the plan uses none/,
    ],
    ['a new layout without a move', good, [option, fix], /and then move files/],
    ['a move before the new layout', good, [option, throttle, move, fix], /fix the layout, and then move/],
    [
      'a move off another directory',
      good,
      [option, fix, throttle, { ...move, path: '/bricks/b1/other' } as Step],
      /move files off its bricks/,
    ],
    ['a move in a plan for the layout alone', layout, [option, move], /is one fix-layout/],
    [
      'another option',
      good,
      [{ ...option, option: 'auth.allow' } as Step, fix, throttle, move],
      /may only turn off cluster.lookup-optimize/,
    ],
  ])('finds %s', (_, plan, steps, sentence) => {
    expect(judge(plan, steps)).toMatch(sentence);
  });
});

describe('a plan that was approved', () => {
  test('sets the option, moves files, and spares the next plan the layout and a guess at the rate', () => {
    const pool = approved();
    run(pool, 5, 60_000);
    finishRebalances(pool);
    run(pool, 3, 60_000);
    expect(pool.orders.map(({ step }) => step.kind)).toEqual(['set-option', 'fix-layout', 'rebalance']);
    changeMoves(pool.cluster, { status: 'done', bytes: 20 * GiB, files: 100 });
    expect(run(pool, 3, 60_000).status).toBe('done');
    const { steps } = recordOf(pool);
    expect(steps[2]?.movedBytes).toBe(20 * GiB);
    const ms = steps[2]!.endedAt! - steps[2]!.firstOrderedAt!;
    const next = preview(uneven, {}, { rest: { plans: pool.memory.plans } });
    expect(next.plan?.balance?.expectedMs).toBe(2 * ms);
    expect(next.plan?.reasons.join()).toContain('at the rate measured on this volume');
    expect(words(next.plan!)).toEqual(['cluster.lookup-optimize=off', 'rebalance']);
    const tiny = { ...recordOf(pool), steps: steps.with(2, { ...steps[2]!, movedBytes: 4_096 }) };
    const plans = new Map([[tiny.plan.id, tiny]]);
    expect(preview(uneven, {}, { rest: { plans } }).plan?.balance?.expectedMs).toBeNull();
  });
});
