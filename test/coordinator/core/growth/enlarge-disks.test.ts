// A volume on disks of the provider, without a free slot: its disks are enlarged if that is sufficient, allowed, and takes no more than new ones.
import { describe, expect, test } from 'vitest';
import type { DiskSupply } from '../../../../coordinator/core/cluster/disks/disk-supply.ts';
import type { State } from '../../../../coordinator/core/cluster/state.ts';
import {
  approvePlan,
  checkPlan,
  endObsoleteProposals,
} from '../../../../coordinator/core/decisions/approve-plan.ts';
import { hashPlan } from '../../../../coordinator/core/plans/hash-plan.ts';
import { proposePlan } from '../../../../coordinator/core/plans/propose-plan.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { present } from '../../../../shared/lib/assert.ts';
import { dayMs, hourMs } from '../../../../shared/lib/time.ts';
import type { AbsolutePath, VolumeName } from '../../../../shared/model/names.ts';
import { describeGoal } from '../../../../shared/model/plan/goal.ts';
import type { ProvidedDisk } from '../../../../shared/model/plan/provided-disk.ts';
import { describeStep } from '../../../../shared/model/plan/step.ts';
import { defaultPolicy, type Policy } from '../../../../shared/model/policy/policy.ts';
import { autoPolicy, buildState, GiB, morning } from '../../../support/clusters/cluster-builder.ts';
import type { DiskSpec } from '../../../support/clusters/disk-spec.ts';
import { diskSupply, providedDisk } from '../../../support/clusters/disk-supply.ts';
import { crossing, decideIn } from '../../../support/plans/decided-growth.ts';
import { previewGrowthAt } from '../../../support/plans/preview-growth-at.ts';

interface Case {
  /** What the servers report about the disks; `second` is for gluster2 alone. */
  disk?: DiskSpec;
  second?: DiskSpec;
  /** What the provider has confirmed. */
  provided?: Partial<ProvidedDisk>;
  supply?: Partial<DiskSupply>;
  policy?: Partial<Policy>;
  plans?: State['plans'];
}

/** A replica 2 volume with 12.35% free on two provided disks of 100 GiB, which may get 400 GiB. */
function stateOf({
  disk,
  second,
  provided,
  supply,
  policy = autoPolicy,
  plans = new Map(),
}: Case = {}): State {
  const own = { freePercent: 12.35, deviceGiB: 100, ...disk };
  const providedDisks = new Map(['gluster1', 'gluster2'].map((server) => providedDisk(server, 1, provided)));
  const disks = [...providedDisks.values()].map((each) => ({ ...each, isReady: true }));
  const listed = { disks, price: diskSupply.listed?.price ?? null };
  const bricks = ['gluster1:mortar-1/vol1-1', 'gluster2:mortar-1/vol1-1'];
  return buildState(
    {
      servers: { gluster1: { 'mortar-1': own }, gluster2: { 'mortar-1': { ...own, ...second } } },
      volumes: { vol1: { kind: 'replicate', members: 2, bricks } },
    },
    {
      policies: { vol1: policy },
      rest: {
        diskSupply: { ...diskSupply, maxSizeBytes: 400 * GiB, listed, ...supply },
        providedDisks,
        plans,
      },
    },
  );
}

const planOf = (state: State) => present(decideIn(state).plan, 'a plan');

test('the disks get the smallest size that reaches the target, which costs less than new disks', () => {
  const { decision, plan, isAuto } = decideIn(stateOf());
  expect(decision.sentence).toBe(`${crossing}, and no slot is free: ${plan?.id} enlarges its disks`);
  expect(isAuto).toBe(true);
  expect(plan && describeGoal(plan.goal)).toBe('enlarge the disks of vol1');
  expect(plan?.steps.map(describeStep)).toEqual([
    'provide gluster1 with the disk mortar-gluster1-known-1 of 150 GiB',
    'provide gluster2 with the disk mortar-gluster2-known-1 of 150 GiB',
  ]);
  expect(plan?.steps).toMatchObject([{ mustExist: true }, { mustExist: true }]);
  expect(plan?.reasons.slice(2)).toEqual([
    'with 2 disks enlarged to 150 GiB, it can be expanded to 150 GiB without moving files',
    'this costs 30.00 EUR a month, and all disks created by Mortar 30.00 EUR',
    'enlarging takes 100 GiB from the provider, and new disks take 200 GiB',
  ]);
});

