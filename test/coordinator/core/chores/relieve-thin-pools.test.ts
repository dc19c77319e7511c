// The remedies for a volume in a thin pool, in their order: trim, extend the pool, enlarge the thin volume, add bricks.
import { describe, expect, test } from 'vitest';
import type { Reconciliation, State } from '../../../../coordinator/core/cluster/state.ts';
import { previewRequest } from '../../../../coordinator/core/goals/goal-rules.ts';
import type { Preview } from '../../../../coordinator/core/plans/goal-rule.ts';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import type { AbsolutePath, VolumeName } from '../../../../shared/model/names.ts';
import type { PlanRequest } from '../../../../shared/model/plan/goal.ts';
import type { OutcomeKind } from '../../../../shared/model/plan/order.ts';
import { defaultClusterIntent } from '../../../../shared/model/policy/cluster-intent.ts';
import {
  autoPolicy,
  buildState,
  type ClusterSpec,
  GiB,
  morning,
  type PolicyChange,
  type StateSpec,
} from '../../../support/clusters/cluster-builder.ts';
import { diskSupply } from '../../../support/clusters/disk-supply.ts';
import { type PoolSpec, unreadablePool, withThinPools } from '../../../support/clusters/thin-pools.ts';
import { cluster } from '../../../support/plans/decided-growth.ts';
import { approveRepair, previewRepair, withFindings } from '../../../support/plans/repairs.ts';

const MiB = 1024 ** 2;
const allowed = { ...autoPolicy, thinPools: { allow: ['vg/pool'], maxSizeBytes: null } };

interface Case extends StateSpec {
  readonly of?: ClusterSpec;
  readonly policy?: PolicyChange;
}

function stateWith(
  pools: PoolSpec | PoolSpec[],
  { of = cluster(60), policy = allowed, ...spec }: Case = {},
): State {
  return withThinPools(buildState(of, { ...spec, policies: { vol1: policy } }), ...[pools].flat());
}

function activate(pools: PoolSpec | PoolSpec[], given: Case = {}) {
  const result = reconcile(stateWith(pools, given), given.now ?? morning);
  const sent = result.ordersToSend.flatMap(({ step }) => (step.server === 'gluster1' ? step : []));
  return {
    ...result,
    sent,
    extension: sent.find((step) => step.kind === 'extend-thin-pool'),
    plan: result.plans[0]?.plan,
  };
}

/** `ms` after the chores of an activation have ended. */
function endedAs({ chores, crossedSince }: Reconciliation, kind: OutcomeKind, ms: number): Case {
  const ended = [...(chores ?? [])].map(([subject, chore]) => {
    const outcome = {
      ...chore.order,
      orderId: chore.order.id,
      kind,
      message: 'no extents',
      beganAt: morning,
      endedAt: morning,
    };
    return [subject, { ...chore, outcome }] as const;
  });
  return { now: morning + ms, rest: { chores: new Map(ended), crossedSince } };
}

