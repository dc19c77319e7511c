// With the default policy, files stay where they are: the volume is expanded as a whole, and an old subvolume matters only if its files grow.
import { describe, expect, test } from 'vitest';
import type { State } from '../../../../coordinator/core/cluster/state.ts';
import { subvolumeKeyAt } from '../../../../coordinator/core/cluster/subvolume-key.ts';
import { approvePlan } from '../../../../coordinator/core/decisions/approve-plan.ts';
import type { History } from '../../../../coordinator/core/forecast/fold-history.ts';
import { previewGrowth } from '../../../../coordinator/core/growth/preview-growth.ts';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { hourMs } from '../../../../shared/lib/time.ts';
import type { VolumeName } from '../../../../shared/model/names.ts';
import type { PlanRecord } from '../../../../shared/model/plan/plan.ts';
import { defaultPolicy, type Policy } from '../../../../shared/model/policy/policy.ts';
import {
  alikeServers,
  autoPolicy,
  buildState,
  type ClusterSpec,
  GiB,
  morning,
} from '../../../support/clusters/cluster-builder.ts';
import { diskSupply, providedDisk } from '../../../support/clusters/disk-supply.ts';
import { historyOf } from '../../../support/clusters/history-of.ts';
import { noSpare, uneven } from '../../../support/plans/decided-growth.ts';

const auto: Policy = { ...autoPolicy, balance: defaultPolicy.balance };

/** The GiB that a subvolume of 100 GiB has gained in the last `days`. */
type Gain = (days: number) => number;
const still: Gain = () => 0;
const daily =
  (gibibytes: number): Gain =>
  (days) =>
    gibibytes * days;

/** `cluster` with eight days of history. */
function stateOf(cluster: ClusterSpec, gains: readonly Gain[], change: Partial<Policy> = {}): State {
  const state = buildState(cluster, { policies: { vol1: { ...auto, ...change } } });
  const { volume, subvolumes } = viewCluster(state, morning).volumes[0]!;
  const histories = subvolumes.map(({ index, sizeBytes, freeBytes }) => {
    const samples = Array.from({ length: 8 * 24 }, (_, ago) => ({
      at: morning - (ago + 0.5) * hourMs,
      usedBytes: sizeBytes! - freeBytes! - (gains[index] ?? still)((ago + 0.5) / 24) * GiB,
      sizeBytes: sizeBytes!,
    }));
    return [subvolumeKeyAt(volume, index), historyOf(samples.reverse())] as const;
  });
  return { ...state, histories: new Map(histories) };
}

function conclude(state: State, records: readonly PlanRecord[] = []) {
  const result = reconcile(withPlans(state, records), morning);
  return {
    ...result,
    planned: result.plans.map(
      ({ plan, status }) =>
        `${plan.steps.findLast(({ kind }) => kind !== 'prove-expansion')?.kind} ${status}`,
    ),
    space: result.findings.filter(({ code }) => /^(volume-(full|low)|subvolume-filled|no-room)/.test(code)),
  };
}

function withPlans(state: State, records: readonly PlanRecord[]): State {
  return { ...state, plans: new Map(records.map((record) => [record.plan.id, record])) };
}

function withSamples(
  state: State,
  index: number,
  change: (hours: History['hours']) => History['hours'],
): State {
  const [key, history] = [...state.histories][index]!;
  return {
    ...state,
    histories: new Map(state.histories).set(key, { ...history, hours: change(history.hours) }),
  };
}

function withOptions(cluster: ClusterSpec, options: Record<string, string>): ClusterSpec {
  return { ...cluster, volumes: { vol1: { ...cluster.volumes.vol1!, options } } };
}

