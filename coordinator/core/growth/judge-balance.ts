// Whether a rebalance relieves the subvolume that has crossed a threshold, and whether it is enough. One full subvolume fails writes and
// mkdir while the others have space, and more bricks do not empty it.

import { formatDuration } from '../../../shared/lib/duration.ts';
import { dayMs } from '../../../shared/lib/time.ts';
import type { Space } from '../../../shared/model/plan/plan.ts';
import type { Policy } from '../../../shared/model/policy/policy.ts';
import type { Subvolume } from '../cluster/cluster.ts';
import { inPercent } from '../cluster/wording.ts';
import { whyNoInodesToBalance } from '../gates/inode-room.ts';
import { areInodesEven, describeFill, isEven, spreadEvenly } from '../gates/spread-evenly.ts';
import { assess } from '../hazards/assess.ts';
import { directoryMsOf } from '../plans/directory-time.ts';
import type { VolumeContext } from '../plans/policy-of.ts';
import { fillRateOf, lastsForLeadTime } from './fill-rate.ts';
import type { Headroom } from './judge-headroom.ts';
import type { Level } from './level.ts';
import { whyUseless } from './past-rebalances.ts';
import { freePercentOf, hasFreeBytes } from './size-growth.ts';
import { whyEnoughInodes } from './weigh-levels.ts';

export interface Balancing {
  /** Why no rebalance is needed, in one sentence; null if one is. */
  readonly whyNot: string | null;
  /** Whether one would move too few files, because the layout has the others where they are. Only new bricks change that. */
  readonly isUseless: boolean;
  /** Why a rebalance alone is not enough, in one sentence; null if it is, or if none is needed. */
  readonly whyNotEnough: string | null;
}

/** In an emergency, a gain of this many percentage points justifies a rebalance, whatever the policy says. */
const leastGainPercent = 1;

/** The effect of a rebalance on `level`, which the volume has crossed. */
export function judgeBalance(facts: VolumeContext, level: Level, [first]: readonly Headroom[]): Balancing {
  const hasRoom = first?.isShort === false ? 'the files of each subvolume have room to grow' : null;
  const notCalledFor = whyNotCalledFor(facts, level) ?? hasRoom;
  const isForInodes = level.kind === 'below' && level.by === 'inodes';
  const useless = notCalledFor === null ? whyUseless(facts.state, facts.volume, isForInodes) : null;
  const whyNot = notCalledFor ?? useless;
  return {
    whyNot,
    isUseless: useless !== null,
    whyNotEnough: whyNot === null ? whyNotEnough(facts, level) : null,
  };
}

function whyNotCalledFor({ state, cluster, volume, policy }: VolumeContext, level: Level): string | null {
  const { space, subvolumes } = volume;
  const { name } = volume.volume;
  const { balance } = policy;
  if (level.kind !== 'below' || space === null) return `no subvolume of ${name} is below its threshold`;
  if (balance.mode === 'off') return `the policy of ${name} has balance.mode=off`;
  if (subvolumes.length === 1) return `${name} has no other subvolume`;
  if (level.by === 'promised') return 'a rebalance adds no space for shares';
  const even =
    level.by === 'inodes'
      ? whyInodesEven(subvolumes)
      : (whySpaceEven(subvolumes) ?? whyLittleGain(level.fullest, space, policy));
  return even ?? assess({ state, cluster, volume }).refusals('move')[0] ?? whyNoInodesToBalance(subvolumes);
}

/** Why moving files would not relieve `fullest` enough in a volume with this space, in one sentence; null if it would. */
export function whyLittleGain(fullest: Subvolume | null, space: Space, policy: Policy): string | null {
  const { balance, emergency } = policy;
  if (fullest === null) return null;
  const freePercent = fullest.freePercent ?? 0;
  const gain = freePercentOf(space) - freePercent;
  const least = freePercent < emergency.freePercent ? leastGainPercent : balance.minDifferencePercent;
  if (gain >= Math.max(least, leastGainPercent)) return null;
  return `subvolume ${fullest.index + 1} would gain ${inPercent(Math.max(0, gain))} of free space, less than ${least}%`;
}

function whySpaceEven(subvolumes: readonly Subvolume[]): string | null {
  const spread = spreadEvenly(subvolumes);
  return spread !== null && isEven(spread) ? `${describeFill(spread)}, which is even` : null;
}

function whyInodesEven(subvolumes: readonly Subvolume[]): string | null {
  return areInodesEven(subvolumes) ? 'its subvolumes have about the same share of free inodes' : null;
}

/** A volume that must grow soon is rebalanced after the growth, or the same files would move twice. */
function whyNotEnough({ state, volume, policy }: VolumeContext, by: Level): string | null {
  const { space } = volume;
  const { level, balance } = policy;
  if (space === null) return null;
  if (by.kind === 'below' && by.by === 'inodes' && whyEnoughInodes(volume, policy) === null) {
    return 'the volume as a whole has too few free inodes';
  }
  const free = `the volume as a whole has ${inPercent(freePercentOf(space))} free`;
  if (freePercentOf(space) < level.freePercent) return `${free}, below ${level.freePercent}%`;
  if (!hasFreeBytes(space, policy)) return `${free}, less than level.freeBytes for each subvolume`;
  const bytesPerDay = fillRateOf({ state, volume, policy });
  const intervalMs = balance.intervalSeconds * 1000;
  const later = { ...space, freeBytes: space.freeBytes - ((bytesPerDay ?? 0) * intervalMs) / dayMs };
  if (
    freePercentOf(later) < level.freePercent ||
    !lastsForLeadTime(space, policy, bytesPerDay, directoryMsOf({ state, volume }))
  ) {
    return `${free}, and will be below ${level.freePercent}% within ${formatDuration(intervalMs)}`;
  }
  return null;
}
