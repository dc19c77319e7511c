// The capacity of all volumes together as the API returns it, PURE: now, in the past, and by its trend. The histories in memory cover four
// weeks, so these stay cheap with thousands of subvolumes.
import { type Static, Type } from 'typebox';
import { dayMs, hourMs } from '../../../shared/lib/time.ts';
import { VolumeName } from '../../../shared/model/names.ts';
import { Nullable } from '../../../shared/model/schema.ts';
import type { Cluster } from '../../core/cluster/cluster.ts';
import { totalSpace, weighSubvolumes } from '../../core/cluster/space/counted-space.ts';
import { spaceUnder } from '../../core/cluster/space/server-space.ts';
import type { State } from '../../core/cluster/state.ts';
import { type SubvolumeKey, subvolumeKey } from '../../core/cluster/subvolume-key.ts';
import { noHistory } from '../../core/forecast/fold-history.ts';
import type { Sample } from '../../core/forecast/sample.ts';
import { trendOf, usefulHistoryMs } from '../../core/forecast/trend.ts';
import { isInPool } from '../../core/goals/plan-pool.ts';
import { sumOfHistories } from '../../core/growth/volume-history.ts';
import type { Current } from '../../loop/current.ts';
import { Amount, Count } from './page.ts';
import { isUsable } from './slot-view.ts';

/** A chart shows no more points. */
export const capacityPoints = 180;
/** The number of days that the histories in memory cover. */
export const daysInMemory = usefulHistoryMs / dayMs;

export const CapacityView = Type.Object({
  asOf: Type.Integer(),
  /** Of the volumes with known space, as `df` shows it. Filesystems that they share count once. Null if there is none. */
  sizeBytes: Amount,
  usedBytes: Amount,
  freeBytes: Type.Optional(Amount),
  /** Usable slots without a brick, and their raw free space. */
  emptySlots: Type.Object({ total: Count, freeBytes: Type.Number() }),
  /** The growth of the used space per day: the range and the mean of its recent rates. Null if the history is too short. */
  bytesPerDay: Nullable(Type.Object({ least: Type.Number(), likely: Type.Number(), most: Type.Number() })),
  /** The requested days, oldest first, summed over all subvolumes. Begins with the first sample and ends now. */
  points: Type.Array(Type.Object({ at: Type.Integer(), usedBytes: Type.Number(), sizeBytes: Type.Number() })),
  /** Completed plans of the same time that added space to a volume, oldest first. */
  expansions: Type.Array(Type.Object({ at: Type.Integer(), volume: VolumeName, addedBytes: Type.Number() })),
});
export type CapacityView = Static<typeof CapacityView>;

/** The hourly usage of a subvolume, oldest first. */
export type PastOf = (key: SubvolumeKey) => readonly Sample[];

interface PresentUse {
  readonly key: SubvolumeKey;
  /** The factor with which it counts; 1 unless other volumes use the same filesystems. */
  readonly weight: number;
  /** Null if it is unknown. */
  readonly present: Pick<Sample, 'usedBytes' | 'sizeBytes'> | null;
}

/** Returns the keys of all subvolumes that count, with their current usage. */
export function subvolumesIn({ state, cluster }: Current): PresentUse[] {
  const weights = weighSubvolumes(cluster.volumes, state.histories);
  return cluster.volumes.flatMap(({ volume, subvolumes }) =>
    subvolumes.flatMap((subvolume) => {
      const weight = weights.get(subvolume) ?? 1;
      if (weight === 0) return [];
      const { sizeBytes, freeBytes } = subvolume;
      const isKnown = sizeBytes !== null && freeBytes !== null;
      const present = isKnown ? { usedBytes: sizeBytes - freeBytes, sizeBytes } : null;
      return { key: subvolumeKey(volume.id, subvolume), weight, present };
    }),
  );
}

/** Returns the capacity of all volumes with the last `days`. By default, `pastOf` reads the histories in memory. */
export function viewCapacity(
  current: Current,
  days = daysInMemory,
  pastOf: PastOf = (key) => current.state.histories.get(key)?.hours ?? [],
): CapacityView {
  const { state, cluster, now } = current;
  const subvolumes = subvolumesIn(current);
  const histories = subvolumes.map(({ key, weight }) => ({ hours: pastOf(key), weight }));
  const past = sumHistories(histories, now, (days * dayMs) / hourMs);
  const hoursPerPoint = Math.ceil(past.length / capacityPoints);
  return {
    asOf: now,
    ...(totalSpace(cluster.volumes) ?? { sizeBytes: null, usedBytes: null, freeBytes: null }),
    emptySlots: emptySlotsOf(cluster),
    bytesPerDay: rateOf(current),
    points: [
      ...past.filter((_, index) => (past.length - 1 - index) % hoursPerPoint === 0),
      ...(past.length === 0 ? [] : [{ at: now, ...sumNow(subvolumes, pastOf) }]),
    ],
    expansions: expansionsIn(state, now - days * dayMs),
  };
}