test.each<[string, State]>([
  ['no longer grows', stateOf(uneven(9, 60), [still, daily(2)])],
  ['rests below the emergency threshold', stateOf(uneven(3, 60), [still, daily(2)])],
  ['still gets its share of new files', stateOf(uneven(12, 60), [daily(4), daily(4)])],
  ['got new files until yesterday', stateOf(uneven(10, 60), [(days) => 4 * Math.max(0, days - 1), daily(4)])],
  [
    'took all new files until a late expansion',
    withSamples(stateOf(uneven(3, 90), [(days) => 4 * Math.max(0, days - 0.5)]), 1, (hours) =>
      hours.slice(-11),
    ),
  ],
  [
    'gets new files again on larger disks',
    withSamples(stateOf(uneven(15, 60), [daily(4), daily(4)]), 0, (hours) =>
      hours.map((hour, at) => (at < 48 ? { ...hour, sizeBytes: 62 * GiB } : hour)),
    ),
  ],
  ['grows slowly', stateOf(uneven(6, 60), [daily(0.1)])],
  ['is only monitored', stateOf(uneven(9, 60), [still], { mode: 'off' })],
])('an old subvolume that %s is a notice, and starts no hold time', (_, state) => {
  const { planned, space, crossedSince, emergencySince } = conclude(state);
  expect(space).toMatchObject([{ code: 'subvolume-filled', severity: 'info' }]);
  expect([planned, crossedSince.size, emergencySince.size]).toEqual([[], 0, 0]);
});

test.each<[string, State, RegExp]>([
  ['grows below the limit of GlusterFS', stateOf(uneven(6.5, 60), [daily(1)]), /will fail in about 6d/],
  ['grows faster than the others', stateOf(uneven(15, 60), [daily(5), daily(1)]), /will fail in about 3d/],
  [
    'has begun to grow fast',
    stateOf(uneven(6, 60), [(days) => Math.min(3, 24 * days)]),
    /will fail in about [56]h/,
  ],
  [
    'is never spared new files',
    stateOf(withOptions(uneven(14, 60), { 'cluster.min-free-disk': '1%' }), [daily(4), daily(4)]),
    /will fail in about 3d/,
  ],
  ['is too full to grow', stateOf(uneven(0.5, 60), [still]), /0\.5% free/],
])('an old subvolume that %s gets a proposal to rebalance', (_, state, words) => {
  const { planned, space, orders } = conclude(state);
  expect([planned, orders]).toEqual([['rebalance proposed'], []]);
  expect(space).toMatchObject([
    { sentence: expect.stringMatching(words), remedy: expect.stringContaining('Run: mortar plan show') },
  ]);
});

test.each<[string, State, number]>([
  ['below its threshold', stateOf(uneven(9, 25), [still, daily(2)]), 0],
  ['with a resting subvolume below the emergency threshold', stateOf(uneven(3, 30), [still, daily(2)]), 0],
  ['in an emergency', stateOf(uneven(3, 4), []), 1],
])('a volume %s is expanded without a move', (_, state, emergencies) => {
  const { planned, emergencySince } = conclude(state);
  expect([planned, emergencySince.size]).toEqual([['fix-layout running'], emergencies]);
});

describe('a proposal to rebalance', () => {
  const proposals = () => conclude(stateOf(uneven(6, 60), [daily(1)])).plans;

  test.each([null, 'ann'])('does not delay an expansion (requested by %s)', (askedBy) => {
    const records = proposals().map((record) => ({ ...record, askedBy }));
    const { planned, orders } = conclude(stateOf(uneven(6, 30), [daily(1)]), records);
    expect(planned).toContain('fix-layout running');
    expect(orders).not.toEqual([]);
  });

  test('stays while the growth varies or pauses, and is withdrawn when it has ended, unless it was requested', () => {
    expect(conclude(stateOf(uneven(6, 60), [daily(0.6)]), proposals()).planned).toEqual([]);
    const paused: Gain = (days) => 8 * Math.max(0, days - 7.2);
    expect(conclude(stateOf(uneven(2, 60), [paused]), proposals()).planned).toEqual([]);
    const resting = stateOf(uneven(6, 60), []);
    expect(conclude(resting, proposals()).planned).toEqual(['rebalance cancelled']);
    expect(conclude(resting, [{ ...proposals()[0]!, askedBy: 'ann' }]).planned).toEqual([]);
  });

  test('that was carried out in vain is no reason for bricks', () => {
    const record = proposals()[0]!;
    const steps = record.steps.map((step) => ({ ...step, attempts: 1, movedBytes: 1 }));
    const done = { ...record, steps, status: 'done', endedAt: morning - hourMs } as const;
    expect(conclude(stateOf(uneven(3, 90), [daily(1)]), [done]).planned).toEqual([]);
  });

  test('that an operator requested does not make a subvolume short of space', () => {
    const { space } = conclude(stateOf(uneven(6, 60), [daily(0.6)]), [
      { ...proposals()[0]!, askedBy: 'ann' },
    ]);
    expect(space).toMatchObject([{ code: 'subvolume-filled' }]);
  });

  test('does not hide that no slot is free', () => {
    const { planned, space } = conclude(stateOf(uneven(6, 30, noSpare), [daily(1)]));
    expect(planned).toEqual(['rebalance proposed']);
    expect(space.map(({ code }) => code)).toContain('no-room-to-grow');
  });
});

