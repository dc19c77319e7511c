// Whether the files of each subvolume have room to grow. If files stay where they are, old subvolumes remain below the threshold for good.
// That needs no action until their own files are about to fill them.
import { formatBytes } from '../../../shared/lib/bytes.ts';
import { formatDuration } from '../../../shared/lib/duration.ts';
import { dayMs, hourMs, minuteMs } from '../../../shared/lib/time.ts';
import { isSharded } from '../../../shared/model/volume/volume.ts';
import type { Subvolume } from '../cluster/cluster.ts';
import { mostHours } from '../forecast/fold-history.ts';
import { horizonMs } from '../forecast/forecast-full.ts';
import type { VolumeFacts } from '../plans/policy-of.ts';
import { lacksLayout } from './lacks-layout.ts';
import { crossedLevels, fullPercent, type Level } from './level.ts';
import { type OwnGrowth, ownGrowthIn, type Rise } from './own-growth.ts';
import { openRebalance } from './past-rebalances.ts';

/** An operator must find a time at which the writers can pause, and the rebalance itself can take days. */
const leastNoticeMs = 7 * dayMs;
/** With less, a subvolume may have stopped growing only because its writes fail. */
const leastFreePercent = 1;
/** An almost full subvolume counts as growing until it was observed for this long. */
const leastObservedMs = 10 * minuteMs;
/** This suffices if its files have rested, as is usual right after an expansion. */
const leastRestMs = 2 * minuteMs;
/** Whole days cancel a nightly clean-up, and a week includes a weekly job. */
const spansInHours = [24, 168];

export interface Headroom {
  readonly subvolume: Subvolume;
  /** Whether it needs larger disks or a rebalance. */
  readonly isShort: boolean;
  /** The time until appends fail; infinite if its files are not seen to grow. */
  readonly lastsMs: number;
}

/**
 * The headroom of each subvolume at `now` (ms since 1970), the most urgent first. Empty if the threshold `level` decides alone: the policy
 * asks for even subvolumes, or inodes are short, of which new files and directories use some on full subvolumes too.
 */
export function judgeHeadroom(facts: VolumeFacts, level: Level, now: number): Headroom[] {
  const { state, volume, policy } = facts;
  if (level.kind !== 'below' || volume.subvolumes.length < 2 || policy.balance.mode === 'auto') return [];
  if (crossedLevels(volume, policy).some(({ by }) => by === 'inodes')) return [];
  // New files still go to the old subvolumes.
  if (lacksLayout(state, volume.volume)) return [];
  const noticeMs = Math.max(leastNoticeMs, (policy.forecast?.leadTimeHours ?? 0) * hourMs);
  // A proposal outlasts a varying rate and some quiet weeks. If the growth resumes, too little time may be left for a new one.
  const proposal = openRebalance(state, volume.volume);
  const watch =
    proposal === undefined || proposal.askedBy != null
      ? { noticeMs, spans: spansInHours }
      : { noticeMs: 4 * noticeMs, spans: [...spansInHours, mostHours] };
  const growthOf = ownGrowthIn(facts, now);
  // Writes to shards that GlusterFS diverts can fail.
  const endangered = isSharded(volume.volume) ? level.fullest : null;
  return volume.subvolumes
    .map((subvolume) => headroomOf(subvolume, growthOf, watch))
    .map((each) => (each.subvolume === endangered ? { ...each, isShort: true } : each))
    .sort(byUrgency);
}

function headroomOf(
  subvolume: Subvolume,
  growthOf: OwnGrowth,
  { noticeMs, spans }: { noticeMs: number; spans: readonly number[] },
): Headroom {
  const freePercent = subvolume.freePercent ?? 0;
  const lastsAt = (rises: readonly Rise[], leastMs: number): number => {
    const bytesPerMs = Math.max(...rises.map(({ bytes, ms }) => bytes / Math.max(ms, leastMs)));
    const ms = (subvolume.freeBytes ?? 0) / bytesPerMs;
    return ms <= horizonMs ? ms : Infinity;
  };
  const rises = spans.map((hours) => growthOf(subvolume, hours));
  // A burst of minutes is not extrapolated to decide, but to tell how little time may be left.
  const lastsMs = lastsAt(rises, dayMs);
  const neededMs = lastsAt(rises, minuteMs) > noticeMs ? leastRestMs : leastObservedMs;
  const isUnproven = freePercent < fullPercent && rises.every(({ ms }) => ms < neededMs);
  const isShort = lastsMs <= noticeMs || freePercent < leastFreePercent || isUnproven;
  return {
    subvolume,
    isShort,
    lastsMs: isShort ? lastsAt([...rises, growthOf(subvolume, 2)], minuteMs) : lastsMs,
  };
}

function byUrgency(a: Headroom, b: Headroom): number {
  // A short subvolume without a rate may be full already.
  const timeOf = ({ isShort, lastsMs }: Headroom): number => (isShort && lastsMs === Infinity ? 0 : lastsMs);
  return (
    Number(b.isShort) - Number(a.isShort) ||
    timeOf(a) - timeOf(b) ||
    (a.subvolume.freePercent ?? 0) - (b.subvolume.freePercent ?? 0)
  );
}

/** When appends fail, as a clause; null if the files of the subvolume are not seen to grow. */
export function describeAppends({ subvolume: { index, freeBytes }, lastsMs }: Headroom): string | null {
  if (lastsMs === Infinity) return null;
  const appends = `appends to files in subvolume ${index + 1}`;
  if (lastsMs === 0) return `${appends} fail now`;
  const perDay = formatBytes(Math.round(((freeBytes ?? 0) * dayMs) / lastsMs));
  return `${appends} will fail in about ${formatDuration(Math.round(lastsMs))} at ${perDay} a day`;
}
