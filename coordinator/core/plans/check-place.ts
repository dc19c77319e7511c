// Checks that the place of a replacing brick can hold what the heal copies to it.
import { placeOf } from '../../../shared/model/plan/goal.ts';
import type { StepOf } from '../../../shared/model/plan/step.ts';
import type { ClusterBrick, ClusterVolume } from '../cluster/cluster.ts';
import { livingMembers, poolOf } from '../pool/pool.ts';
import { type BrickInSet, filledHoleBytes } from '../redundancy/brick-in-set.ts';
import { checkSlot, type SlotContext } from './check-slot.ts';
import type { Violation } from './violation.ts';

/** `besidesBytes` is what earlier moves of the plan add to the same filesystem. */
export function checkPlace(
  step: StepOf<'replace-brick'>,
  found: BrickInSet,
  context: SlotContext,
  besidesBytes = 0,
): Violation[] {
  const { member, others } = found;
  const { isArbiter } = member.brick;
  const sizes = others.flatMap(({ brick, sizeBytes }) => (brick.isArbiter ? [] : (sizeBytes ?? [])));
  const inodes = others.map(({ filesystem: fs }) => (fs === null ? 0 : fs.inodes - fs.inodesFree));
  const holeBytes =
    step.mountPoint === '/' ? filledHoleBytes(context.volume, others) : holesToFit(context.volume, found);
  const asked = {
    brick: placeOf(step.new),
    isArbiter,
    holdsBytes: mostHeld(others) + holeBytes,
    holdsInodes: Math.max(0, ...inodes),
    // An arbiter needs room for one inode per file. A data brick may be smaller than the others, which makes its set smaller.
    likeBytes: sizes.length === 0 || !isArbiter ? null : Math.min(...sizes),
    old: step.old,
    besidesBytes,
    // Reports of dead servers, and of other members about them, do not count.
    pool: livingMembers(poolOf(context.cluster, context.volume)),
  };
  return checkSlot(asked, context);
}

/** A brick that is down may be replaced by a disk without room for the holes of sparse files. */
export function holesToFit(volume: ClusterVolume, { member, others }: BrickInSet): number {
  return member.isUp === false ? 0 : filledHoleBytes(volume, others);
}

/** The bytes on the fullest data brick among `bricks`. */
export function mostHeld(bricks: readonly ClusterBrick[]): number {
  return Math.max(0, ...bricks.map(({ brick, heldBytes }) => (brick.isArbiter ? 0 : (heldBytes ?? 0))));
}

/** Whether the usage of the brick includes the files of another volume. */
export function sharesFilesystem({ server, seen }: ClusterBrick): boolean {
  const neighbours = (server?.bricks ?? []).filter(({ mountPoint }) => mountPoint === seen?.mountPoint);
  return neighbours.some(({ volumeId }) => volumeId !== seen?.volumeId);
}
