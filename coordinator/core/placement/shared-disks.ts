// Law 3 for filesystems: a data brick has its filesystem to itself within its volume, and arbiters may share one that has room for them.
// GlusterFS divides the space of a filesystem among the bricks of a volume on it, but clients ignore the space of arbiters.
import { formatBytes } from '../../../shared/lib/bytes.ts';
import { counted } from '../../../shared/lib/counted.ts';
import { isBlankDisk } from '../../../shared/model/report/slot.ts';
import { isSameDisk } from '../../../shared/model/report/zfs-pool.ts';
import type { ClusterBrick, ClusterSlot } from '../cluster/cluster.ts';
import { freeFor } from '../cluster/space/root-reserve.ts';
import type { PlacementGround, PlacementRequest, Reservation } from './placement-request.ts';
import type { TreeLeaf, TreeSlot, ZoneTree } from './zone-tree.ts';

export const arbiterShare = 0.01;
/** More than one plan has subvolumes. */
const mostArbiters = 1000;

/** The expected content of a brick in a subvolume whose data bricks hold `bytes` each. */
export function contentOf(bytes: number, isArbiter: boolean): number {
  return Math.round(isArbiter ? bytes * arbiterShare : bytes);
}

/** What the volume has on the filesystem of a slot. */
export interface Occupants {
  /** Why no data brick may go there; null if the volume does not use it. */
  readonly whyNoData: string | null;
  /** Whether an arbiter of the request may join. */
  readonly isOpen: boolean;
  /** The bricks that exist, and those that plans will create. */
  readonly present: number;
  readonly planned: number;
}

export function findOccupants(
  request: PlacementRequest,
  ground: PlacementGround,
  tree: ZoneTree,
): (place: TreeSlot) => Occupants {
  const bricks = Map.groupBy(
    request.bricks.filter(({ seen }) => seen?.lostDisk === undefined),
    ({ server }) => server?.name,
  );
  const rivals = Map.groupBy(
    ground.reserved.flatMap((reservation) => rivalsBy(reservation, request, tree)),
    ({ leaf }) => leaf,
  );
  return ({ slot, leaf }) => {
    const present = (bricks.get(slot.server) ?? []).filter(
      ({ filesystem }) => filesystem === null || isSameDisk(filesystem, slot.filesystem),
    );
    const planned = rivals.get(leaf) ?? [];
    const blocking = present.find(
      (member) => member.filesystem === null || !member.brick.isArbiter || member === request.replaced,
    );
    const named = blocking ?? present[0];
    const byPlan = planned.length > 0 ? 'another plan will put a brick on its filesystem' : null;
    const isWanted = request.missing.arbiters > 0;
    return {
      whyNoData: named === undefined ? byPlan : describeOccupant(named, slot, request),
      isOpen: isWanted && blocking === undefined && planned.every(({ isArbiter }) => isArbiter),
      present: present.length,
      planned: planned.length,
    };
  };
}

function describeOccupant(
  { brick, filesystem }: ClusterBrick,
  slot: ClusterSlot,
  { volume }: PlacementRequest,
): string {
  if (filesystem === null) return `the filesystem of the brick ${slot.server}:${brick.path} is unknown`;
  const disk = filesystem.zfsPool ? `ZFS pool ${filesystem.zfsPool.name}` : 'filesystem';
  return `its ${disk} already holds the brick ${brick.path} of ${volume}`;
}

/** A whole disk is for one brick, so no other may use it while it is being formatted. */
function rivalsBy(
  { server, mountPoint, volume, arbiterPath, isProposal }: Reservation,
  request: PlacementRequest,
  tree: ZoneTree,
): { leaf: TreeLeaf | null; isArbiter: boolean }[] {
  const own = isProposal
    ? undefined
    : tree.slots.get(server)?.find(({ slot }) => slot.slot.mountPoint === mountPoint);
  if (own === undefined) return [];
  if (isBlankDisk(own.slot.slot)) return [{ leaf: own.leaf, isArbiter: false }];
  return volume === request.volume ? [{ leaf: own.leaf, isArbiter: arbiterPath !== undefined }] : [];
}

/**
 * How many more arbiters fit on a slot beside its `occupants`, and why not more. The filesystem needs a hundredth of the size of a data
 * brick for each, and must stay above the thresholds when the new ones have as many files as the fullest subvolume.
 */
export function roomForArbiters(
  { slot, leaf }: TreeSlot,
  { present, planned }: Occupants,
  request: PlacementRequest,
  { minFreePercent, minFreeInodesPercent = 0 }: PlacementGround,
): { count: number; reason: string } {
  const { sizeBytes = 0, inodes = 0, inodesFree = 0 } = slot.filesystem ?? {};
  const { volume, likeBytes, mustHoldBytes, expectedBytes, arbiterInodes } = request;
  const times = (has: number, each: number): number => (each > 0 ? Math.floor(has / each) : mostArbiters);
  const spareBytes = freeFor(request, slot) - (leaf?.reservedBytes ?? 0) - (sizeBytes * minFreePercent) / 100;
  const spareInodes = inodesFree - Math.ceil((inodes * minFreeInodesPercent) / 100) - planned * arbiterInodes;
  const leastSize = (likeBytes ?? mustHoldBytes) * arbiterShare;
  const bytes = contentOf(expectedBytes, true);
  const bySize = times(sizeBytes, leastSize) - present - planned;
  const byBytes = times(spareBytes, bytes);
  const byInodes = inodes === 0 ? mostArbiters : times(spareInodes, arbiterInodes);
  const count = Math.min(bySize, byBytes, byInodes, isBlankDisk(slot.slot) ? 1 : mostArbiters);
  const lack =
    count === bySize
      ? `each needs ${formatBytes(Math.ceil(leastSize))} of its ${formatBytes(sizeBytes)}`
      : count === byBytes
        ? `another needs ${formatBytes(bytes)} above the threshold of free space`
        : `another needs ${arbiterInodes} inodes above the threshold of free inodes`;
  return {
    count,
    reason: `its filesystem is for ${counted(present + planned, 'arbiter')} of ${volume}, and ${lack}`,
  };
}
