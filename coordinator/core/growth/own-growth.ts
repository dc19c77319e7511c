// How fast the existing files of a subvolume grow. Its trend does not show that: after an expansion, an old subvolume gets its share of new
// files until it reaches cluster.min-free-disk. Only the growth of its own files continues from there, and can fill it.

import { dayMs } from '../../../shared/lib/time.ts';
import type { PlanRecord } from '../../../shared/model/plan/plan.ts';
import { freeDiskLimit } from '../../../shared/model/volume/volume.ts';
import type { ClusterVolume, Subvolume } from '../cluster/cluster.ts';
import { parseSpaceLimit } from '../cluster/space/brick-space.ts';
import { subvolumeKeyAt } from '../cluster/subvolume-key.ts';
import { type History, noHistory } from '../forecast/fold-history.ts';
import type { Sample } from '../forecast/sample.ts';
import type { VolumeFacts } from '../plans/policy-of.ts';
import { endedGrowths } from './past-growths.ts';
import { movedUntil } from './volume-history.ts';

/** A lower limit diverts new files too late to rely on. */
const leastLimitShare = 0.02;

export interface Rise {
  readonly bytes: number;
  /** The time in which it was observed; 0 without a history. */
  readonly ms: number;
}

/** The growth of a subvolume in about the last `hours`, without the new files that GlusterFS will place elsewhere. */
export type OwnGrowth = (subvolume: Subvolume, hours: number) => Rise;

interface Use extends History {
  readonly current: Sample;
}

export function emptiestOf(subvolumes: readonly Subvolume[]): Subvolume {
  return subvolumes.reduce((a, b) => ((b.freePercent ?? 0) > (a.freePercent ?? 0) ? b : a));
}

/** The free bytes below which the new files of `subvolume` go to another one; null if none has room, or if the limit is too low. */
export function divertingLimitOf(
  { volume, subvolumes }: ClusterVolume,
  { sizeBytes }: Subvolume,
): number | null {
  const limitOf = parseSpaceLimit(freeDiskLimit(volume)) ?? (() => 0);
  const emptiest = emptiestOf(subvolumes);
  const limit = limitOf(sizeBytes ?? 0);
  const hasRoom = (emptiest.freeBytes ?? 0) > limitOf(emptiest.sizeBytes ?? 0);
  return hasRoom && limit >= leastLimitShare * (sizeBytes ?? 0) ? limit : null;
}

/** Measures the subvolumes of a volume whose space is known at `now` (ms since 1970). */
export function ownGrowthIn({ state, volume: whole }: VolumeFacts, now: number): OwnGrowth {
  const { volume, subvolumes } = whole;
  const useOf = ({ index, sizeBytes, freeBytes }: Subvolume): Use => ({
    ...(state.histories.get(subvolumeKeyAt(volume, index)) ?? noHistory),
    current: { at: now, sizeBytes: sizeBytes ?? 0, usedBytes: (sizeBytes ?? 0) - (freeBytes ?? 0) },
  });
  const limitOf = parseSpaceLimit(freeDiskLimit(volume)) ?? (() => 0);
  const isAtLimit = ({ sizeBytes, usedBytes }: Sample): boolean =>
    sizeBytes - usedBytes <= limitOf(sizeBytes);
  const emptiest = useOf(emptiestOf(subvolumes));
  // Moved files would hide the growth of their source, and count as growth of their target.
  const movedAt = movedUntil(state, whole, now);
  const growths = endedGrowths(state, volume);
  // Until the fix-layout of an expansion has ended, the old subvolumes get more than their share.
  const sharedSince = Math.max(oldestOf(emptiest).at, growths.at(-1)?.endedAt ?? 0);
  const crowdedUntil = lastCrowded(subvolumes.map(useOf), growths, isAtLimit);

  return (subvolume, hours) => {
    const use = useOf(subvolume);
    const { current } = use;
    const oldest = use.hours.at(-hours) ?? oldestOf(use);
    const start = oldest.at < movedAt ? sampleAt(use, movedAt) : oldest;
    if (divertingLimitOf(whole, subvolume) === null) return riseBetween(start, current);
    const first = start.at < crowdedUntil ? sampleAt(use, crowdedUntil) : start;
    // The disks may have been smaller.
    const isFilled = ({ at, usedBytes }: Sample): boolean =>
      at >= first.at && isAtLimit({ ...current, usedBytes });
    if (isFilled(first)) return riseBetween(first, current);
    const atLimit = isFilled(current) ? firstSample(use, isFilled) : current;
    const since = riseBetween(atLimit, current);
    // Chance decides where the files of some hours go.
    if (first.at < sharedSince || now - sharedSince < dayMs) return since;
    // New files are spread by size, so the emptiest subvolume shows their share.
    const share =
      riseBetween(sampleAt(emptiest, first.at), sampleAt(emptiest, atLimit.at)).bytes /
      emptiest.current.sizeBytes;
    const before = Math.max(0, riseBetween(first, atLimit).bytes - share * current.sizeBytes);
    return { bytes: before + since.bytes, ms: now - first.at };
  };
}

/** The end of the last expansion before which all subvolumes were at the limit, and so all took new files; 0 if there is none. */
function lastCrowded(
  uses: readonly Use[],
  growths: readonly PlanRecord[],
  isAtLimit: (sample: Sample) => boolean,
): number {
  const starts = uses.map((use) => oldestOf(use).at);
  const added = starts.findLastIndex(
    (at, index) =>
      at > (starts[index - 1] ?? at) &&
      uses
        .slice(0, index)
        .reverse()
        .every((older) => isAtLimit(sampleAt(older, at))),
  );
  const growth = growths.findLast(({ plan }) => plan.before.subvolumes === added);
  return Math.max(starts[added] ?? 0, growth?.endedAt ?? 0);
}

function oldestOf({ hours, recent, current }: Use): Sample {
  return hours[0] ?? recent[0] ?? current;
}

function sampleAt(use: Use, time: number): Sample {
  return firstSample(use, ({ at }) => at >= time);
}

function firstSample({ hours, recent, current }: Use, isWanted: (sample: Sample) => boolean): Sample {
  return hours.find(isWanted) ?? recent.find(isWanted) ?? current;
}

function riseBetween(from: Sample, to: Sample): Rise {
  return { bytes: Math.max(0, to.usedBytes - from.usedBytes), ms: Math.max(0, to.at - from.at) };
}
