// Places a new volume on disks of its own if they suffice, even if it then needs more subvolumes or, without a given size, gets less space.
// Volumes on one disk fill each other.
import type { ClusterSlot } from '../cluster/cluster.ts';
import { type Placement, placeLargest, placeVolume, type Sized } from './place-bricks.ts';
import type { NewVolume, PlacementGround } from './placement-request.ts';
import { volumesOnDisk } from './volumes-on-disk.ts';

/** With the first of `sizes` (bytes, largest first) that fits. */
export function placeNewVolume(
  ground: PlacementGround,
  volume: Omit<NewVolume, 'sizeBytes'>,
  sizes: readonly [number, ...number[]],
): Sized {
  const placeOn = (allowed: PlacementGround): Sized =>
    placeLargest((sizeBytes) => placeVolume(allowed, { ...volume, sizeBytes }), sizes);
  const planned = ground.reserved.filter(({ isProposal }) => !isProposal);
  const isShared = (slot: ClusterSlot): boolean => volumesOnDisk(ground.cluster, slot, planned).length > 0;
  const anywhere = placeOn(ground);
  const { sets, missing } = anywhere.placement;
  if (missing !== null || !sets.some(({ bricks }) => bricks.some(({ slot }) => isShared(slot))))
    return anywhere;
  const empty = ground.cluster.slots.filter((slot) => !isShared(slot));
  // A search that fails tries every number of subvolumes, which takes half a second with 1,000 slots.
  if (!maySuffice(empty, volume.shape, Math.min(...sizes))) return anywhere;
  const alone = placeOn({
    ...ground,
    whyUnwanted: (slot) =>
      ground.whyUnwanted?.(slot) ??
      (isShared(slot) ? 'another volume uses its disk, and empty disks suffice' : null),
  });
  const isAsSafe = crowdingOf(alone.placement, ground) <= crowdingOf(anywhere.placement, ground);
  return alone.placement.missing === null && isAsSafe ? alone : anywhere;
}

function maySuffice(slots: readonly ClusterSlot[], shape: NewVolume['shape'], sizeBytes: number): boolean {
  const bytes = slots.reduce((sum, { filesystem }) => sum + (filesystem?.sizeBytes ?? 0), 0);
  return (
    new Set(slots.map(({ server }) => server)).size >= shape.members &&
    (bytes * shape.dataBricks) / shape.data >= sizeBytes
  );
}

/** The most bricks of one subvolume in a zone, summed over the levels of zones. */
function crowdingOf({ sets }: Placement, { cluster }: PlacementGround): number {
  const paths = new Map(cluster.servers.map(({ name, zone }) => [name, zone?.split('/') ?? []]));
  const levels = Math.max(0, ...[...paths.values()].map((path) => path.length));
  const mostAt = (level: number) =>
    sets.flatMap(({ bricks }) => {
      const zones = Map.groupBy(bricks, ({ server }) => paths.get(server)?.slice(0, level).join('/'));
      return [...zones.values()].map((members) => members.length);
    });
  return Array.from({ length: levels }, (_, at) => Math.max(0, ...mostAt(at + 1))).reduce((a, b) => a + b, 0);
}