test('the preview shows the same plan, which stays valid for the approval while the volume fills', () => {
  const policy = { mode: 'plan' } as const;
  const { decision, plan } = present(
    previewGrowthAt(stateOf({ policy }), 'vol1' as VolumeName, morning),
    'vol1',
  );
  expect(decision.sentence).toContain('no slot is free: its disks can be enlarged');
  const { id, hash } = present(plan, 'a plan');
  const plans = new Map([[id, proposePlan(present(plan, 'a plan'))]]);
  const later = stateOf({ policy, plans, disk: { freePercent: 11.5 } });
  expect(approvePlan(later, { id, hash, who: 'ann' }, morning)).toMatchObject({ ok: true });
});

test('a proposal ends when the volume no longer needs it, unless an operator has requested it', () => {
  const policy = { mode: 'plan' } as const;
  const record = proposePlan(planOf(stateOf({ policy })));
  const endedAt = (freePercent: number, askedBy: string | null = null) => {
    const plans = new Map([[record.plan.id, { ...record, askedBy }]]);
    const state = stateOf({ policy, plans, disk: { freePercent } });
    return endObsoleteProposals(state, viewCluster(state, morning), morning).map(({ message }) => message);
  };
  expect(endedAt(63)).toEqual([expect.stringContaining('vol1 has 63.0% free by now')]);
  expect([endedAt(11), endedAt(21), endedAt(63, 'ann')]).toEqual([[], [], []]);
});

test('disks are enlarged if no new one is allowed', () => {
  const { reasons, goal } = planOf(stateOf({ supply: { disksPerServer: 1 } }));
  expect(goal).toMatchObject({ isEnlarging: true });
  expect(reasons.at(-1)).toMatch(/^no disk is created: .* the limit disks\.per_server$/);
});

test('disks that lack inodes are enlarged until they have enough', () => {
  const { steps } = planOf(stateOf({ disk: { freePercent: 80, freeInodesPercent: 1 } }));
  expect(steps).toMatchObject([{ sizeBytes: 125 * GiB }, { sizeBytes: 125 * GiB }]);
});

test.each<[string, Case, string]>([
  [
    'no maximum size is set, although new disks are larger than the old ones',
    { supply: { sizeBytes: 200 * GiB, maxSizeBytes: null } },
    'no disk is enlarged: disks.max_size is not set',
  ],
  [
    'the old ones have the maximum size',
    { supply: { maxSizeBytes: 100 * GiB } },
    'no disk is enlarged: the limit disks.max_size is 100 GiB',
  ],
  [
    'the maximum size is too small',
    { supply: { maxSizeBytes: 130 * GiB } },
    'no disk is enlarged: disks of 130 GiB would not be sufficient',
  ],
  [
    'they are cheaper',
    {
      supply: { sizeBytes: 90 * GiB },
      disk: { freePercent: 0 },
      policy: { ...autoPolicy, target: { freePercent: 44 } },
    },
    'enlarging takes 200 GiB from the provider, and new disks take 180 GiB',
  ],
  [
    'the old ones are of another provider',
    { provided: { volumeGroup: 'old' } },
    'no disk is enlarged: gluster1:/bricks/mortar-1/vol1-1 is not on a disk of the provider',
  ],
  [
    'a server has not noticed the last enlargement for a long time',
    { provided: { sizeBytes: 150 * GiB, changedAt: morning - hourMs } },
    'no disk is enlarged: the disk mortar-gluster1-known-1 has 150 GiB, but gluster1 still reports 100 GiB',
  ],
])('new disks are created if %s', (_, spec, why) => {
  const { goal, reasons } = planOf(stateOf(spec));
  expect(describeGoal(goal)).toBe('create disks for vol1');
  expect(reasons.at(-1)).toBe(why);
});

test.each<[string, Case, string]>([
  [
    'the cost',
    { supply: { monthlyCost: 25 } },
    'would cost 30.00 EUR a month, and the limit disks.monthly_cost is 25.00 EUR',
  ],
  [
    'the size of the volume',
    { policy: { ...autoPolicy, limits: { ...defaultPolicy.limits, maxSizeBytes: 140 * GiB } } },
    'vol1 would have 150 GiB, and limits.maxSizeBytes is 140 GiB',
  ],
])('no disk is enlarged beyond the limit of %s', (_, spec, why) => {
  const { decision, plan } = decideIn(stateOf(spec));
  expect(plan).toBeNull();
  expect(decision.kind).toBe('no-room');
  expect(decision.sentence.split('no disk is enlarged: ')[1]).toContain(why);
});

