// Decides how many whole subvolumes a growth adds: at least one, and enough to reach the policy's target and to last for the lead time of
// its forecast, within the limits and the available slots.

import { formatBytes } from '../../../shared/lib/bytes.ts';
import { counted } from '../../../shared/lib/counted.ts';
import { atTime, dayMs } from '../../../shared/lib/time.ts';
import type { Space } from '../../../shared/model/plan/plan.ts';
import type { Policy } from '../../../shared/model/policy/policy.ts';
import { aimPercentOf } from '../../../shared/model/policy/policy-problems.ts';
import type { ClusterSlot, ClusterVolume } from '../cluster/cluster.ts';
import { addSpace, type BrickSet, shapeOf } from '../placement/brick-set.ts';
import { type Placement, placeSubvolumes } from '../placement/place-bricks.ts';
import type { PlacementInput } from '../placement/placement-request.ts';
import { directoryMsOf } from '../plans/directory-time.ts';
import type { RecordFor } from '../plans/goal-rule.ts';
import type { VolumeContext } from '../plans/policy-of.ts';
import { reserveForAdded } from '../plans/root-steps.ts';
import { fillRateOf, lastsForLeadTime } from './fill-rate.ts';
import { startsWithinDay } from './past-growths.ts';
import { coversShares } from './promised-space.ts';

/**
 * The maximum number of bricks in one plan. An order with 640 bricks stays well below the limit of 256 KiB; the next plan adds the rest.
 */
const mostBricks = 640;

/** A volume that is to grow. */
export interface Growth extends VolumeContext {
  /** Its space now. */
  readonly before: Space;
  /** The first reason of the plan. */
  readonly trigger: string;
  /** Why no cheaper change is enough, one sentence each. */
  readonly others?: readonly string[];
  /** The plan that is kept if it still holds, by default the volume's open proposal. It may be one that an operator has cancelled. */
  readonly proposal?: RecordFor<'grow'> | undefined;
  /** Whether all slots are listed even without a plan. If false, a new plan lists only those that its record keeps. */
  readonly isExplained?: boolean;
}

export interface GrowthSize {
  readonly placement: Placement;
  /** Limits that allow less than the target needs, or nothing; one sentence each. */
  readonly limits: readonly string[];
  /** When a time-dependent limit ends (ms since 1970); null if none does. */
  readonly limitEndsAt: number | null;
}

/** Sizes and places the growth. A placement without sets means no growth, because of `limits` or missing slots. */
export function sizeGrowth(growth: Growth, input: PlacementInput): GrowthSize {
  const { volume, before, policy } = growth;
  const bytesPerDay = fillRateOf(growth);
  const isEnough = (space: Space): boolean =>
    hasTarget(space, policy) &&
    lastsForLeadTime(space, policy, bytesPerDay, directoryMsOf(growth)) &&
    coversShares(volume, space, policy);
  const daily = judgeGrowthsPerDay(growth);
  const { members } = shapeOf(volume.volume);
  const { name, bricks } = volume.volume;
  const { maxBricks, maxSizeBytes } = policy.limits;
  const withinBricks =
    maxBricks === null ? Number.MAX_SAFE_INTEGER : Math.floor((maxBricks - bricks.length) / members);
  const mostByBricks = daily === null ? Math.max(0, withinBricks) : 0;
  const place = (count: number): Placement =>
    placeSubvolumes({
      ...input,
      count,
      mostBytes: maxSizeBytes === null ? Number.POSITIVE_INFINITY : maxSizeBytes - before.sizeBytes,
      isEnough: (added) => isEnough(addSpace(before, added)),
      whyLeft: (slot) => whyTooLarge(slot, growth),
    });
  const whole = place(Math.min(mostByBricks, Math.max(1, Math.floor(mostBricks / members))));
  // A new reserve needs an approval, for which the subvolumes on disks must not wait.
  const onDisks = policy.mode === 'auto' ? whole.sets.findIndex((set) => setsReserve(volume, set)) : -1;
  const placement = onDisks > 0 ? place(onDisks) : whole;
  const limits = daily === null ? [] : [daily.sentence];
  const after = addSpace(before, placement.added);
  const isShort = placement.sets.length === 0 || !isEnough(after);
  if (daily === null && placement.sets.length === mostByBricks && isShort) {
    const has = `${name} has ${counted(bricks.length, 'brick')}`;
    limits.push(`${has} and is expanded by ${members} at a time, but limits.maxBricks is ${maxBricks}`);
  }
  if (placement.beyond !== null) {
    limits.push(sizeLimit(name, after.sizeBytes + placement.beyond.sizeBytes, policy));
  }
  return { placement, limits, limitEndsAt: daily?.endsAt ?? null };
}

