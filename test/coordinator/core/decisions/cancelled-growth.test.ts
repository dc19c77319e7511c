// A growth that a person cancelled, proposed or running, is not begun again while nothing else would be planned.
import { describe, expect, test } from 'vitest';
import type { State } from '../../../../coordinator/core/cluster/state.ts';
import { cancelPlan, endPlan } from '../../../../coordinator/core/execution/cancel-plan.ts';
import { proposePlan } from '../../../../coordinator/core/plans/propose-plan.ts';
import type { VolumeName } from '../../../../shared/model/names.ts';
import { defaultPolicy, type Policy } from '../../../../shared/model/policy/policy.ts';
import {
  alikeServers,
  buildState,
  type ClusterSpec,
  morning,
} from '../../../support/clusters/cluster-builder.ts';
import { cluster, crossing, decide, uneven } from '../../../support/plans/decided-growth.ts';
import { healing } from '../../../support/reports/section-changes.ts';

describe('a growth that was cancelled', () => {
  const weekMs = 7 * 86_400_000;
  const cancelled = (agoMs: number, disks?: ClusterSpec['servers'][string], policy: Partial<Policy> = {}) => {
    const { plan } = decide(cluster(12.35), {});
    if (plan === null) throw new Error('no plan');
    const proposed = new Map([[plan.id, proposePlan(plan)]]);
    const before = buildState(cluster(12.35), { rest: { plans: proposed } });
    const change = cancelPlan(before, plan.id, 'ada', morning - agoMs);
    if (!change.ok) throw new Error(change.sentence);
    return decide(cluster(12.35, disks), policy, { rest: { plans: new Map([[plan.id, change.record]]) } });
  };

  test.each<[string, Partial<Policy>]>([
    ['plan', {}],
    ['auto', { mode: 'auto', limits: { maxBricks: 100, maxSizeBytes: null, maxGrowthsPerDay: 1 } }],
  ])('by a person is not begun again in mode %s, and the decision says how to ask for it', (_, policy) => {
    const { decision, plan, wakeAt } = cancelled(1000, undefined, policy);
    expect(plan).toBe(null);
    expect(decision).toMatchObject({
      kind: 'waiting',
      sentence: `${crossing}; grow-vol1-20261121t100000z, which would expand it, was cancelled by ada and is not proposed again until 2026-11-28 09:59:59Z. To propose it now: mortar volume grow vol1`,
    });
    expect(wakeAt).toBe(morning - 1000 + weekMs);
  });

  test.each<[string, number, ClusterSpec['servers'][string] | undefined]>([
    ['after a week', weekMs, undefined],
    ['when other slots are there than it chose', 1000, { b3: {} }],
    ['when the clock was set back by more than a week since', -weekMs - 1, undefined],
  ])('is proposed again %s', (_, agoMs, disks) => {
    expect(cancelled(agoMs, disks).decision.kind).toBe('proposed');
  });

  test('while it ran is not begun again either: the directories that it made are not taken for a change', () => {
    const { decision } = cancelled(1000, { b2: { entries: ['vol1-2'] } });
    expect(decision).toMatchObject({
      kind: 'waiting',
      sentence: expect.stringMatching(/was cancelled by ada/),
    });
  });

  test('stays refused while the content of its slots is unknown', () => {
    expect(cancelled(1000, { b2: { entries: null }, b3: {} }).decision.sentence).toMatch(
      /was cancelled by ada/,
    );
  });

  const whileHealing = { change: healing('vol1', 'gluster3') };
  test.each([
    ['begin', {}, whileHealing],
    ['end', whileHealing, {}],
  ])('stays refused when heals %s', (_, before, after) => {
    const servers = alikeServers(3, { b1: { freePercent: 12 }, b2: {} });
    const bricks = Object.keys(servers).map((name) => `${name}:b1/vol1-1`);
    const triple: ClusterSpec = {
      servers,
      volumes: {
        vol1: { kind: 'replicate', members: 3, bricks, options: { 'cluster.lookup-optimize': 'off' } },
      },
    };
    const plan = decide(triple, { rebalance: 'data' }, before).plan!;
    const proposed = buildState(triple, { rest: { plans: new Map([[plan.id, proposePlan(plan)]]) } });
    const change = cancelPlan(proposed, plan.id, 'ada', morning - 1000);
    if (!change.ok) throw new Error(change.sentence);
    const rest = { plans: new Map([[plan.id, change.record]]) };
    expect(decide(triple, { rebalance: 'data' }, { ...after, rest }).decision.sentence).toMatch(
      /was cancelled by ada/,
    );
  });

  test('by Mortar itself is no refusal', () => {
    const { plan } = decide(cluster(12.35), {});
    if (plan === null) throw new Error('no plan');
    const record = endPlan(proposePlan(plan), 'it is no longer valid', morning);
    const rest = { plans: new Map([[plan.id, record]]) };
    expect(decide(cluster(12.35), {}, { rest }).decision.kind).toBe('proposed');
  });
});

