// Finds earlier moves of files between the subvolumes of a volume, and proposals for new ones.

import { formatBytes } from '../../../shared/lib/bytes.ts';
import type { PlanRecord, Space } from '../../../shared/model/plan/plan.ts';
import { movesFiles, renewsLayout } from '../../../shared/model/plan/step.ts';
import type { Volume } from '../../../shared/model/volume/volume.ts';
import type { ClusterVolume } from '../cluster/cluster.ts';
import { plansFor } from '../cluster/plan-index.ts';
import { sumSpace } from '../cluster/space/volume-space.ts';
import type { State } from '../cluster/state.ts';
import type { RecordFor } from '../plans/goal-rule.ts';
import { newestOpen } from '../plans/stored-plans.ts';
import { changesLayout } from './lacks-layout.ts';
import { plansOfKind, refusalsAmong } from './past-growths.ts';

/** The done or failed plans that began a rebalance of the volume, including those at the end of a growth; sorted by end time. */
export function endedRebalances(state: State, volume: Volume): PlanRecord[] {
  return plansFor(state, volume)
    .filter((record) => record.endedAt !== null && record.status !== 'cancelled' && hasBegun(record))
    .sort((a, b) => (a.endedAt ?? 0) - (b.endedAt ?? 0));
}

function hasBegun({ plan, steps }: PlanRecord): boolean {
  if (plan.goal.kind === 'shrink' || plan.goal.kind === 'retire') return false;
  // One that fails at its layout must not be repeated at once either.
  return (
    plan.steps.some(movesFiles) &&
    plan.steps.some((step, at) => (movesFiles(step) || renewsLayout(step)) && (steps[at]?.attempts ?? 0) > 0)
  );
}

/**
 * The last rebalance of the volume that an operator refused within `refusalMs` before `now`, or undefined: the proposal, or the plan that was
 * moving files, whatever its goal. A fix-layout moves none, so its refusal does not count.
 */
export function lastRefusedRebalance(state: State, volume: Volume, now: number): PlanRecord | undefined {
  return refusalsAmong(plansFor(state, volume), now).find((record) => {
    const { goal } = record.plan;
    return (goal.kind === 'rebalance' && !goal.isLayoutOnly) || hasBegun(record);
  });
}

/** Whether subvolumes were added since the last rebalance, which has succeeded. They certainly take files. */
export function hasGrownSinceRebalance(state: State, { volume, subvolumes }: ClusterVolume): boolean {
  const last = endedRebalances(state, volume).at(-1);
  return last?.status === 'done' && last.plan.after.subvolumes < subvolumes.length;
}

/** A rebalance that moved less than this share of the expected bytes cannot move more. */
const leastMovedShare = 0.25;

/** Whether the plan, which has ended, moved what it should, as far as known: another one may then help again. */
export function hasHelped({ status, plan, steps }: PlanRecord): boolean {
  if (status !== 'done') return false;
  // New bricks always take files.
  if (plan.goal.kind === 'grow') return true;
  const moved = movedBytesOf(steps);
  return moved !== undefined && moved >= (plan.balance?.movingBytes ?? 0) * leastMovedShare;
}

/**
 * Why another rebalance of the volume would be useless, in one sentence; null if it may help. Gluster moves a file only to where its layout
 * places it, and the layout depends only on sizes. Growing files, and other volumes on the same disks, keep a subvolume full until new
 * bricks change the layout. With `isForInodes`, the number of files matters, not their size.
 */
export function whyUseless(
  state: State,
  { volume, subvolumes }: ClusterVolume,
  isForInodes = false,
): string | null {
  const last = endedRebalances(state, volume).at(-1);
  if (last?.status !== 'done' || hasOtherLayout(last.plan.after, subvolumes)) return null;
  if (isForInodes) return 'the last rebalance has already moved the files to where the layout has them';
  const expected = last.plan.balance?.movingBytes;
  if (expected === undefined) return null;
  const moved = movedBytesOf(last.steps);
  if (moved === undefined || hasHelped(last)) return null;
  return `the last rebalance moved only ${formatBytes(moved)} of ${formatBytes(expected)}: the other files are in use, or where the layout has them`;
}

/** Whether a plan has fixed the layout for the subvolumes as they are. Another fix-layout would delay the first move by hours. */
export function hasPresentLayout(state: State, { volume, subvolumes }: ClusterVolume): boolean {
  const last = plansFor(state, volume)
    .filter(
      ({ plan, endedAt, startedAt }) =>
        endedAt !== null && startedAt !== null && plan.steps.some(changesLayout),
    )
    .sort((a, b) => (a.endedAt ?? 0) - (b.endedAt ?? 0))
    .at(-1);
  // A retirement has no sizes of its volumes.
  const isOfVolume = last?.plan.goal.kind === 'grow' || last?.plan.goal.kind === 'rebalance';
  if (!isOfVolume || hasOtherLayout(last.plan.after, subvolumes)) return false;
  return last.plan.steps.some(({ kind }, at) => kind === 'fix-layout' && last.steps[at]?.status === 'done');
}

/** The layout depends on the number and the sizes of the subvolumes. Sizes vary a little with the metadata of filesystems. */
function hasOtherLayout(then: Space, subvolumes: ClusterVolume['subvolumes']): boolean {
  const sizeBytes = sumSpace(subvolumes)?.sizeBytes ?? then.sizeBytes;
  return then.subvolumes !== subvolumes.length || Math.abs(sizeBytes - then.sizeBytes) > 0.1 * then.sizeBytes;
}

function movedBytesOf(steps: PlanRecord['steps']): number | undefined {
  const counts = steps.flatMap(({ movedBytes }) => movedBytes ?? []);
  return counts.length === 0 ? undefined : counts.reduce((sum, bytes) => sum + bytes, 0);
}

/** The newest proposal to move files of the volume, or undefined. */
export function openRebalance(state: State, volume: Volume): RecordFor<'rebalance'> | undefined {
  return newestOpen(plansOfKind(state, volume, 'rebalance').filter(({ plan }) => !plan.goal.isLayoutOnly));
}

/** Small moves spend most of their time searching for files, so they say nothing about one that is this many times larger. */
const mostScale = 100;

/** How long `bytes` take to move between the subvolumes of `volume`, at the rate of the largest earlier move; null if unknown. */
export function expectedMoveMs(state: State, volume: Volume, bytes: number): number | null {
  const moves = plansFor(state, volume).flatMap(movesOf);
  const [largest] = moves.sort((a, b) => b.bytes - a.bytes || a.ms - b.ms);
  if (largest === undefined || bytes > mostScale * largest.bytes) return null;
  return Math.round((largest.ms * bytes) / largest.bytes);
}

function movesOf({ steps }: PlanRecord): { bytes: number; ms: number }[] {
  return steps.flatMap(({ movedBytes = 0, firstOrderedAt, endedAt }) => {
    if (movedBytes === 0 || firstOrderedAt === undefined || endedAt === null) return [];
    const ms = endedAt - firstOrderedAt;
    // The duration is invalid if the clock was set back meanwhile.
    return ms > 0 ? [{ bytes: movedBytes, ms }] : [];
  });
}
