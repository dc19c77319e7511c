// A volume that is to be made smaller: which subvolume goes, what stands in the way, and what the judge finds.

import { describe, expect, test } from 'vitest';
import { checkPlan, endObsoleteProposals } from '../../../../coordinator/core/decisions/approve-plan.ts';
import { previewRequest } from '../../../../coordinator/core/goals/goal-rules.ts';
import type { Preview } from '../../../../coordinator/core/plans/goal-rule.ts';
import { hashPlan } from '../../../../coordinator/core/plans/hash-plan.ts';
import { proposePlan } from '../../../../coordinator/core/plans/propose-plan.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { VolumeName } from '../../../../shared/model/names.ts';
import type { Plan } from '../../../../shared/model/plan/plan.ts';
import type { Step } from '../../../../shared/model/plan/step.ts';
import { defaultPolicy } from '../../../../shared/model/policy/policy.ts';
import type { Report } from '../../../../shared/model/report/report.ts';
import {
  alikeServers,
  buildState,
  type ClusterSpec,
  morning,
  type StateSpec,
  seenValue,
} from '../../../support/clusters/cluster-builder.ts';
import { declare } from '../../../support/clusters/declare.ts';
import { declaring } from '../../../support/clusters/declaring.ts';
import { wide } from '../../../support/plans/removal-in-flight.ts';
import { quiet } from '../../../support/plans/replacement-cases.ts';

function preview(cluster: ClusterSpec = wide, subvolume: number | null = null, spec: StateSpec = {}) {
  const request = { kind: 'shrink', volume: 'vol1' as VolumeName, subvolume } as const;
  const found = previewRequest(buildState(cluster, { ...quiet, ...spec }), request, morning);
  if ('notFound' in found) throw new Error(found.notFound);
  return found;
}

test('a proposal that the volume has outgrown is not kept, and ends', () => {
  const proposal = proposePlan(preview().plan!);
  const plans = new Map([[proposal.plan.id, proposal]]);
  const kept = preview(wide, 1, { rest: { plans } });
  expect(kept).toMatchObject({ decision: { kind: 'proposed' }, plan: { id: proposal.plan.id } });

  const disks = { b1: { freePercent: 60 }, b2: { freePercent: 80 }, b3: { freePercent: 60 } };
  const bricks = [...wide.volumes.vol1!.bricks, 'gluster1:b3/vol1-3', 'gluster2:b3/vol1-3'];
  const grown = { servers: alikeServers(2, disks), volumes: { vol1: { ...wide.volumes.vol1!, bricks } } };
  const { decision, plan } = preview(grown, 1, { rest: { plans } });
  expect([decision.kind, plan?.before.bricks]).toEqual(['proposed', 6]);
  expect(plan?.id).not.toBe(proposal.plan.id);
  const state = buildState(grown, { ...quiet, rest: { plans } });
  const [ended] = endObsoleteProposals(state, viewCluster(state, morning), morning);
  expect(ended?.message).toBe('vol1 has 6 bricks now, and the plan was written for 4');
});

test.each([true, undefined] as const)('busy files move, with their risk, if takesBusy is %s', (takesBusy) => {
  const request = { kind: 'shrink', volume: 'vol1' as VolumeName, subvolume: null } as const;
  // An open proposal of the other kind is not taken for this one.
  const other = previewRequest(
    buildState(wide, quiet),
    { ...request, ...(!takesBusy && { takesBusy: true }) },
    morning,
  );
  const open = proposePlan((other as Preview).plan!);
  const state = buildState(wide, { ...quiet, rest: { plans: new Map([[open.plan.id, open]]) } });
  const { plan, decision } = previewRequest(
    state,
    { ...request, ...(takesBusy && { takesBusy }) },
    morning,
  ) as Preview;
  expect(decision.kind).toBe('proposed');
  expect(plan?.steps.find((step) => step.kind === 'rebalance')?.takesBusy).toBe(takesBusy);
  expect(plan?.risks.map(({ code }) => code)).toEqual(takesBusy ? ['busy-files-moved'] : []);
});

const kinds = (plan: Plan | null) => plan?.steps.map(({ kind }) => kind);

