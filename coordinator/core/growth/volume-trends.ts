// How fast a volume and each of its subvolumes fill now, and how much room they have.
import { dayMs, hourMs } from '../../../shared/lib/time.ts';
import type { Policy } from '../../../shared/model/policy/policy.ts';
import type { Subvolume } from '../cluster/cluster.ts';
import type { History } from '../forecast/fold-history.ts';
import { highestUse, historyMsOf, type Pace, paceOf } from '../forecast/forecast-full.ts';
import { trendOf } from '../forecast/trend.ts';
import type { VolumeFacts } from '../plans/policy-of.ts';
import { isDiverted } from './expansions.ts';
import { historySince, sharedSince, sumOfHistories, wholeSince } from './volume-history.ts';
import { historyAfterFreeing } from './waste-history.ts';

export interface Filling {
  readonly pace: Pace;
  readonly roomBytes: number;
}

/** A day if the policy ignores forecasts, as in the default policy. */
export function leastHistoryMsOf({ forecast }: Policy): number {
  return (forecast?.minHistoryHours ?? 24) * hourMs;
}

/** Of all subvolumes together. Null if their use is flat or shrinks, or if its history is too short. */
export function fillingOfWhole(facts: VolumeFacts): Filling | null {
  const { state, volume, policy } = facts;
  const { space } = volume;
  const history = sumOfHistories(state, volume, historiesOf(facts));
  const pace = paceOf(history, leastHistoryMsOf(policy));
  if (pace === null || space === null) return null;
  // The peak of the last day may be an estimate.
  const isEstimated = wholeSince(state, volume) > pace.asOf - dayMs - hourMs;
  const belowPeak = isEstimated ? Infinity : roomIn(history, space.sizeBytes);
  return { pace, roomBytes: Math.min(space.freeBytes, belowPeak) };
}

/** Of each subvolume that fills. Until it has a trend of its own after an expansion or a move, it gets its share of what the volume gets. */
export function fillingOfParts(facts: VolumeFacts, now: number): Map<Subvolume, Filling> {
  const { state, volume, policy } = facts;
  const histories = historiesOf(facts);
  const since = sharedSince(state, volume, histories, now);
  const leastMs = leastHistoryMsOf(policy);
  const fillings = new Map<Subvolume, Filling>();
  let shares: Map<Subvolume, Filling> | undefined;
  for (const [at, subvolume] of volume.subvolumes.entries()) {
    const all = histories[at];
    if (all === undefined || subvolume.sizeBytes === null) continue;
    const history = historySince(all, since);
    const isTooShort = since > 0 && (historyMsOf(history) < leastMs || trendOf(history.hours).fast === null);
    if (isTooShort) shares ??= sharesOf(facts);
    const pace = paceOf(history, leastMs);
    const filling = isTooShort
      ? shares?.get(subvolume)
      : pace && { pace, roomBytes: roomIn(history, subvolume.sizeBytes) };
    if (filling) fillings.set(subvolume, filling);
  }
  return fillings;
}

/** New files are spread by size, over the subvolumes above cluster.min-free-disk if there are any. */
function sharesOf(facts: VolumeFacts): Map<Subvolume, Filling> {
  const { volume, subvolumes } = facts.volume;
  const pace = fillingOfWhole(facts)?.pace;
  if (pace === undefined) return new Map();
  const above = subvolumes.filter((each) => !isDiverted(volume, each));
  const taking = above.length > 0 ? above : subvolumes;
  const total = taking.reduce((sum, { sizeBytes }) => sum + (sizeBytes ?? 0), 0);
  return new Map(
    taking.map((subvolume) => {
      const share = (subvolume.sizeBytes ?? 0) / total;
      const { bytesPerDay, fastest, slowest } = pace;
      const rates = { bytesPerDay: share * bytesPerDay, fastest: share * fastest, slowest: share * slowest };
      return [subvolume, { pace: { ...pace, ...rates }, roomBytes: subvolume.freeBytes ?? 0 }];
    }),
  );
}

function historiesOf({ state, volume: { volume, subvolumes } }: VolumeFacts): History[] {
  return subvolumes.map((subvolume) => historyAfterFreeing(state, volume, subvolume));
}

function roomIn(history: History, sizeBytes: number): number {
  return sizeBytes - highestUse(history, trendOf(history.hours));
}
