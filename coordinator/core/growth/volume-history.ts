// The histories that describe a volume as it is now. Expansions and moves change what each subvolume gets, so its earlier use says nothing
// about its future. They do not change what clients write, so the sum of all subvolumes stays valid.
import { memoize } from '../../../shared/lib/memoize.ts';
import { hourMs } from '../../../shared/lib/time.ts';
import { includesBrick } from '../../../shared/model/plan/brick-name.ts';
import { volumeOf } from '../../../shared/model/plan/goal.ts';
import type { PlanRecord } from '../../../shared/model/plan/plan.ts';
import { movesFiles, renewsLayout, type Step } from '../../../shared/model/plan/step.ts';
import type { ClusterVolume } from '../cluster/cluster.ts';
import { plansFor } from '../cluster/plan-index.ts';
import type { State } from '../cluster/state.ts';
import { type History, noHistory } from '../forecast/fold-history.ts';
import type { Sample } from '../forecast/sample.ts';
import { lacksLayout } from './lacks-layout.ts';
import { isFromClockAhead } from './past-growths.ts';

type Plans = Pick<State, 'plans'>;
type Hours = History['hours'];

/**
 * Returns since when the histories of all subvolumes are kept, in ms since 1970. A subvolume loses its history when it is removed, or when
 * its first brick is replaced. An earlier sum would lack it, and its return would look like an expansion.
 */
export function wholeSince(state: Pick<State, 'plans'>, { volume, subvolumes }: ClusterVolume): number {
  const firstBricks = subvolumes.flatMap(({ bricks }) => bricks[0]?.brick ?? []);
  const losesHistory = (step: Step | undefined): boolean =>
    (step?.kind === 'remove-brick-commit' && step.volumeId === volume.id) ||
    (step?.kind === 'replace-brick' && includesBrick(firstBricks, step.new));
  const ends = plansFor(state, volume).flatMap(({ plan, steps }) =>
    steps.map(({ status, endedAt }, at) => (status === 'done' && losesHistory(plan.steps[at]) ? endedAt : 0)),
  );
  return ends.reduce<number>((latest, end) => Math.max(latest, end ?? 0), 0);
}

/** When a plan last moved files of the volume, in ms since 1970; `now` while one may do so, and 0 if none has. */
export function movedUntil(state: Plans, { volume }: ClusterVolume, now: number): number {
  return Math.min(now, lastEnd(plansFor(state, volume), movesFiles, now));
}

/** Infinite while such a step runs. Ends after `now` come from a clock that was ahead. */
function lastEnd(records: readonly PlanRecord[], isWanted: (step: Step) => boolean, now: number): number {
  const ends = records.flatMap(({ plan, steps, endedAt }) =>
    steps.flatMap((progress, at) => {
      const step = plan.steps[at];
      const hasBegun = step !== undefined && isWanted(step) && progress.attempts > 0;
      return hasBegun ? (progress.endedAt ?? endedAt ?? Infinity) : [];
    }),
  );
  return Math.max(0, ...ends.filter((at) => at === Infinity || !isFromClockAhead(at, now, hourMs)));
}

/** Since when the subvolumes with these `histories` get their present shares, in ms since 1970; 0 if they always have. */
export function sharedSince(
  state: Plans,
  whole: ClusterVolume,
  histories: readonly History[],
  now: number,
): number {
  if (histories.length < 2 || lacksLayout(state, whole.volume)) return 0;
  // Only the start of its history shows a subvolume that was added by hand.
  const starts = histories.flatMap(({ hours, recent }) => (hours[0] ?? recent[0])?.at ?? []);
  const added = Math.max(...starts) > Math.min(...starts) + hourMs ? Math.max(...starts) : 0;
  const changesShares = (step: Step): boolean => movesFiles(step) || renewsLayout(step);
  return Math.max(added, lastEnd(plansFor(state, whole.volume), changesShares, now));
}

/** The part of `history` from `time` on. */
export function historySince(history: History, time: number): History {
  const { hours, recent } = history;
  return (hours[0]?.at ?? time) >= time ? history : { hours: hoursSince(hours, time), recent };
}

const hoursSince = memoize((hours: Hours, time: number) => hours.filter(({ at }) => at >= time));

/** The sum of the `histories` of all subvolumes of `whole`. */
export function sumOfHistories(state: Plans, whole: ClusterVolume, histories: readonly History[]): History {
  const [first = noHistory, ...others] = histories;
  const since = wholeSince(state, whole);
  if (others.length === 0 && since === 0) return first;
  const sum = sumHours(first.hours, ...others.map(({ hours }) => hours));
  const newest = histories.flatMap(({ recent }) => recent.at(-1) ?? []);
  const recent = newest.length === 0 ? [] : [sumSamples(newest)];
  if ((sum[0]?.at ?? since) >= since) return { hours: sum, recent };
  const sizeBytes = whole.space?.sizeBytes ?? 0;
  return { hours: withLostParts(sum, plansFor(state, whole.volume), since, sizeBytes), recent };
}

/** An hour is a gap if it lacks a subvolume whose history has begun. */
const sumHours = memoize((first: Hours, ...others: Hours[]): Hours => {
  const all = [first, ...others];
  const starts = all.flatMap((hours) => hours[0]?.at ?? []);
  return [...Map.groupBy(all.flat(), ({ at }) => at)]
    .filter(([at, samples]) => samples.length === starts.filter((start) => start <= at).length)
    .map(([, samples]) => sumSamples(samples))
    .sort((a, b) => a.at - b.at);
});

function sumSamples(samples: readonly Sample[]): Sample {
  return samples.reduce((sum, { at, usedBytes, sizeBytes }) => ({
    at: Math.max(sum.at, at),
    usedBytes: sum.usedBytes + usedBytes,
    sizeBytes: sum.sizeBytes + sizeBytes,
  }));
}

/**
 * Before `since`, the sum lacks subvolumes. They are taken to have filled like the others, in a volume of the size that the next plan has
 * found. The hours of a removal are left out, because its files would count as growth.
 */
const withLostParts = memoize(
  (hours: Hours, records: readonly PlanRecord[], since: number, sizeNow: number): Hours => {
    const ended = records
      .filter(({ startedAt, endedAt }) => startedAt !== null && endedAt !== null)
      .sort((a, b) => (a.endedAt ?? 0) - (b.endedAt ?? 0));
    const removals = ended.filter(({ plan }) =>
      plan.steps.some(({ kind }) => kind === 'remove-brick-commit'),
    );
    const sized = ended.filter(({ plan }) => plan.before.sizeBytes > 0 && volumeOf(plan.goal) !== null);
    const kept = hours.filter(
      ({ at }) => !removals.some(({ startedAt, endedAt }) => at > (startedAt ?? 0) && at < (endedAt ?? 0)),
    );
    return kept.map((hour) => {
      const { at, usedBytes, sizeBytes } = hour;
      if (at >= since) return hour;
      const size = sized.find(({ endedAt }) => (endedAt ?? 0) > at)?.plan.before.sizeBytes ?? sizeNow;
      return { at, usedBytes: usedBytes * Math.max(1, size / sizeBytes), sizeBytes: size };
    });
  },
);
