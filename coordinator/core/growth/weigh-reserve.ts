// What an expansion onto a root slot does to the space of a volume: its storage.reserve applies to all bricks, old and new.
import type { Space } from '../../../shared/model/plan/plan.ts';
import { dataBricksPerSubvolume } from '../../../shared/model/volume/volume.ts';
import type { ClusterVolume } from '../cluster/cluster.ts';
import { brickSpace } from '../cluster/space/brick-space.ts';
import { freeFor, reserveOption } from '../cluster/space/root-reserve.ts';
import { fullestOf, spaceOf, viewSubvolume } from '../cluster/space/volume-space.ts';
import { inPercent } from '../cluster/wording.ts';
import { addSpace } from '../placement/brick-set.ts';
import type { Placement } from '../placement/place-bricks.ts';
import { reserveFor, reserveForAdded } from '../plans/root-steps.ts';
import type { Growth } from './size-growth.ts';

export interface ReserveEffect {
  /** The existing subvolumes, with the reserve that the expansion sets. */
  readonly reserved: ClusterVolume;
  readonly after: Space;
  readonly notes: readonly string[];
}

export function weighReserve({ volume: whole, before }: Growth, { sets, added }: Placement): ReserveEffect {
  const chosen = sets.flatMap(({ bricks }) => bricks);
  const { reservePercent } = reserveForAdded(whole, chosen);
  const needed = reserveFor(whole.volume, chosen).reservePercent;
  const postponed = `${whole.volume.name} is too full for a ${reserveOption} of ${needed}%, so clients can fill the new root filesystems too: set that option after a rebalance`;
  const notes = needed === reservePercent ? [] : [postponed];
  if (reservePercent === undefined) return { reserved: whole, after: addSpace(before, added), notes };
  const reserved = withReserve(whole, reservePercent);
  const { volume, space, fullest } = reserved;
  const frees = sets.map(({ bricks }) =>
    Math.min(...bricks.filter(({ isArbiter }) => !isArbiter).map(({ slot }) => freeFor(volume, slot))),
  );
  const freeBytes = frees.reduce((sum, free) => sum + free, 0) * dataBricksPerSubvolume(volume);
  const harm = `the new ${reserveOption} lowers the free space of the fullest subvolume from ${inPercent(whole.fullest?.freePercent ?? 0)} to ${inPercent(fullest?.freePercent ?? 0)}: writes to its files fail when that is used up`;
  return { reserved, after: addSpace(space ?? before, { ...added, freeBytes }), notes: [...notes, harm] };
}

function withReserve(whole: ClusterVolume, percent: number): ClusterVolume {
  const volume = { ...whole.volume, options: { ...whole.volume.options, [reserveOption]: `${percent}` } };
  const subvolumes = whole.subvolumes.map(({ index, bricks }) => {
    const members = bricks.map((member) => ({
      ...member,
      ...(member.filesystem && brickSpace(volume, member.filesystem, member.sharedBy)),
    }));
    return viewSubvolume(index, members, dataBricksPerSubvolume(volume));
  });
  return { ...whole, volume, subvolumes, space: spaceOf(volume, subvolumes), fullest: fullestOf(subvolumes) };
}
