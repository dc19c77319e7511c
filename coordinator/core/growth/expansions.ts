// When a volume has grown, from what size to what, and where its new files go. It is read from the stored plans, so it outlasts a restart.

import { formatBytes } from '../../../shared/lib/bytes.ts';
import { atTime } from '../../../shared/lib/time.ts';
import type { PlanRecord } from '../../../shared/model/plan/plan.ts';
import type { Volume } from '../../../shared/model/volume/volume.ts';
import { freeDiskLimit } from '../../../shared/model/volume/volume.ts';
import type { ClusterVolume, Subvolume } from '../cluster/cluster.ts';
import { plansFor } from '../cluster/plan-index.ts';
import { parseSpaceLimit } from '../cluster/space/brick-space.ts';
import type { State } from '../cluster/state.ts';
import { listed } from '../cluster/wording.ts';
import { lacksLayout } from './lacks-layout.ts';

export interface Expansion {
  readonly record: PlanRecord;
  /** When the space was added, in ms since 1970. */
  readonly at: number;
  /** Whether filesystems were enlarged, and no bricks added. Their new size is an estimate. */
  readonly isInPlace: boolean;
}

/** Null unless the plan has ended and enlarged its volume. A plan that fails or is cancelled leaves the bricks that it has added. */
export function expansionOf(record: PlanRecord): Expansion | null {
  const { plan, steps, status, endedAt } = record;
  if (plan.goal.kind !== 'grow' || endedAt === null) return null;
  const adding = steps[plan.steps.findLastIndex(({ kind }) => kind === 'add-brick')];
  if (status !== 'done' && adding?.status !== 'done') return null;
  return { record, at: adding?.endedAt ?? endedAt, isInPlace: adding === undefined };
}

/** Oldest first. */
export function expansionsOf(state: Pick<State, 'plans'>, volume: Volume): Expansion[] {
  return plansFor(state, volume)
    .flatMap((record) => expansionOf(record) ?? [])
    .sort((a, b) => a.at - b.at);
}

/** `films grew from 536 MiB to 1 GiB at 2026-11-21 09:36:00Z`. */
export function describeExpansion(name: string, { record, at, isInPlace }: Expansion): string {
  const { id, before, after } = record.plan;
  const sizes = `from ${formatBytes(before.sizeBytes)} to ${isInPlace ? 'about ' : ''}${formatBytes(after.sizeBytes)}`;
  const end = record.status === 'failed' ? 'has failed' : 'was cancelled';
  return `${name} grew ${sizes} at ${atTime(at)}${record.status === 'done' ? '' : `, but the rest of ${id} ${end}`}`;
}

/** Where the new files of `cluster` go now, after `expansion`, as a clause. */
export function whereNewFilesGo(
  state: Pick<State, 'plans'>,
  { volume, subvolumes }: ClusterVolume,
  { record: { plan }, isInPlace }: Expansion,
): string {
  // A shrink, or reports from before the plan.
  const hasNewBricks = !isInPlace && subvolumes.length === plan.after.subvolumes;
  if (lacksLayout(state, volume))
    return `new files in existing directories go only to the old bricks, until you run: mortar volume rebalance ${volume.name} --layout-only`;
  const taking = subvolumes.filter((subvolume) => !isDiverted(volume, subvolume));
  // Without a subvolume above the limit, GlusterFS diverts nothing.
  if (taking.length === 0 || taking.length === subvolumes.length)
    return `new files go to ${hasNewBricks ? 'the old and the new bricks' : 'all its bricks'}`;
  const numbers = `subvolume${taking.length === 1 ? '' : 's'} ${listed(taking.map(({ index }) => `${index + 1}`))}`;
  const areNew = hasNewBricks && taking.every(({ index }) => index >= plan.before.subvolumes);
  return `new files go to ${areNew ? `the new bricks (${numbers})` : numbers}`;
}

/** Whether GlusterFS places the new files of `subvolume` elsewhere if it can, because of cluster.min-free-disk. */
export function isDiverted(volume: Volume, { sizeBytes, freeBytes }: Subvolume): boolean {
  if (sizeBytes === null || freeBytes === null) return false;
  return freeBytes < (parseSpaceLimit(freeDiskLimit(volume))?.(sizeBytes) ?? 0);
}