describe('a growth in place that was cancelled', () => {
  const policy: Partial<Policy> = { balance: { ...defaultPolicy.balance, mode: 'plan' } };
  const grownDevices = (freePercent: number, deviceGiB = 200) =>
    alikeServers(2, { b1: { freePercent, deviceGiB }, b2: { freePercent: 90 } });
  const unevenWith = (servers: ClusterSpec['servers']): ClusterSpec => ({ ...uneven(12, 90), servers });
  const afterCancel = (before: ClusterSpec, after: ClusterSpec, rest: Partial<State> = {}) => {
    const { plan } = decide(before, policy);
    if (plan?.steps[0]?.kind !== 'grow-filesystem') throw new Error('no growth in place');
    const proposed = buildState(before, { rest: { plans: new Map([[plan.id, proposePlan(plan)]]) } });
    const change = cancelPlan(proposed, plan.id, 'ada', morning - 1000);
    if (!change.ok) throw new Error(change.sentence);
    return decide(after, policy, { rest: { ...rest, plans: new Map([[plan.id, change.record]]) } });
  };
  const refused = {
    plan: null,
    decision: {
      kind: 'waiting',
      sentence: expect.stringMatching(/was cancelled by ada.*mortar volume grow vol1$/),
    },
  };
  const single = { ...cluster(12), servers: grownDevices(12) };

  test.each([
    ['new bricks', single],
    ['a rebalance', unevenWith(grownDevices(12))],
  ])('is not proposed again where it comes before %s', (_, spec) => {
    expect(afterCancel(spec, spec)).toMatchObject(refused);
  });

  test('is not replaced by new bricks while the sizes of its devices are unknown', () => {
    expect(afterCancel(single, cluster(12))).toMatchObject(refused);
  });

  test('halfway is not continued by another plan', () => {
    const servers = { ...single.servers, gluster1: { b1: { sizeGiB: 200, freePercent: 56 }, b2: {} } };
    expect(afterCancel(single, { ...single, servers })).toMatchObject(refused);
  });

  test('is proposed again when the devices have grown further', () => {
    const { plan } = afterCancel(unevenWith(grownDevices(12)), unevenWith(grownDevices(12, 300)));
    expect(plan?.steps[0]).toMatchObject({ kind: 'grow-filesystem' });
  });

  test.each([
    ['is enough', 90],
    ['only helps', 25],
  ])('leaves an emergency to a rebalance that %s', (_, freePercent) => {
    const spec = unevenWith(alikeServers(2, { b1: { freePercent: 2, deviceGiB: 200 }, b2: { freePercent } }));
    const emergencySince = new Map([['vol1' as VolumeName, morning - 60_000]]);
    const { plan } = afterCancel(spec, spec, { emergencySince });
    expect(plan?.goal.kind).toBe('rebalance');
    expect(plan?.reasons[1]).toMatch(
      /^no expansion now: grow-\S+, which would expand it, was cancelled by ada/,
    );
  });
});
