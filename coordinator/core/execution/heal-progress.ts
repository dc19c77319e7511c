// Notices that a heal makes no progress. GlusterFS retries some files forever, such as those in split-brain, and reports no error.
import { minuteMs } from '../../../shared/lib/time.ts';
import { estimateFiles } from '../../../shared/model/brick.ts';
import type { HealProgress, StepProgress } from '../../../shared/model/plan.ts';
import type { Step, StepOf } from '../../../shared/model/step.ts';
import type { Cluster, ClusterBrick } from '../cluster/cluster.ts';
import { findSet, isSeenUp } from './heal-rule.ts';

/** Three times the longest pause of the self-heal daemon. */
const stuckAfterMs = 30 * minuteMs;
/** Each note is a synced write of the whole plan. */
const noteEveryMs = minuteMs;
/** The servers measure their disks at different moments, so smaller differences can come from clients. */
const leastBytes = 64 * 1024 ** 2;

/** The change to a running step that stores the progress of its heal; null if there is nothing to store. */
export function noteHealProgress(
  step: Step,
  cluster: Cluster,
  { lastProgress }: StepProgress,
): Pick<StepProgress, 'lastProgress'> | null {
  if (step.kind !== 'heal' || Math.abs(cluster.now - (lastProgress?.at ?? 0)) < noteEveryMs) return null;
  const current = measure(step, cluster);
  if (current === null) return null;
  if (lastProgress === undefined || lastProgress.at > current.at) return { lastProgress: current };
  return isBetter(current, lastProgress) ? { lastProgress: withLowest(current, lastProgress) } : null;
}

/** The time of the last progress of a heal that is stuck, ms since 1970; null for any other step. */
export function stuckSince(step: Step, cluster: Cluster, { lastProgress }: StepProgress): number | null {
  if (step.kind !== 'heal' || lastProgress === undefined || cluster.now - lastProgress.at < stuckAfterMs)
    return null;
  const current = measure(step, cluster);
  return current === null || isBetter(current, lastProgress) ? null : lastProgress.at;
}

/** Null if a figure is unknown. */
function measure(step: StepOf<'heal'>, cluster: Cluster): HealProgress | null {
  const set = findSet(step, cluster);
  if (set === undefined || !set.bricks.every(isMeasured)) return null;
  const missing = (amountOf: (brick: ClusterBrick) => number) =>
    Math.max(...set.others.map(amountOf)) - amountOf(set.member);
  return {
    at: cluster.now,
    pending: Math.max(...set.bricks.map(({ seen }) => seen?.pendingHeals ?? 0)),
    missingFiles: Math.max(
      0,
      missing(({ seen }) => estimateFiles(seen?.held ?? [])),
    ),
    missingBytes: missing(({ filesystem }) => (filesystem?.sizeBytes ?? 0) - (filesystem?.freeBytes ?? 0)),
  };
}

function isMeasured(brick: ClusterBrick): boolean {
  return isSeenUp(brick) && brick.filesystem !== null && brick.seen?.held != null;
}

/** While one large file is healed, only the bytes change. On an arbiter, they hardly do. */
function isBetter(current: HealProgress, last: HealProgress): boolean {
  return (
    current.pending < last.pending ||
    current.missingFiles < last.missingFiles ||
    current.missingBytes < last.missingBytes - leastBytes
  );
}

/** Clients make the differences rise and fall, so only the lowest count. The heal itself adds pending heals for each directory. */
function withLowest(current: HealProgress, last: HealProgress): HealProgress {
  return {
    ...current,
    missingFiles: Math.min(current.missingFiles, last.missingFiles),
    missingBytes: Math.min(current.missingBytes, last.missingBytes),
  };
}
