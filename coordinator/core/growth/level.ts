// The threshold trigger: compares the fullest subvolume with the policy's threshold. The sum of the volume is not used, because one full
// subvolume already fails writes and mkdir while `df` on the mount still shows space.

import { formatBytes } from '../../../shared/lib/bytes.ts';
import type { Policy } from '../../../shared/model/policy/policy.ts';
import type { Volume } from '../../../shared/model/volume/volume.ts';
import { brickSpec, type ClusterVolume, type Subvolume } from '../cluster/cluster.ts';
import { freeInodesPercentOf, knownPartOf } from '../cluster/space/volume-space.ts';
import { inPercent } from '../cluster/wording.ts';
import { isFromClockAhead } from './past-growths.ts';
import { coversShares, describePromised } from './promised-space.ts';

/** Below this, some writes fail soon: a fast writer fills the rest within seconds. */
export const fullPercent = 5;

/** The kind of threshold. A forecast counts as crossed if the subvolume will be full within the policy's lead time. */
export type Trigger = 'percent' | 'bytes' | 'inodes' | 'promised' | 'forecast';

export type Level =
  | { readonly kind: 'unknown'; readonly sentence: string }
  | { readonly kind: 'above'; readonly fullest: Subvolume }
  | Crossed;

export interface Crossed {
  readonly kind: 'below';
  /** The subvolume that has crossed it: the fullest by the unit of `by`. */
  readonly fullest: Subvolume;
  readonly by: Trigger;
  /** `12.3% free in subvolume 2, below 20%`. */
  readonly words: string;
}

/** Compares the volume's fullest subvolume with the policy's threshold; if unknown, the sentence names the first unknown brick. */
export function judgeLevel(volume: ClusterVolume, policy: Policy): Level {
  const [sentence] = volume.subvolumes.flatMap((subvolume) => whyUnknown(subvolume, volume.volume) ?? []);
  if (sentence !== undefined) return { kind: 'unknown', sentence };
  const { fullest } = volume;
  if (fullest === null || fullest.freePercent === null) {
    return { kind: 'unknown', sentence: `${volume.volume.name} has no whole subvolume` };
  }
  return crossedLevels(volume, policy)[0] ?? { kind: 'above', fullest };
}

/**
 * `whole` by the bricks that report, while others do not: the bricks of a subvolume hold the same data. It is `whole`, whose level is unknown,
 * if a subvolume has no such brick, or if only the last known use of a missing one was above a threshold.
 */
export function reportingPartOf(whole: ClusterVolume, policy: Policy): ClusterVolume {
  const part = knownPartOf(whole);
  if (part.subvolumes.length < whole.subvolumes.length) return whole;
  const isDoubtful = crossedLevels(part, policy).length === 0 && crossedLevels(whole, policy).length > 0;
  return isDoubtful ? whole : part;
}

/** All thresholds of the policy that the volume has crossed, as far as known: in percent, bytes and inodes, and what its shares may write. */
export function crossedLevels(volume: ClusterVolume, policy: Policy): Crossed[] {
  return [belowPercent, belowBytes, belowInodes, belowPromised].flatMap(
    (below) => below(volume, policy) ?? [],
  );
}

/** Whether the free space or the free inodes of a subvolume are below the policy's emergency threshold; null if unknown. */
export function isEmergency(volume: ClusterVolume, level: Level, policy: Policy): boolean | null {
  if (level.kind === 'unknown' || volume.fullest?.freePercent == null) return null;
  return leastFreePercent(volume, policy) < policy.emergency.freePercent;
}

/** The least free space of any subvolume, or its free inodes if these are fewer and below their threshold. */
export function leastFreePercent(volume: ClusterVolume, policy: Policy): number {
  const inodes = worstOf(shortages(volume, freeInodesPercentOf, policy.level.freeInodesPercent));
  return Math.min(volume.fullest?.freePercent ?? 100, inodes?.free ?? 100);
}

/**
 * Since when a threshold has been crossed (ms since 1970), given the previous value; null if it is not crossed. `isCrossed` is null if
 * unknown, for example because a server is offline. That neither starts nor ends a crossing, as it does not show that space was freed.
 */
