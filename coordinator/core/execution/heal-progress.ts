// Notices that a heal makes no progress. GlusterFS retries some files forever, such as those in split-brain, and reports no error.
import { minuteMs } from '../../../shared/lib/time.ts';
import type { HealProgress, StepProgress } from '../../../shared/model/plan/plan.ts';
import type { Step, StepOf } from '../../../shared/model/plan/step.ts';
import { estimateFiles, mostPendingHeals } from '../../../shared/model/report/brick.ts';
import type { Cluster, ClusterBrick } from '../cluster/cluster.ts';
import { isHealingOff } from '../redundancy/heal-daemons.ts';
import { onThisClock } from './latest-possible-end.ts';
import { findSet, isSeenUp } from './rules/heal-rule.ts';

/** Three times the longest pause of the self-heal daemon. */
const stuckAfterMs = 30 * minuteMs;
/** Each note is a synced write of the whole plan. */
const noteEveryMs = minuteMs;

/**
 * By how much each figure must fall to count as progress, and rise to become the new baseline. Clients cause smaller changes, and the
 * estimate of the files can rise by any amount. While one large file is healed, only the bytes change. On an arbiter, they hardly do.
 */
const leastChange = {
  pending: { fall: 1, rise: 16 },
  missingFiles: { fall: 16, rise: Infinity },
  missingBytes: { fall: 64 * 1024 ** 2, rise: 1024 ** 3 },
};
const figures = Object.keys(leastChange) as (keyof typeof leastChange)[];

/** The change to a step that stores the progress of its heal. The count starts again after a time without figures, or a change of the clock. */
export function noteHealProgress(
  step: Step,
  cluster: Cluster,
  { lastProgress: last, orderedAt }: StepProgress,
  steadySince: number,
): Pick<StepProgress, 'lastProgress'> {
  if (step.kind !== 'heal' || orderedAt === null) return {};
  const current = measure(step, cluster);
  if (current === null || last == null || onThisClock(last.at, { steadySince }, current.at) !== last.at)
    return { lastProgress: current };
  if (current.at - last.at < noteEveryMs) return {};
  const fallen = fallenFigures(current, last);
  const risen = figures.filter((figure) => current[figure] - last[figure] >= leastChange[figure].rise);
  const changed = [...fallen, ...risen];
  if (changed.length === 0) return {};
  const next = { ...last, at: fallen.length > 0 ? current.at : last.at };
  for (const figure of changed) next[figure] = current[figure];
  return { lastProgress: next };
}

/** The time of the last progress of a heal that is stuck, ms since 1970; null for any other step. */
export function stuckSince(step: Step, cluster: Cluster, { lastProgress }: StepProgress): number | null {
  if (step.kind !== 'heal' || lastProgress == null || cluster.now - lastProgress.at < stuckAfterMs)
    return null;
  const current = measure(step, cluster);
  return current === null || fallenFigures(current, lastProgress).length > 0 ? null : lastProgress.at;
}

/** Null if a figure is unknown, or if the heal cannot run. */
function measure(step: StepOf<'heal'>, cluster: Cluster): HealProgress | null {
  const set = findSet(step, cluster);
  if (set === undefined || isHealingOff(set.volume) || !set.bricks.every(isMeasured)) return null;
  const missing = (amountOf: (brick: ClusterBrick) => number) =>
    Math.max(...set.others.map(amountOf)) - amountOf(set.member);
  return {
    at: cluster.now,
    pending: Math.max(...set.bricks.map(pendingOf)),
    missingFiles: Math.max(
      0,
      missing(({ seen }) => estimateFiles(seen?.held ?? [])),
    ),
    missingBytes: missing(({ filesystem }) => (filesystem?.sizeBytes ?? 0) - (filesystem?.freeBytes ?? 0)),
  };
}

function isMeasured(brick: ClusterBrick): boolean {
  return (
    isSeenUp(brick) &&
    brick.filesystem !== null &&
    brick.seen?.held != null &&
    pendingOf(brick) < mostPendingHeals
  );
}

/** If possible, without the files that clients are just writing. */
function pendingOf({ seen }: ClusterBrick): number {
  return seen?.lingeringHeals ?? seen?.pendingHeals ?? 0;
}

function fallenFigures(current: HealProgress, last: HealProgress): typeof figures {
  return figures.filter((figure) => last[figure] - current[figure] >= leastChange[figure].fall);
}