test('a proposed expansion is withdrawn when the volume has its target again', () => {
  const { plans } = conclude(stateOf(uneven(9, 25), [still, daily(2)], { mode: 'plan' }));
  const at = (free: number) => conclude(stateOf(uneven(9, free), [], { mode: 'plan' }), plans).planned;
  expect([at(35), at(80)]).toEqual([[], ['fix-layout cancelled']]);
});

describe('on disks of a provider, where the second of three subvolumes grows', () => {
  function provided({
    policy = {} as Partial<Policy>,
    maxGiB = 400,
    deviceGiB = 100,
    lastFree = 90,
    gain = daily(2),
  } = {}): State {
    const places = [1, 2, 3].flatMap((number) =>
      ['gluster1', 'gluster2'].map((server) => ({ server, number })),
    );
    const servers = alikeServers(2, {
      'mortar-1': { freePercent: 6, deviceGiB: 100 },
      'mortar-2': { freePercent: 8, deviceGiB },
      'mortar-3': { freePercent: lastFree, deviceGiB: 100 },
    });
    const bricks = places.map(({ server, number }) => `${server}:mortar-${number}/vol1-${number}`);
    const providedDisks = new Map(places.map(({ server, number }) => providedDisk(server, number)));
    const listed = {
      disks: [...providedDisks.values()].map((disk) => ({ ...disk, isReady: true })),
      price: null,
    };
    return {
      ...stateOf(
        { servers, volumes: { vol1: { kind: 'replicate', members: 2, bricks } } },
        [still, gain],
        policy,
      ),
      diskSupply: { ...diskSupply, maxSizeBytes: maxGiB * GiB, listed },
      providedDisks,
    };
  }

  test.each([
    [400, 175],
    [120, 120],
  ])('a maximum of %i GiB lets only its disks get %i GiB', (maxGiB, sizeGiB) => {
    const step = { mountPoint: '/bricks/mortar-2', sizeBytes: sizeGiB * GiB };
    expect(conclude(provided({ maxGiB })).plans).toMatchObject([{ plan: { steps: [step, step] } }]);
  });

  test.each<[string, Parameters<typeof provided>[0], string[]]>([
    [
      'balance.mode=off enlarges them too',
      { policy: { balance: autoPolicy.balance } },
      ['provide-disk running'],
    ],
    [
      'they are enlarged if the volume may get no bricks',
      { lastFree: 20, policy: { limits: { ...auto.limits, maxBricks: 6 } } },
      ['provide-disk running'],
    ],
    [
      'they are enlarged if it is too early for bricks',
      { lastFree: 45, gain: (days) => 2 * Math.min(days, 1) },
      ['provide-disk running'],
    ],
    ['the filesystems follow', { deviceGiB: 175 }, ['grow-filesystem running']],
    ['a rebalance is proposed at the maximum size', { maxGiB: 100 }, ['rebalance proposed']],
    ['nothing is bought once it rests', { gain: still }, []],
  ])('%s', (_, spec, expected) => {
    expect(conclude(provided(spec)).planned).toEqual(expected);
  });

  test('a requested expansion is for the whole volume', () => {
    const state = provided();
    const preview = previewGrowth(state, viewCluster(state, morning), 'vol1' as VolumeName);
    expect(preview?.plan?.reasons[1]).toMatch(/^no slot is free/);
  });

  test('the proposal of mode plan lasts and can be approved; if it is refused, a rebalance is proposed', () => {
    const state = provided({ policy: { mode: 'plan' } });
    const record = conclude(state).plans[0]!;
    expect(conclude(state, [record]).planned).toEqual([]);
    expect(approvePlan(withPlans(state, [record]), { ...record.plan, who: 'ann' }, morning).ok).toBe(true);
    const refused = { ...record, status: 'cancelled', cancelledBy: 'ann', endedAt: morning } as const;
    expect(conclude(state, [refused]).planned).toEqual(['rebalance proposed']);
  });
});
