// Decides when a subvolume is compared without a request or a schedule: after a crash, and again as long as something is open.
import { backoffMs } from '../../../shared/lib/backoff.ts';
import { dayMs, hourMs, minuteMs } from '../../../shared/lib/time.ts';
import { isUnderWay, type PlanRecord } from '../../../shared/model/plan/plan.ts';
import type { Extent, ScrubJob, SetScrubs } from '../../../shared/model/volume/scrub-record.ts';
import type { Subvolume } from '../cluster/cluster.ts';
import { awaitsSecondLook, covers, isProof, partsOf, scrubId } from '../cluster/scrubs.ts';
import { awaitsHeal, type CrashedSet, isMended, windowStart } from '../redundancy/crashed-bricks.ts';
import { isRepairing, repairsDifferences } from './scrub-turns.ts';

export interface Occasion {
  readonly subvolume: Subvolume;
  readonly crashed: CrashedSet | undefined;
  /** All plans of the volume. */
  readonly plans: readonly PlanRecord[];
  readonly now: number;
}

/** The first and the longest time between two looks. Each doubles it. */
const rests = {
  unjudged: [15_000, hourMs],
  repaired: [30_000, minuteMs],
  failedAfterCrash: [5 * minuteMs, dayMs],
  /** A client may have rewritten or deleted the files. */
  differing: [hourMs, dayMs],
  /** The next look reads everything again. */
  withoutLists: [dayMs, 7 * dayMs],
} as const;

export function crashIdsOf(crashed: CrashedSet | undefined): string[] {
  return crashed?.crashed.map(({ crash }) => crash.id) ?? [];
}

/** Whether `known` has the ids of all present crashes. */
export function hasAll(known: readonly string[] | undefined, crashed: CrashedSet | undefined): boolean {
  return crashIdsOf(crashed).every((id) => known?.includes(id));
}

export function needsComparison(crashed: CrashedSet | undefined): crashed is CrashedSet {
  return crashed !== undefined && !awaitsHeal(crashed);
}

/** `set` without what was tried for its crashes before a heal that is still to come, so that they are compared again after it. */
export function beforeHeal(set: SetScrubs, crashed: CrashedSet | undefined): SetScrubs {
  const { job, last } = set;
  if (crashed === undefined || needsComparison(crashed)) return set;
  if (last === null || last.crashes.length === 0 || isProof(last)) return set;
  return { ...set, job: job?.reason === 'recheck' ? null : job, last: { ...last, crashes: [] } };
}

export function newJob(
  { bricks }: SetScrubs,
  { readsContent, since }: Extent,
  reason: ScrubJob['reason'],
  now: number,
): ScrubJob {
  const id = scrubId(now, bricks);
  return { id, reason, readsContent, since, askedAt: now, crashes: [], leastRound: 1, repeats: 0 };
}

/** The job that the set should have now. It is the present one unless a crash overrules it. */
export function nextJob(set: SetScrubs, occasion: Occasion): ScrubJob | null {
  const { job, last, found } = set;
  const { crashed, now } = occasion;
  const mustCompare = needsComparison(crashed) && !hasAll(set.accepted, crashed);
  if (mustCompare && !hasAll((job ?? last)?.crashes, crashed)) return lookAgain(set, occasion) ?? job;
  if (job !== null) return job.reason === 'crash' && !mustCompare ? null : job;
  if (found === null && !(mustCompare && last !== null && !isProof(last))) return null;
  // A heal after a crash comes first, and may remove the differences.
  if (crashed !== undefined && !mustCompare) return null;
  if (occasion.plans.some(isRepairing)) return null;
  if (last === null || hasNews(set, occasion)) return lookAgain(set, occasion);
  const isDue = Math.abs(now - last.endedAt) >= backoffMs(last.repeats, ...restOf(set, occasion));
  const next = isDue ? lookAgain(set, occasion) : null;
  return next && { ...next, repeats: Math.min(last.repeats + 1, 20) };
}

/** A look at all that is open. It takes seconds if the bricks still have their lists. Null while a crash may still be unknown. */
export function lookAgain(set: SetScrubs, { subvolume, crashed, plans, now }: Occasion): ScrubJob | null {
  const { last, found } = set;
  const crashes = crashIdsOf(crashed);
  const extent = crashed === undefined ? found : windowOf(crashed);
  if (extent === null) return null;
  const isEnough = last !== null && (crashed ? hasAll(last.crashes, crashed) : covers(last, extent));
  if (!isEnough || last.result === null || isListLost(subvolume, last.id) || hasMovedSince(last, plans))
    return { ...newJob(set, extent, crashed ? 'crash' : 'recheck', now), crashes };
  const { id, readsContent, since, result, endedAt } = last;
  const readAt = last.leastRound > 1 ? (last.readAt ?? endedAt) : endedAt;
  const job = newJob(set, { readsContent, since }, 'recheck', now);
  return { ...job, id, crashes, leastRound: result.round + 1, readAt };
}

/** An offline server may have crashed, too, and earlier than the others. */
function windowOf(crashed: CrashedSet): Extent | null {
  const starts = crashed.set.bricks.map(({ isUp, server }) =>
    isUp === true && server?.isFresh ? windowStart(crashed, server) : -1,
  );
  return starts.includes(-1) ? null : { readsContent: true, since: Math.min(...starts) };
}

/** The lists have the old paths of the names in a directory that a repair has renamed. */
function hasMovedSince({ askedAt }: ScrubJob, plans: readonly PlanRecord[]): boolean {
  return plans.some(({ plan, steps }) =>
    plan.steps.some(
      (step, at) =>
        step.kind === 'level-copies' &&
        (steps[at]?.orderedAt ?? 0) >= askedAt &&
        step.changes.some(({ fate, shown }) => fate.kind === 'rename' && shown.type === 'directory'),
    ),
  );
}

/** A server that cannot tell may still have it. */
function isListLost(subvolume: Subvolume, id: string): boolean {
  const parts = partsOf(subvolume, id);
  return subvolume.bricks.some(({ server }, at) => server?.isFresh && server.gluster && !parts[at]);
}

/** Whether a repair or the end of a crash may have removed differences since the last look. */
function hasNews({ last }: SetScrubs, { crashed, plans, now }: Occasion): boolean {
  if (last === null) return false;
  return (last.crashes.length > 0 && crashed === undefined) || wasRepairedSince(last, plans, now);
}

function wasRepairedSince(last: ScrubJob, plans: readonly PlanRecord[], now: number): boolean {
  return plans.filter(repairsFiles).some(({ status, steps, endedAt }) => {
    const wasBrokenOff = status !== 'done' && steps.some(({ attempts }) => attempts > 0);
    const ends = [...steps.map((step) => step.endedAt), wasBrokenOff ? endedAt : null];
    return ends.some((at) => at !== null && at > last.askedAt && at <= now);
  });
}

function repairsFiles(record: PlanRecord): boolean {
  return repairsDifferences(record) || record.plan.steps.some(({ kind }) => kind === 'repair-files');
}

function restOf(set: SetScrubs, { crashed, plans }: Occasion): readonly [number, number] {
  const { last, found } = set;
  if (!last?.result) return crashed === undefined ? rests.withoutLists : rests.failedAfterCrash;
  if (plans.some((record) => repairsDifferences(record) && isUnderWay(record.status))) return rests.repaired;
  // The repair of a brick is followed by a heal, too.
  const isAfterRepair = last.reason === 'crash' && crashed !== undefined && isMended(crashed);
  if (isAfterRepair || awaitsSecondLook(set)) return rests.unjudged;
  return last.result.differing > 0 && found !== null ? rests.differing : rests.unjudged;
}