export function trackCrossing(since: number | null, isCrossed: boolean | null, now: number): number | null {
  if (isCrossed === null) return since;
  if (!isCrossed) return null;
  // A time in the future is from before the clock was set back: start again instead of waiting for that time.
  return since === null || isFromClockAhead(since, now) ? now : since;
}

/** `12.3% free in subvolume 2`. Subvolumes are numbered from 1 in texts. */
export function describeFullest(fullest: Subvolume): string {
  return `${inPercent(fullest.freePercent ?? 0)} free in subvolume ${fullest.index + 1}`;
}

function belowPercent({ fullest }: ClusterVolume, { level }: Policy): Crossed | null {
  if (fullest?.freePercent == null || fullest.freePercent >= level.freePercent) return null;
  const words = `${describeFullest(fullest)}, below ${level.freePercent}%`;
  return { kind: 'below', fullest, by: 'percent', words };
}

function belowBytes(volume: ClusterVolume, policy: Policy): Crossed | null {
  const least = policy.level.freeBytes;
  if (least === null) return null;
  const worst = worstOf(shortages(volume, ({ freeBytes }) => freeBytes, least));
  if (worst === undefined) return null;
  const words = `${formatBytes(worst.free)} free in subvolume ${worst.subvolume.index + 1}, below ${formatBytes(least)}`;
  return { kind: 'below', fullest: worst.subvolume, by: 'bytes', words };
}

function belowInodes(volume: ClusterVolume, policy: Policy): Crossed | null {
  const least = policy.level.freeInodesPercent;
  const worst = worstOf(shortages(volume, freeInodesPercentOf, least));
  if (worst === undefined) return null;
  const words = `${inPercent(worst.free)} of its inodes free in subvolume ${worst.subvolume.index + 1}, below ${least}%`;
  return { kind: 'below', fullest: worst.subvolume, by: 'inodes', words };
}

function belowPromised(volume: ClusterVolume, policy: Policy): Crossed | null {
  const { fullest, space, promised } = volume;
  if (fullest === null || space === null || promised === undefined) return null;
  if (coversShares(volume, space, policy)) return null;
  const words = `${formatBytes(space.freeBytes)} free, but ${describePromised(promised)}`;
  return { kind: 'below', fullest, by: 'promised', words };
}

interface Shortage {
  readonly subvolume: Subvolume;
  readonly free: number;
}

function shortages(
  { subvolumes }: ClusterVolume,
  freeOf: (subvolume: Subvolume) => number | null,
  least: number,
): Shortage[] {
  return subvolumes.flatMap((subvolume) => {
    const free = freeOf(subvolume);
    return free === null || free >= least ? [] : { subvolume, free };
  });
}

/** The first of several equal ones. */
function worstOf(shortages: readonly Shortage[]): Shortage | undefined {
  const least = Math.min(...shortages.map(({ free }) => free));
  return shortages.find(({ free }) => free === least);
}

function whyUnknown(subvolume: Subvolume, volume: Volume): string | null {
  const why = whySizeUnknown(subvolume, volume);
  return why === null
    ? null
    : `${why}, so the free space of subvolume ${subvolume.index + 1} of ${volume.name} is not up to date`;
}

function whySizeUnknown(subvolume: Subvolume, { options }: Volume): string | null {
  for (const member of subvolume.bricks) {
    if (member.brick.isArbiter) continue;
    const spec = brickSpec(member.brick);
    if (member.server === null) return `no agent reports from the server of ${spec}`;
    if (!member.server.isFresh) return `${member.server.name} is offline`;
    if (member.isMissing && member.isUp === false)
      return `glusterd on ${member.server.name} does not know ${spec}`;
    if (member.seen === null) return `${member.server.name} does not report ${spec}`;
    if (member.seen.hasVolumeId === false) {
      return `the directory at ${spec} has no volume ID`;
    }
    if (member.filesystem === null) return `the filesystem of ${spec} is not reported as mounted`;
    if (member.filesystem.thinPool?.freeBytes === null) return `the thin pool under ${spec} cannot be read`;
    if (member.sizeBytes === null) {
      return `storage.reserve is "${options['storage.reserve']}", which is neither a percentage nor a size`;
    }
  }
  return null;
}