describe('a pool', () => {
  test('is trimmed first, and extended only if that was not enough', () => {
    const first = activate({ freeGiB: 9 });
    expect(first.sent).toMatchObject([{ kind: 'trim-thin-pool', mountPoints: ['/bricks/b1'] }]);
    expect(first.decisions[0]?.sentence).toContain('first trimming');
    expect(activate({ freeGiB: 20 }, endedAs(first, 'done', 5_000)).sent).toEqual([]);
    const second = activate({ freeGiB: 9 }, endedAs(first, 'done', 5_000));
    expect(second.sent).toMatchObject([{ dataBytes: 75 * GiB, metadataBytes: 100 * MiB }]);
    expect(second.decisions[0]?.sentence).toContain('first extending the thin pool vg/pool on gluster1');
  });

  test('does not wait for a trim if it is nearly full, or if the trim takes long', () => {
    const rest = { chores: activate({ freeGiB: 9 }).chores ?? new Map() };
    expect(activate({ freeGiB: 9 }, { rest, now: morning + 1_000 }).extension).toBeUndefined();
    expect(activate({ freeGiB: 4 }, { rest, now: morning + 1_000 }).extension).toBeDefined();
    expect(activate({ freeGiB: 9 }, { rest, now: morning + 30_000 }).extension).toBeDefined();
  });

  test.each<[string, PoolSpec, Case, number, number]>([
    ['when it is out of space', { freeGiB: 0, mode: 'out-of-space' }, {}, 87.5 * GiB, 100],
    ['in its metadata alone', { freeGiB: 25, metadataFreeMiB: 20 }, {}, 50 * GiB, 200],
    ['as far as its group allows', { freeGiB: 1, groupFreeGiB: 2 }, {}, 52 * GiB - 200 * MiB, 100],
    ['although its group is unknown', { freeGiB: 1, group: null }, {}, 87.5 * GiB, 100],
    ['while another server is offline', { freeGiB: 1 }, { silentMs: { gluster2: 600_000 } }, 87.5 * GiB, 100],
    [
      'while its glusterd is down',
      { freeGiB: 1 },
      { of: { ...cluster(60), withoutGlusterd: ['gluster1'] } },
      87.5 * GiB,
      100,
    ],
    [
      'up to its limit',
      { freeGiB: 1 },
      { policy: { ...allowed, thinPools: { allow: ['vg/pool'], maxSizeBytes: 60 * GiB } } },
      60 * GiB,
      100,
    ],
  ])('is extended %s', (_, pool, given, dataBytes, metadataMiB) => {
    expect(activate(pool, given).extension).toMatchObject({ dataBytes, metadataBytes: metadataMiB * MiB });
  });

  test.each<[string, PoolSpec, Case, string]>([
    ['without permission', { freeGiB: 1 }, { policy: autoPolicy }, 'mortar repair thin-pool-full'],
    [
      'in mode plan',
      { freeGiB: 1 },
      { policy: { ...allowed, mode: 'plan' } },
      'mortar repair thin-pool-full',
    ],
    [
      'in a freeze',
      { freeGiB: 1 },
      { rest: { intent: { ...defaultClusterIntent, isFrozen: true } } },
      'frozen',
    ],
    ['without room in its group', { freeGiB: 1, groupFreeGiB: 0 }, {}, 'vgextend'],
    ['if it is damaged', { freeGiB: 1, mode: 'damaged' }, {}, 'lvmthin'],
    ['if it is unreadable', unreadablePool, {}, 'lvs vg/pool'],
  ])('is not extended %s', (_, pool, given, advice) => {
    const { extension, findings } = activate(pool, given);
    expect(extension).toBeUndefined();
    const finding = findings.find(({ subject }) => subject === 'gluster1:vg/pool');
    expect(`${finding?.sentence} ${finding?.remedy}`).toContain(advice);
  });

  test('is extended again at once if it fills again, and after a rest if that failed', () => {
    const first = activate({ freeGiB: 1 });
    expect(activate({ sizeGiB: 87.5, freeGiB: 1 }, endedAs(first, 'done', 100)).extension).toBeDefined();
    const failed = activate({ freeGiB: 1 }, endedAs(first, 'failed', 100));
    expect(failed.extension).toBeUndefined();
    expect(failed.findings[0]?.sentence).toContain('its extension failed: no extents');
    expect(activate({ freeGiB: 1 }, endedAs(first, 'failed', 5_000)).extension).toEqual(first.extension);
  });

  test.each(['gluster', 'bricks'])(
    'is found and extended while the section %s hangs on all servers',
    (name) => {
      const failed = { kind: 'failed', failedAt: morning, code: 'timed-out', message: '', lastSeenAt: null };
      const { extension, findings } = activate(
        { freeGiB: 1 },
        { change: (report) => ({ ...report, sections: { ...report.sections, [name]: failed } }) },
      );
      expect(extension).toBeDefined();
      expect(findings.map(({ code }) => code)).toContain('thin-pool-full');
    },
  );

  test('is found and extended, but not trimmed, while its filesystem hangs', () => {
    const devices = [{ number: '253:9', name: 'vg-b1', isVolume: true }];
    const mountPoint = '/bricks/b1' as AbsolutePath;
    const value = [{ mountPoint, device: '/dev/mapper/vg-b1', type: 'xfs', error: 'no response' }];
    const filesystems = { kind: 'seen', seenAt: morning, value } as const;
    const { sent, findings } = activate(
      { freeGiB: 1, devices },
      { change: (report) => ({ ...report, sections: { ...report.sections, filesystems } }) },
    );
    expect(sent).toMatchObject([{ kind: 'extend-thin-pool' }]);
    expect(findings.map(({ code }) => code)).toContain('thin-pool-full');
  });

  test('keeps no room in its group for metadata that cannot grow', () => {
    const fill = {
      data: { sizeBytes: 50 * GiB, freeBytes: GiB },
      metadata: { sizeBytes: 16_192 * MiB, freeBytes: 15 * GiB },
    };
    expect(activate({ freeGiB: 1, fill, groupFreeGiB: 30 }).extension?.dataBytes).toBe(80 * GiB);
  });

  test('follows a higher threshold of its volume', () => {
    const policy = { ...allowed, level: { freeBytes: 30 * GiB } };
    const first = activate(
      { freeGiB: 25 },
      { policy, rest: { crossedSince: new Map([['vol1' as VolumeName, morning]]) } },
    );
    expect(activate({ freeGiB: 25 }, { policy, ...endedAs(first, 'done', 5_000) }).extension?.dataBytes).toBe(
      62.5 * GiB,
    );
  });

  test('is repaired while the order of another plan is out', () => {
    const state = stateWith({ freeGiB: 1 }, { policy: { mode: 'off' } });
    const repair = (before: State, server: string): State => {
      const record = approveRepair(before, previewRepair(before, 'thin-pool-full', `${server}:vg/pool`));
      return withFindings({ ...before, plans: new Map(before.plans).set(record.plan.id, record) });
    };
    const growing = reconcile(buildState(cluster(10), { policies: { vol1: autoPolicy } }), morning);
    expect(growing.orders).not.toEqual([]);
    const plans = new Map(growing.plans.map((record) => [record.plan.id, record]));
    const busy = { ...state, plans, orders: new Map(growing.orders.map((order) => [order.id, order])) };
    const { orders } = reconcile(repair(repair(busy, 'gluster1'), 'gluster2'), morning);
    expect(orders.map(({ step }) => step.kind)).toEqual(['extend-thin-pool', 'extend-thin-pool']);
  });
});

