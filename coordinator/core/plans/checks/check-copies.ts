// Checks the places of the third bricks of a replica 2 volume, at the approval and again at the order.
import type { AddCopies } from '../../../../shared/model/plan/add-copies.ts';
import { placeOf } from '../../../../shared/model/plan/brick-name.ts';
import { poolOf } from '../../pool/pool.ts';
import { checkAllowed, checkHostNames } from './check-allowed.ts';
import { checkSet, needsOfCopy } from './check-place.ts';
import { checkSlot, earlierOnDisk, type SlotContext } from './check-slot.ts';
import { checkBrickCount } from './check-steps.ts';
import { brokenIf, type Violation } from './violation.ts';

export function checkCopies({ bricks, isArbiter }: AddCopies, context: SlotContext): Violation[] {
  const { cluster, volume } = context;
  const places = bricks.map(placeOf);
  const earlier = earlierOnDisk(places, cluster);
  const isShared = places.some(({ path }, index) =>
    earlier[index]?.some((other) => !isArbiter || other.path === path),
  );
  return [
    ...brokenIf(volume.volume.replicaCount !== 2, 6, `${volume.volume.name} is not a replica 2 volume`),
    ...checkBrickCount(volume.volume, 2 * bricks.length),
    ...brokenIf(isShared, 3, 'two new bricks would share a filesystem'),
    ...checkAllowed(places, context),
    ...checkHostNames(bricks, context),
    ...bricks.flatMap((brick, index) => {
      const pair = volume.subvolumes[index]?.bricks ?? [];
      const asked = { ...needsOfCopy(pair, isArbiter), brick: placeOf(brick), pool: poolOf(cluster, volume) };
      const besidesArbiters = isArbiter ? (earlier[index]?.length ?? 0) : 0;
      return [...checkSlot({ ...asked, besidesArbiters }, context), ...checkSet(brick, pair, context)];
    }),
  ];
}
