// Selects the crossed threshold that requires a growth. A crossed threshold does not always do so: the volume as a whole may have enough
// space or inodes, or its history may show that a growth can wait. Each threshold is evaluated separately.

import { formatBytes } from '../../../shared/lib/bytes.ts';
import { formatDuration } from '../../../shared/lib/duration.ts';
import type { Space } from '../../../shared/model/plan/plan.ts';
import type { Policy } from '../../../shared/model/policy/policy.ts';
import { aimPercentOf } from '../../../shared/model/policy/policy-problems.ts';
import type { ClusterVolume, Subvolume } from '../cluster/cluster.ts';
import { freeInodesPercentOf } from '../cluster/space/volume-space.ts';
import { inPercent } from '../cluster/wording.ts';
import { directoryMsOf } from '../plans/directory-time.ts';
import type { VolumeFacts } from '../plans/policy-of.ts';
import { whyTooEarly } from './defer-growth.ts';
import { fillRateOf, forecastLevel, judgeTrigger, lastsForLeadTime, wholeLasts } from './fill-rate.ts';
import { describeAppends, type Headroom, judgeHeadroom } from './judge-headroom.ts';
import { type Crossed, crossedLevels, describeFullest, type Level } from './level.ts';
import { freePercentOf, hasFreeBytes } from './size-growth.ts';
import { whyBricksAddNothing } from './weigh-quota.ts';

export interface Weighed {
  /** The first threshold that requires a growth, else the first that is crossed. */
  readonly level: Level;
  /** Why a growth is not needed although the threshold is crossed, as a clause after "but"; null if it is needed, or if none is crossed. */
  readonly whyNot: string | null;
  /** Of each subvolume, the most urgent first; empty if the threshold decides alone. */
  readonly headrooms: readonly Headroom[];
}

/** Evaluates the thresholds of the policy and its forecast at `now` (ms since 1970). */
export function weighLevels(facts: VolumeFacts, now: number): Weighed {
  const first = judgeTrigger(facts, now);
  if (first.kind !== 'below') return { level: first, whyNot: null, headrooms: [] };
  const headrooms = judgeHeadroom(facts, first, now);
  const forecast = forecastLevel(facts, now);
  const crossed = [...crossedLevels(facts.volume, facts.policy), ...(forecast === null ? [] : [forecast])];
  const wanted = crossed.find((level) => whyNotWanted(facts, level) === null);
  if (wanted !== undefined) return { level: wanted, whyNot: null, headrooms };
  return { level: levelToRelieve(first, headrooms), whyNot: whyNotWanted(facts, first), headrooms };
}

/** `level` for the subvolume whose files run out of room first, which need not be the fullest. */
function levelToRelieve(level: Crossed, [first]: readonly Headroom[]): Crossed {
  const appends = first?.isShort ? describeAppends(first) : null;
  if (first === undefined || appends === null) return level;
  return { ...level, fullest: first.subvolume, words: `${describeFullest(first.subvolume)} (${appends})` };
}

/** Whether a threshold is crossed, but neither the volume nor the files of a subvolume need more space. */
export function isAtRest({ whyNot, headrooms }: Weighed): boolean {
  return whyNot !== null && headrooms[0]?.isShort === false;
}

/** The subvolume whose files need more space; null if there is none, or if the quota would not let them use it. */
export function outgrownSubvolume(
  { volume, policy }: VolumeFacts,
  { headrooms: [first] }: Weighed,
): Subvolume | null {
  return first?.isShort && whyBricksAddNothing(volume, policy) === null ? first.subvolume : null;
}

/** New bricks do not empty old ones. Without this check, the volume would grow again after each cooldown. */
function whyNotWanted(facts: VolumeFacts, level: Crossed): string | null {
  return whyEnoughAsWhole(facts, level) ?? whyNoSpaceWanted(facts, level);
}

/** Why the quota or the history of the volume rules out any growth now, as a clause after "but"; null if neither does. */
export function whyNoSpaceWanted(facts: VolumeFacts, level: Crossed): string | null {
  return whyBricksAddNothing(facts.volume, facts.policy) ?? whyTooEarly(facts, level);
}

/** Whether the subvolume of `level` needs space while the volume as a whole has enough, and its quota lets clients use more. */
export function isOnlyPartLow(facts: VolumeFacts, level: Crossed): boolean {
  return whyEnoughAsWhole(facts, level) !== null && whyBricksAddNothing(facts.volume, facts.policy) === null;
}

/** Why the volume has enough space although `level` is crossed, as a clause after "but"; null if it has not. */
export function whyEnoughAsWhole(facts: VolumeFacts, level: Crossed): string | null {
  const { volume, policy } = facts;
  const { space } = volume;
  if (space === null || space.subvolumes === 1 || level.by === 'promised') return null;
  if (level.by === 'inodes') return whyEnoughInodes(volume, policy);
  const bytesPerDay = fillRateOf(facts);
  if (!lastsForLeadTime(space, policy, bytesPerDay, directoryMsOf(facts))) return null;
  if (level.by === 'forecast') {
    const time = wholeLasts(facts, space);
    return `the volume as a whole ${time === null ? 'is not filling up' : `will not be full for ${formatDuration(time)}`}`;
  }
  if (level.by === 'bytes') return whyEnoughBytes(space, policy);
  // Compares with the threshold, not the target. The old subvolume stays below its threshold after a growth, so with the target the volume
  // would grow again as soon as it fell below it (`npm run bench -- forecast`: four times as many needless growths).
  if (freePercentOf(space) < policy.level.freePercent) return null;
  return `its subvolumes together have ${inPercent(freePercentOf(space))} free`;
}

function whyEnoughBytes(space: Space, policy: Policy): string | null {
  if (!hasFreeBytes(space, policy)) return null;
  const mean = formatBytes(Math.round(space.freeBytes / space.subvolumes));
  return `its subvolumes have ${mean} free on average`;
}

/**
 * Why the volume as a whole has enough inodes, as a clause after "but"; null if it has not. Policies have no target for inodes, so twice
 * the threshold is used, which is also the default ratio for space.
 */
export function whyEnoughInodes({ subvolumes }: ClusterVolume, policy: Policy): string | null {
  const shares = subvolumes.map(freeInodesPercentOf).filter((share) => share !== null);
  const mean = shares.reduce((sum, share) => sum + share, 0) / Math.max(1, shares.length);
  const wanted = aimPercentOf({ target: { freePercent: 2 * policy.level.freeInodesPercent } });
  if (mean < wanted) return null;
  return `its subvolumes have ${inPercent(mean)} of their inodes free on average`;
}
