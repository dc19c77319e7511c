// Checks the place of a brick that joins a subvolume: it must hold what the heal copies to it, and be apart from the other bricks.

import type { ServerName } from '../../../../shared/model/names.ts';
import { type NewBrick, placeOf } from '../../../../shared/model/plan/brick-name.ts';
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import { brickSpec, type ClusterBrick, type ClusterVolume, serverNamed } from '../../cluster/cluster.ts';
import { inodesToCopy } from '../../cluster/space/used-inodes.ts';
import { livingMembers, poolOf } from '../../pool/pool.ts';
import { type BrickInSet, filledHoleBytes } from '../../redundancy/brick-in-set.ts';
import type { VolumeInCluster } from '../policy-of.ts';
import { checkZones, offeringServers } from './check-allowed.ts';
import { checkSlot, type PlannedBrick, type SlotContext } from './check-slot.ts';
import { brokenIf, type Violation } from './violation.ts';

/** `besidesBytes` is what earlier moves of the plan add to the same filesystem. */
export function checkPlace(
  step: StepOf<'replace-brick'>,
  found: BrickInSet,
  context: SlotContext,
  besidesBytes = 0,
): Violation[] {
  const { member, others } = found;
  const holeBytes =
    step.mountPoint === '/' ? filledHoleBytes(context.volume, others) : holesToFit(context.volume, found);
  const asked = {
    brick: placeOf(step.new),
    ...needsOfCopy(others, member.brick.isArbiter, holeBytes),
    old: step.old,
    besidesBytes,
    // Reports of dead servers, and of other members about them, do not count.
    pool: livingMembers(poolOf(context.cluster, context.volume)),
  };
  return checkSlot(asked, context);
}

/** What a brick needs that is healed from `others`. */
export function needsOfCopy(
  others: readonly ClusterBrick[],
  isArbiter: boolean,
  holeBytes = 0,
): Omit<PlannedBrick, 'brick' | 'pool'> {
  const sizes = others.flatMap(({ brick, sizeBytes }) => (brick.isArbiter ? [] : (sizeBytes ?? [])));
  return {
    isArbiter,
    holdsBytes: mostHeld(others) + holeBytes,
    holdsInodes: inodesToCopy(others),
    // An arbiter needs room for one inode per file. A data brick may be smaller than the others, which makes its set smaller.
    likeBytes: sizes.length === 0 || !isArbiter ? null : Math.min(...sizes),
  };
}

/** Law 3 for a brick that joins `others`. The zone of a server that is `leaving` does not count. */
export function checkSet(
  added: NewBrick,
  others: readonly ClusterBrick[],
  context: VolumeInCluster & { readonly leaving?: ServerName },
): Violation[] {
  const { cluster, volume, leaving } = context;
  const uuid = serverNamed(cluster, placeOf(added).host)?.gluster?.uuid;
  const violations = others.flatMap(({ brick }) => {
    const sentence = `${brickSpec(added)} would be on the server of ${brickSpec(brick)}, of the same subvolume`;
    return brokenIf(brick.peer === uuid, 3, sentence);
  });
  // A dead server offers no other zone.
  const offering = offeringServers(livingMembers(poolOf(cluster, volume)), context, leaving);
  const size = others.length + 1;
  // The remaining bricks may have shared a zone before. Only a conflict with the new brick is a violation.
  const places = others.map(({ brick, server }) => ({ host: server?.name ?? brick.host, path: brick.path }));
  if (checkZones([places], size, cluster, offering).length > 0) return violations;
  return [...violations, ...checkZones([[...places, placeOf(added)]], size, cluster, offering)];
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