describe('a preview', () => {
  test('leaves as much free on each subvolume as the threshold in bytes', () => {
    const blockedBelow = (freeGiB: number) => {
      const policy = { mode: 'off' as const, level: { freeBytes: freeGiB * 1024 ** 3 } };
      return preview(wide, null, { policies: { vol1: policy } }).decision;
    };
    expect(blockedBelow(39).kind).toBe('proposed');
    expect(blockedBelow(41)).toMatchObject({
      kind: 'blocked',
      reasons: ['20 GiB would move, and subvolume 1 would have 40 GiB free, below 41 GiB'],
    });
  });

  test('does not count what storage.reserve keeps free as files to move', () => {
    const disks = { b1: { sizeGiB: 100, freePercent: 97 }, b2: { sizeGiB: 10_000, freePercent: 99.99 } };
    const cluster: ClusterSpec = {
      servers: alikeServers(2, disks),
      volumes: { vol1: { ...wide.volumes.vol1!, reserve: null } },
    };
    expect(preview(cluster).plan?.reasons[0]).toMatch(/^the files of subvolume 2 first move/);
  });

  test('takes the subvolume out that has the least to move, and looks through each of its bricks', () => {
    const { decision, plan } = preview();
    expect(decision.kind).toBe('proposed');
    expect(kinds(plan)).toEqual([
      'remove-brick-start',
      'rebalance',
      'check-emptied',
      'check-emptied',
      'remove-brick-commit',
      'check-emptied',
      'check-emptied',
    ]);
    expect(plan?.goal).toMatchObject({
      kind: 'shrink',
      bricks: [{ path: '/bricks/b2/vol1-2' }, { path: '/bricks/b2/vol1-2' }],
    });
    expect(plan).toMatchObject({ before: { subvolumes: 2, bricks: 4 }, after: { subvolumes: 1, bricks: 2 } });
  });

  test('takes the one that was asked for', () => {
    expect(preview(wide, 0).plan?.goal).toMatchObject({ bricks: [{ path: '/bricks/b1/vol1-1' }, {}] });
    expect(() => preview(wide, 2)).toThrow(/vol1 has no subvolume 3, only 2 subvolumes/);
  });

  const volume = wide.volumes.vol1!;
  const hiding = { ...wide, volumes: { vol1: { ...volume, options: {} } } };

  test('turns lookup-optimize off first, without which clients would not find some files', () => {
    const { decision, plan } = preview(hiding);
    expect(decision.kind).toBe('proposed');
    expect(plan?.reasons.join()).toMatch(/cluster\.lookup-optimize is turned off first/);
    expect(kinds(plan)?.slice(0, 2)).toEqual(['set-option', 'remove-brick-start']);
    expect(plan?.steps[0]).toMatchObject({ option: 'cluster.lookup-optimize', value: 'off' });
    const without = { ...plan!, steps: plan!.steps.slice(1) };
    const judged = checkPlan(
      { ...without, hash: hashPlan(without) },
      viewCluster(buildState(hiding), morning),
      () => defaultPolicy,
    );
    expect(judged.map(({ sentence }) => sentence)).toEqual([
      'clients would not find some files of vol1 that have moved',
    ]);
  });

  test('gives one reason for the only brick of a volume', () => {
    const { options: _, ...only } = { ...volume, kind: 'distribute' as const, members: 1 };
    const { decision } = preview({
      ...wide,
      volumes: { vol1: { ...only, bricks: only.bricks.slice(0, 1) } },
    });
    expect(decision).toMatchObject({ kind: 'blocked', reasons: ['vol1 has only this subvolume'] });
  });

  test('does not turn off what is declared as on', () => {
    const options = { 'cluster.lookup-optimize': 'on' };
    const declared = { name: 'vol1' as VolumeName, type: 'replica 2', subvolumes: 2, tags: [], options };
    const machines = declare({ gluster1: '10.0.0.1', gluster2: '10.0.0.2' });
    const { decision } = preview(hiding, null, declaring({ ...machines, volumes: [declared] }));
    expect(decision).toMatchObject({ kind: 'blocked' });
    expect(decision.reasons.join()).toMatch(/declared as on/);
  });

  const sharded = (report: Report): Report => {
    const { gluster } = report.sections;
    const value = seenValue(gluster);
    const volumes = value.volumes.map((one) => ({ ...one, options: { 'features.shard': 'on' } }));
    return {
      ...report,
      sections: { ...report.sections, gluster: { ...gluster, value: { ...value, volumes } } as never },
    };
  };
  const old = (report: Report): Report => {
    const { gluster } = report.sections;
    const value = { ...seenValue(gluster), version: '11.0' };
    return { ...report, sections: { ...report.sections, gluster: { ...gluster, value } as never } };
  };
  test.each<[string, ClusterSpec, StateSpec, RegExp]>([
    [
      'nothing would stay',
      { ...wide, volumes: { vol1: { ...volume, bricks: volume.bricks.slice(0, 2) } } },
      {},
      /vol1 has only this subvolume/,
    ],
    [
      'the rest has no room',
      { ...wide, servers: alikeServers(2, { b1: { freePercent: 30 }, b2: { freePercent: 80 } }) },
      {},
      /20 GiB would move, and subvolume 1 would have 10.0% free, below 20%/,
    ],
    ['files are sharded', wide, { change: sharded }, /can corrupt its files/],
    [
      'locks would move with their files',
      { ...wide, volumes: { vol1: { ...volume, options: { 'cluster.lock-migration': 'enable' } } } },
      {},
      /would crash bricks/,
    ],
    ['Gluster loses data in it', wide, { change: old }, /can delete files/],
    [
      'a removal is open already',
      { ...wide, volumes: { vol1: { ...volume, leaving: ['gluster1:b1/vol1-1'] } } },
      {},
      /removal of gluster1:\S+ was started but neither committed nor stopped/,
    ],
    ['a server is silent', wide, { silentMs: { gluster2: 60_000 } }, /no recent data from gluster2/],
  ])('is blocked when %s', (_, cluster, spec, sentence) => {
    const { decision } = preview(cluster, null, spec);
    expect(decision.kind).toBe('blocked');
    expect(decision.reasons.join('\n')).toMatch(sentence);
  });
});

