// New disks for a volume without free slots: which ones, within which limits, and why not.
import { describe, expect, test } from 'vitest';
import type { DiskSupply } from '../../../../coordinator/core/cluster/disks/disk-supply.ts';
import type { State } from '../../../../coordinator/core/cluster/state.ts';
import { approvePlan } from '../../../../coordinator/core/decisions/approve-plan.ts';
import { proposePlan } from '../../../../coordinator/core/plans/propose-plan.ts';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import type { VolumeName } from '../../../../shared/model/names.ts';
import type { PlanRecord } from '../../../../shared/model/plan/plan.ts';
import { describeStep } from '../../../../shared/model/plan/step.ts';
import { autoPolicy, buildState, GiB, morning } from '../../../support/clusters/cluster-builder.ts';
import { diskSupply, providedDisk } from '../../../support/clusters/disk-supply.ts';
import { cluster, crossing, decide, decideIn } from '../../../support/plans/decided-growth.ts';
import { previewGrowthAt } from '../../../support/plans/preview-growth-at.ts';

const full = cluster(12.35, {});

const withSupply = (change: Partial<DiskSupply> = {}, rest: Partial<State> = {}) => ({
  rest: { diskSupply: { ...diskSupply, ...change }, ...rest },
});

test('without a provider, a volume without free slots only says so', () => {
  expect(decide(full, autoPolicy)).toMatchObject({ decision: { kind: 'no-room' }, plan: null });
});

test('with a provider, one disk is created on each server of the new subvolume', () => {
  const { decision, plan, isAuto } = decide(full, autoPolicy, withSupply());
  expect(decision.sentence).toBe(`${crossing}, and no slot is free: ${plan?.id} creates disks for it`);
  expect(isAuto).toBe(true);
  expect(plan?.goal.kind).toBe('add-disks');
  expect(plan?.steps.map(describeStep)).toEqual([
    expect.stringMatching(/^provide gluster1 with the disk mortar-gluster1-[0-9a-f]{8}-1 of 100 GiB$/),
    expect.stringMatching(/^provide gluster2 with the disk mortar-gluster2-[0-9a-f]{8}-1 of 100 GiB$/),
  ]);
  expect(plan?.reasons.slice(2)).toEqual([
    'with 2 new disks of 100 GiB on gluster1 and gluster2, it can be expanded',
    'this costs 20.00 EUR a month, and all disks created by Mortar 20.00 EUR',
    'no disk is enlarged: gluster1:/bricks/b1/vol1-1 is not on a disk of the provider',
  ]);
});

test('a provider whose last disk has too large sectors is not asked again', () => {
  const disks = { b1: { freePercent: 12.35 }, 'mortar-1': { sectorBytes: 4096 } };
  const providedDisks = new Map([providedDisk('gluster1', 1), providedDisk('gluster2', 1)]);
  const servers = { ...full.servers, gluster1: disks, gluster2: disks };
  const { decision, plan } = decide({ ...full, servers }, autoPolicy, withSupply({}, { providedDisks }));
  expect(plan).toBeNull();
  expect(JSON.stringify(decision)).toMatch(/new disks of 100 GiB would not help.*sectors of 4096 bytes/);
});

test('the mode of the policy applies as for bricks', () => {
  const { decision, plan, isAuto } = decide(full, { mode: 'plan' }, withSupply());
  expect({ kind: decision.kind, isAuto }).toEqual({ kind: 'proposed', isAuto: false });
  expect(plan?.goal.kind).toBe('add-disks');
  expect(decide(full, { mode: 'off' }, withSupply())).toMatchObject({
    decision: { kind: 'off' },
    plan: null,
  });
});

test('a free slot is used, and only the other server gets a disk', () => {
  const oneFree = { ...full, servers: { ...full.servers, gluster1: { b1: { freePercent: 12.35 }, b2: {} } } };
  const { plan } = decide(oneFree, autoPolicy, withSupply());
  expect(plan?.steps.map(({ server }) => server)).toEqual(['gluster2']);
});

test.each<[string, string, ReturnType<typeof withSupply>]>([
  [
    'the first answer of the provider',
    'the disk provider has not answered yet',
    withSupply({ listed: null }),
  ],
  [
    'a disk that has not appeared',
    'the new disk mortar-gluster1-known-1 has not appeared on gluster1 yet',
    withSupply({}, { providedDisks: new Map([providedDisk('gluster1', 1)]) }),
  ],
])('the decision waits for %s', (_, why, spec) => {
  const { decision, plan } = decide(full, autoPolicy, spec);
  expect(plan).toBeNull();
  expect(decision).toMatchObject({ kind: 'waiting', sentence: `${crossing}, and no slot is free: ${why}` });
});

