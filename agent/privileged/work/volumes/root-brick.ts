// What the verbs need for a brick on the root filesystem. GlusterFS accepts one only with `force`: --wignore-partition applies to
// reset-brick alone. `force` skips three more checks, which Mortar makes itself: that a brick is not a mount point and not part of a volume
// (make-brick-directory.ts), and that a subvolume has no two bricks on one server (brick-sets.ts).

import { dirname } from 'node:path';
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import { isRootSlot } from '../../../../shared/model/report/slot.ts';
import { findMissingDisk, type PlaceEdges } from '../../disks/missing-disks.ts';
import type { VolumeInfo } from '../../gluster/parse-volume-info.ts';
import { type Applied, problemOfChange, type StepEdges } from '../verb.ts';

/** Whether an operator has permitted a brick at `path` on the root filesystem. The place of a disk is never meant, even if it is unmounted. */
export async function isOfferedOnRoot(path: string, edges: PlaceEdges): Promise<boolean> {
  return (
    edges.slots().some((slot) => isRootSlot(slot) && slot.path === dirname(path)) &&
    (await findMissingDisk(path, edges)) === null
  );
}

export function forceWords({ isForced }: StepOf<'add-brick' | 'create-volume'>): string[] {
  return isForced ? ['force'] : [];
}

/**
 * Sets the reserve of the step unless the volume has one; returns null on success. It comes before the new brick, so a crash between the
 * two leaves no root filesystem unprotected.
 */
export async function problemOfReserve(
  { reservePercent }: StepOf<'add-brick' | 'add-copies' | 'replace-brick'>,
  { name, options }: VolumeInfo,
  edges: StepEdges,
): Promise<Applied | null> {
  if (reservePercent === undefined || options['storage.reserve'] !== undefined) return null;
  return problemOfChange(['volume', 'set', name, 'storage.reserve', `${reservePercent}`], edges);
}