/** The current usage of all subvolumes. One of unknown space counts with its last sample. */
function sumNow(subvolumes: readonly PresentUse[], pastOf: PastOf): Omit<Sample, 'at'> {
  const sum = { usedBytes: 0, sizeBytes: 0 };
  for (const { key, weight, present } of subvolumes) {
    const { usedBytes, sizeBytes } = present ?? pastOf(key).at(-1) ?? { usedBytes: 0, sizeBytes: 0 };
    sum.usedBytes += weight * usedBytes;
    sum.sizeBytes += weight * sizeBytes;
  }
  return sum;
}

function emptySlotsOf({ slots, servers }: Cluster): CapacityView['emptySlots'] {
  // Before there is a pool, all servers may form it.
  const pool = new Set(servers.filter(isInPool).map(({ name }) => name));
  const empty = slots.filter(
    (slot) =>
      slot.bricks.length === 0 &&
      slot.filesystem !== null &&
      (pool.size === 0 || pool.has(slot.server)) &&
      isUsable(slot),
  );
  return { total: empty.length, freeBytes: spaceUnder(empty)?.freeBytes ?? 0 };
}

function expansionsIn({ plans }: State, from: number): CapacityView['expansions'] {
  return [...plans.values()]
    .flatMap(({ plan: { goal, before, after }, status, endedAt }) => {
      const addedBytes = after.sizeBytes - before.sizeBytes;
      if (goal.kind !== 'grow' || status !== 'done' || endedAt === null) return [];
      return endedAt < from || addedBytes <= 0 ? [] : [{ at: endedAt, volume: goal.volume, addedBytes }];
    })
    .sort((a, b) => a.at - b.at);
}

/**
 * The sum of the trends of all volumes. A trend of their sum would take a volume that was added with its files for growth. Subvolumes count
 * one by one only where they share filesystems.
 */
function rateOf({ state, cluster }: Current): CapacityView['bytesPerDay'] {
  const weights = weighSubvolumes(cluster.volumes, state.histories);
  const counted = cluster.volumes.flatMap((whole) => {
    const parts = whole.subvolumes.map((subvolume) => ({
      ...(state.histories.get(subvolumeKey(whole.volume.id, subvolume)) ?? noHistory),
      weight: weights.get(subvolume) ?? 1,
    }));
    const weight = parts[0]?.weight ?? 0;
    return parts.every((part) => part.weight === weight)
      ? { ...sumOfHistories(state, whole, parts), weight }
      : parts;
  });
  const trends = counted.flatMap(({ hours, weight }) => {
    const { fast, slow } = trendOf(hours);
    return fast === null || weight === 0
      ? []
      : [{ fast: weight * fast.bytesPerDay, slow: weight * (slow ?? fast).bytesPerDay }];
  });
  if (trends.length === 0) return null;
  const rates = (['fast', 'slow'] as const).map((pace) =>
    trends.reduce((sum, trend) => sum + trend[pace], 0),
  );
  const [least, most] = [Math.min(...rates), Math.max(...rates)];
  return { least, likely: (least + most) / 2, most };
}

interface History extends Pick<PresentUse, 'weight'> {
  readonly hours: readonly Sample[];
}

interface Sums {
  readonly used: Float64Array;
  readonly size: Float64Array;
}

/**
 * Returns the sum of `histories` for each of the `count` hours before `now`, oldest first, from the first hour with a sample. Each history
 * counts from its first sample. In a gap, the last value counts: a server that does not report still holds its data.
 */
function sumHistories(histories: readonly History[], now: number, count: number): Sample[] {
  const sums = { used: new Float64Array(count), size: new Float64Array(count) };
  const firstHour = Math.floor(now / hourMs) - count;
  const starts = histories.map((history) => addHours(sums, history, firstHour));
  const start = starts.reduce((least, each) => Math.min(least, each), count);
  return Array.from(sums.used.subarray(start), (usedBytes, index) => ({
    at: (firstHour + start + index) * hourMs + hourMs / 2,
    usedBytes,
    sizeBytes: sums.size[start + index] ?? 0,
  }));
}

/** Adds one history. Returns the index of its first hour, or the number of hours if it has none. */
function addHours({ used, size }: Sums, { hours, weight }: History, firstHour: number): number {
  const [first] = hours;
  if (first === undefined) return used.length;
  const indexOf = ({ at }: Sample) => Math.floor(at / hourMs) - firstHour;
  const start = Math.min(used.length, Math.max(0, indexOf(first)));
  let last = first;
  let next = start;
  const fillUntil = (end: number) => {
    for (; next < end; next += 1) {
      used[next] = (used[next] ?? 0) + weight * last.usedBytes;
      size[next] = (size[next] ?? 0) + weight * last.sizeBytes;
    }
  };
  for (const sample of hours) {
    fillUntil(Math.min(used.length, indexOf(sample)));
    last = sample;
  }
  fillUntil(used.length);
  return start;
}