describe('no disk is created', () => {
  const many = new Map([1, 2, 3, 4].map((n) => providedDisk('gluster1', n, { state: 'requested' })));
  test.each<[string, string, ReturnType<typeof withSupply>]>([
    [
      'while the provider fails',
      'the disk provider failed: no license',
      withSupply({ problem: 'no license' }),
    ],
    [
      'above the cost limit',
      'all disks created by Mortar would cost 20.00 EUR a month, and the limit disks.monthly_cost is 15.00 EUR',
      withSupply({ monthlyCost: 15 }),
    ],
    [
      'if the cost is limited and unknown',
      'disks.monthly_cost is set, but the disk provider reports no price',
      withSupply({ monthlyCost: 15, listed: { disks: [], price: null } }),
    ],
    ['if it would be too small', 'new disks of 10 GiB would not help: ', withSupply({ sizeBytes: 10 * GiB })],
  ])('%s', (_, why, spec) => {
    const { decision, plan } = decide(full, autoPolicy, spec);
    expect(plan).toBeNull();
    expect(decision.kind).toBe('no-room');
    expect(decision.sentence).toContain(`; no disk is created: ${why}`);
  });

  test('beyond the number for each server; requested ones are finished first', () => {
    const { plan } = decide(full, autoPolicy, withSupply({}, { providedDisks: many }));
    const [first] = plan?.steps ?? [];
    expect(first).toMatchObject({ name: 'mortar-gluster1-known-1', mountPoint: '/bricks/mortar-1' });
    const used = new Map(
      [...many.values()].map((disk) => [disk.name, { ...disk, state: 'leaving' as const }]),
    );
    const { decision } = decide(full, autoPolicy, withSupply({}, { providedDisks: used }));
    expect(decision.kind).toBe('no-room');
  });
});

describe('after an attempt', () => {
  const state = (change: Partial<PlanRecord> = {}): State => {
    const first = buildState(full, { policies: { vol1: { mode: 'plan' } }, ...withSupply() });
    const [record] = reconcile(first, morning).plans;
    if (record === undefined) throw new Error('nothing is proposed');
    return { ...first, plans: new Map([[record.plan.id, { ...record, ...change }]]) };
  };

  test('the open proposal is kept, and can be approved', () => {
    const proposed = state();
    expect(reconcile(proposed, morning + 1000).plans).toEqual([]);
    const [{ plan }] = [...proposed.plans.values()] as [PlanRecord];
    const change = approvePlan(proposed, { id: plan.id, hash: plan.hash, who: 'ann' }, morning + 1000);
    expect(change).toMatchObject({ ok: true, record: { status: 'running' } });
  });

  test('a failure is not repeated for an hour', () => {
    const failed = state({ status: 'failed', endedAt: morning, message: 'out of space' });
    const { decision, plan, wakeAt } = decideIn(failed);
    expect(plan).toBeNull();
    expect(decision.sentence).toContain('failed: out of space; next attempt at 2026-11-21 11:00:00Z');
    expect(wakeAt).toBe(morning + 3_600_000);
  });

  test('a proposal that an operator cancelled is not repeated, unless it is requested', () => {
    const cancelled = state({ status: 'cancelled', cancelledBy: 'ann', endedAt: morning });
    const { decision, plan } = decideIn(cancelled);
    expect(plan).toBeNull();
    expect(decision.sentence).toContain('was cancelled by ann and is not proposed again');
    const preview = previewGrowthAt(cancelled, 'vol1' as VolumeName, morning);
    expect(preview).toMatchObject({ decision: { kind: 'proposed' }, plan: { goal: { kind: 'add-disks' } } });
  });
});

test('a free slot replaces the proposal for disks', () => {
  const before = buildState(full, { policies: { vol1: { mode: 'plan' } }, ...withSupply() });
  const { plan } = decideIn(before);
  if (plan === null) throw new Error('nothing is proposed');
  const rest = { diskSupply, plans: new Map([[plan.id, proposePlan(plan)]]) };
  const after = buildState(cluster(12.35), { policies: { vol1: { mode: 'plan' } }, rest });
  const { plans } = reconcile(after, morning);
  expect(plans.map(({ plan: { goal }, status }) => `${goal.kind} ${status}`).sort()).toEqual([
    'add-disks cancelled',
    'grow proposed',
  ]);
});