describe('the judge', () => {
  const good = preview().plan!;
  const judge = (change: (plan: Plan) => Plan, isHashed = true): string[] => {
    const spoilt = change(structuredClone(good));
    const plan = isHashed ? { ...spoilt, hash: hashPlan(spoilt) } : spoilt;
    const cluster = viewCluster(buildState(wide), morning);
    return checkPlan(plan, cluster, () => defaultPolicy).map(({ law, sentence }) => `${law} ${sentence}`);
  };
  const withBricks = (plan: Plan, count: number): Plan => {
    if (plan.goal.kind !== 'shrink') throw new Error('no shrink');
    const bricks = plan.goal.bricks.slice(0, count);
    const steps = plan.steps
      .filter(({ kind, server }) => kind !== 'check-emptied' || bricks.some(({ host }) => host === server))
      .map((step): Step => ('bricks' in step ? ({ ...step, bricks } as Step) : step));
    return { ...plan, goal: { ...plan.goal, bricks }, steps };
  };

  test.each<[string, string[], RegExp | null]>([
    ['nothing in a plan as it was written', judge((plan) => plan), null],
    [
      'nothing in a plan without the final checks',
      judge((plan) => ({ ...plan, steps: plan.steps.slice(0, 5) })),
      null,
    ],
    [
      'a final check before the commit',
      judge((plan) => ({ ...plan, steps: plan.steps.with(2, plan.steps[5]!) })),
      /^form/,
    ],
    [
      'a final check of a brick that stays',
      judge((plan) => ({
        ...plan,
        steps: plan.steps.with(5, { ...plan.steps[5]!, path: '/bricks/b1/vol1-1' } as Step),
      })),
      /^form/,
    ],
    ['no move', judge((plan) => ({ ...plan, steps: plan.steps.toSpliced(1, 1) })), /^form/],
    ...Object.entries({
      'a move off a brick that stays': { path: '/bricks/b1/vol1-1' },
      'a move of busy files that was not requested': { takesBusy: true },
    }).map(([name, change]): [string, string[], RegExp] => [
      name,
      judge((plan) => ({ ...plan, steps: plan.steps.with(1, { ...plan.steps[1]!, ...change } as Step) })),
      /^form/,
    ]),
    ['half a subvolume', judge((plan) => withBricks(plan, 1)), /^10 .*not whole subvolumes/m],
    [
      'a brick that is not walked',
      judge((plan) => ({ ...plan, steps: plan.steps.toSpliced(2, 2) })),
      /^form/,
    ],
    [
      'a brick looked through that stays',
      judge((plan) => ({
        ...plan,
        steps: plan.steps.toSpliced(2, 0, { ...plan.steps[2]!, path: '/bricks/b1/vol1-1' } as Step),
      })),
      /^form/,
    ],
    [
      'a brick looked through twice, and another not at all',
      judge((plan) => ({ ...plan, steps: plan.steps.toSpliced(3, 1, plan.steps[2]!) })),
      /^form/,
    ],
    [
      'a directory that is not needed',
      judge((plan) => ({
        ...plan,
        steps: [
          { kind: 'make-brick-directory', server: 'gluster1', mountPoint: '/', path: '/etc/evil' } as Step,
          ...plan.steps,
        ],
      })),
      /^form/,
    ],
    [
      'another space than it will have',
      judge((plan) => ({ ...plan, after: { ...plan.after, bricks: 4 } })),
      /^5 vol1 would have 1 subvolume of 2 bricks with 100 GiB, and the plan says 1 subvolume of 4 bricks/,
    ],
    [
      'more space left than there will be',
      judge((plan) => ({ ...plan, after: { ...plan.after, sizeBytes: 2 * plan.after.sizeBytes } })),
      /^5 vol1 would have .* with 100 GiB, and the plan says .* with 200 GiB/,
    ],
    [
      'another space than there is',
      judge((plan) => ({ ...plan, before: { ...plan.before, sizeBytes: 1 } })),
      /^5 vol1 has 2 subvolumes of 4 bricks with 200 GiB/,
    ],
    [
      'a commit before the files have moved',
      judge((plan) => ({ ...plan, steps: [...plan.steps].reverse() })),
      /^form/,
    ],
    ['other steps than those of the hash', judge((plan) => ({ ...plan, hash: '0'.repeat(64) }), false), /^5/],
  ])('finds %s', (_, found, sentence) => {
    if (sentence === null) expect(found).toEqual([]);
    else expect(found.join('\n')).toMatch(sentence);
  });
});