test('a disk costs as much as the provider lists, if its enlargement was not confirmed', () => {
  const disks = ['gluster1', 'gluster2'].map((server) => ({
    ...providedDisk(server, 1, { sizeBytes: 150 * GiB })[1],
    isReady: true,
  }));
  const listed = { disks, price: diskSupply.listed?.price ?? null };
  const { decision, plan } = decideIn(stateOf({ supply: { listed, maxSizeBytes: null, monthlyCost: 45 } }));
  expect(plan).toBeNull();
  expect(decision.sentence).toContain('would cost 50.00 EUR a month');
});

describe('after an enlargement', () => {
  const provided = { sizeBytes: 150 * GiB };

  test('nothing is ordered until all servers report it', () => {
    const { decision, plan } = decideIn(
      stateOf({ provided, disk: { deviceGiB: 150 }, second: { deviceGiB: 100 } }),
    );
    expect([decision.kind, plan]).toEqual(['waiting', null]);
    expect(decision.sentence).toContain('has 150 GiB, but gluster2 still reports 100 GiB');
  });

  test('the filesystems are expanded', () => {
    const { steps } = planOf(stateOf({ provided, disk: { deviceGiB: 150 } }));
    expect(steps.map(({ kind }) => kind)).toEqual(['grow-filesystem', 'grow-filesystem']);
  });

  test('no disk is enlarged again while its filesystem could not be expanded', () => {
    const spec = { provided, disk: { deviceGiB: 150 } };
    const record = proposePlan(planOf(stateOf(spec)));
    const steps = record.steps.map((step) => ({ ...step, attempts: 1 }));
    const plans = new Map([
      [record.plan.id, { ...record, steps, status: 'failed' as const, endedAt: morning }],
    ]);
    expect(planOf(stateOf({ ...spec, plans })).reasons.at(-1)).toBe(
      'no disk is enlarged: the filesystem on mortar-gluster1-known-1 does not fill the disk yet',
    );
  });

  test('no disk is planned until the servers report the expanded filesystems', () => {
    const spec = { provided, disk: { deviceGiB: 150 } };
    const record = proposePlan(planOf(stateOf(spec)));
    const steps = record.steps.map((step) => ({ ...step, status: 'done' as const, attempts: 1 }));
    const done = { ...record, steps, status: 'done' as const, endedAt: morning };
    const state = stateOf({ ...spec, plans: new Map([[record.plan.id, done]]) });
    expect(decideIn(state)).toMatchObject({ decision: { kind: 'waiting' }, plan: null });
    expect(previewGrowthAt(state, 'vol1' as VolumeName, morning)?.plan).toBeNull();
  });

  test('that failed, new disks are created at once, and enlarging is tried again a day later', () => {
    const record = proposePlan(planOf(stateOf()));
    const failed = (endedAt: number): State['plans'] =>
      new Map([[record.plan.id, { ...record, status: 'failed', message: 'not supported', endedAt }]]);
    const { goal, reasons } = planOf(stateOf({ plans: failed(morning) }));
    expect(describeGoal(goal)).toBe('create disks for vol1');
    expect(reasons.at(-1)).toBe(`no disk is enlarged: ${record.plan.id} failed: not supported`);
    expect(planOf(stateOf({ plans: failed(morning - dayMs) })).goal).toMatchObject({ isEnlarging: true });
  });
});

test('the check refuses to enlarge a disk without a brick of the volume', () => {
  const state = stateOf();
  const plan = planOf(state);
  const check = (steps: typeof plan.steps) =>
    checkPlan(
      { ...plan, steps, hash: hashPlan({ ...plan, steps }) },
      viewCluster(state, morning),
      () => defaultPolicy,
    );
  expect(check(plan.steps)).toEqual([]);
  const elsewhere = plan.steps
    .slice(1)
    .map((step) => ({ ...step, mountPoint: '/bricks/other' as AbsolutePath }));
  expect(check(elsewhere)).toMatchObject([
    { sentence: 'no brick of vol1 is on the disk mortar-gluster2-known-1' },
  ]);
});