describe('a volume in a pool', () => {
  const roomy = { sizeGiB: 1000, freeGiB: 800 };
  const full = { freeGiB: 0, groupFreeGiB: 0, mode: 'out-of-space' } as const;
  const nearlyFilled = cluster(15, { b1: { freePercent: 15, deviceGiB: 100 }, b2: {} });

  test('gets a larger thin volume before new bricks, if its pool is allowed', () => {
    expect(activate(roomy, { of: nearlyFilled }).sent).toMatchObject([
      { kind: 'grow-filesystem', thinPool: 'vg/pool', deviceBytes: 150 * GiB },
    ]);
    expect(activate(roomy, { of: nearlyFilled, policy: autoPolicy }).sent[0]?.kind).toBe(
      'make-brick-directory',
    );
  });

  test('gets bricks in another pool if its own cannot be extended, and none on a thick slot', () => {
    const pools = [
      { ...full, disks: ['b1', 'b2'] },
      { ...roomy, name: 'vg/other', disks: ['b4'] },
    ];
    const { plan } = activate(pools, { of: cluster(60, { b2: {}, b3: {}, b4: {} }) });
    expect(plan?.candidates.slice(1, 4).map(({ reason }) => reason)).toEqual([
      'it has only 0.0% free, below the threshold of 20% (it is in the thin pool vg/pool)',
      'it is not in a thin pool, unlike the bricks of vol1, which could then have no snapshots',
      'gets a brick of subvolume 2',
    ]);
  });

  test.each([
    [['b1', 'b3'], '/bricks/b3', false],
    [['b1'], '/bricks/b2', true],
  ])('with the thin disks %j has a brick replaced onto %s', (disks, slot, isRisky) => {
    const of = cluster(60, { b2: {}, b3: { freePercent: 70 } });
    const request = {
      kind: 'replace-brick',
      volume: 'vol1',
      brick: { host: 'gluster1', path: '/bricks/b1/vol1-1' },
      onto: null,
    };
    of.servers.gluster1 = { ...of.servers.gluster1, b1: { freePercent: 60, isDown: true, isReadOnly: true } };
    const { plan } = previewRequest(
      stateWith({ ...roomy, disks }, { of }),
      request as PlanRequest,
      morning,
    ) as Preview;
    expect(plan?.candidates.find(({ verdict }) => verdict === 'chosen')?.slot).toBe(slot);
    expect(plan?.risks?.some(({ code }) => code === 'snapshots-ended')).toBe(isRisky);
  });

  test('gains from slots in its own pool only what that has left', () => {
    const policy = { ...autoPolicy, target: { freePercent: 80 } };
    const { plan } = activate({ sizeGiB: 200, freeGiB: 90 }, { of: cluster(15, { b2: {}, b3: {} }), policy });
    expect(plan?.after).toMatchObject({ subvolumes: 2, freeBytes: 90 * GiB });
  });

  test.each([
    [{ thinPool: 'vg/pool' }, 'creates disks for it'],
    [{ thinPool: 'vg/typo' }, 'the thin pool vg/typo is not reported by gluster1 and gluster2'],
    [{}, 'would not help'],
  ])('with the LVM provider and %j', (setting, words) => {
    const rest = { diskSupply: { ...diskSupply, volumeGroup: 'vg', ...setting } };
    const { decisions, sent } = activate(roomy, { of: cluster(15, {}), policy: autoPolicy, rest });
    expect(decisions[0]?.sentence).toContain(words);
    expect(sent).toMatchObject(words.startsWith('creates') ? [{ kind: 'provide-disk', ...setting }] : []);
  });
});