/** Whether adding `set` to the volume gives it a new reserve. */
export function setsReserve(whole: ClusterVolume, { bricks }: BrickSet): boolean {
  return reserveForAdded(whole, bricks).reservePercent !== undefined;
}

/** Why the slot was left out if one subvolume of its size already exceeds the limit; else null. */
function whyTooLarge(
  { filesystem }: ClusterSlot,
  { volume: { volume }, before, policy }: Growth,
): string | null {
  const bytes = (filesystem?.sizeBytes ?? 0) * shapeOf(volume).dataBricks;
  const sizeBytes = before.sizeBytes + bytes;
  if (policy.limits.maxSizeBytes === null || sizeBytes <= policy.limits.maxSizeBytes) return null;
  return `but with a subvolume of such bricks ${sizeLimit(volume.name, sizeBytes, policy)}`;
}

/** Free space in percent; 0 for a volume without a size. */
export function freePercentOf(space: Space): number {
  return space.sizeBytes === 0 ? 0 : (100 * space.freeBytes) / space.sizeBytes;
}

/** Whether the space reaches the policy's target and its threshold in bytes. Otherwise the next growth would follow at once. */
export function hasTarget(space: Space, policy: Policy): boolean {
  return freePercentOf(space) >= aimPercentOf(policy) && hasFreeBytes(space, policy);
}

/** Whether the subvolumes reach the policy's threshold in bytes on average; true if none is set. */
export function hasFreeBytes({ subvolumes, freeBytes }: Space, { level }: Policy): boolean {
  return level.freeBytes === null || freeBytes >= subvolumes * level.freeBytes;
}

/** `the target is 40%`, with the value that replaces an unreachable target, and with the threshold in bytes. */
export function describeTarget(policy: Policy): string {
  const { freePercent } = policy.target;
  const { freeBytes } = policy.level;
  const aim = aimPercentOf(policy);
  const inBytes = freeBytes === null ? '' : `, and ${formatBytes(freeBytes)} a subvolume on average`;
  return aim === freePercent
    ? `the target is ${aim}%${inBytes}`
    : `the target is ${freePercent}%, of which an expansion aims at ${aim}% at most${inBytes}`;
}

/** The limit of growths per day, and when it ends, if the volume has reached it. */
export function judgeGrowthsPerDay(growth: Growth): { sentence: string; endsAt: number | null } | null {
  const { volume } = growth.volume;
  const starts = startsWithinDay(growth.state, volume, growth.cluster.now);
  const most = growth.policy.limits.maxGrowthsPerDay;
  if (most === null || starts.length < most) return null;
  if (most === 0) return { sentence: `limits.maxGrowthsPerDay of ${volume.name} is 0`, endsAt: null };
  const endsAt = (starts.at(-most) ?? 0) + dayMs;
  return {
    sentence: `${volume.name} was expanded ${counted(starts.length, 'time')} within 24 hours, and limits.maxGrowthsPerDay is ${most}; the next may start at ${atTime(endsAt)}`,
    endsAt,
  };
}

export function sizeLimit(name: string, sizeBytes: number, policy: Policy): string {
  return `${name} would have ${formatBytes(sizeBytes)}, and limits.maxSizeBytes is ${formatBytes(policy.limits.maxSizeBytes ?? 0)}`;
}
