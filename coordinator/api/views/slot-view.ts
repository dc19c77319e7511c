// A slot as the API returns it, PURE: its filesystem, its bricks, and why it is unusable, if it is.

import { type Static, Type } from 'typebox';
import { AbsolutePath, ServerName, VolumeName } from '../../../shared/model/names.ts';
import { SlotDisk } from '../../../shared/model/report/disk.ts';
import { isBlankDisk, Slot } from '../../../shared/model/report/slot.ts';
import { ThinLimit } from '../../../shared/model/report/thin-pool.ts';
import { ZfsPool } from '../../../shared/model/report/zfs-pool.ts';
import { Nullable } from '../../../shared/model/schema.ts';
import type { Volume } from '../../../shared/model/volume/volume.ts';
import { type Cluster, type ClusterSlot, serverNamed } from '../../core/cluster/cluster.ts';
import { disksUnder } from '../../core/cluster/disks/server-disks.ts';
import { openPlans } from '../../core/cluster/plan-index.ts';
import { brickSpace } from '../../core/cluster/space/brick-space.ts';
import { freeFor } from '../../core/cluster/space/root-reserve.ts';
import { fullPercent } from '../../core/growth/level.ts';
import type { Reservation } from '../../core/placement/placement-request.ts';
import { plannedPlaces } from '../../core/placement/reservations.ts';
import { whyUnusable } from '../../core/placement/unusable-slot.ts';
import type { Current } from '../../loop/current.ts';
import { Amount, Count } from './page.ts';
import { Standing, standing } from './standing.ts';

const { path, mountPoint, tags, problem, keepFreePercent } = Slot.properties;

export const SlotView = Type.Object({
  server: ServerName,
  path,
  mountPoint,
  standing: Standing,
  /** Tags of the slot and its server. */
  tags,
  /** Why no brick can be placed here. Null if its server reports no problem. */
  problem,
  /** The declared disk of the slot, which may still need formatting. Null if none was declared. */
  disk: Nullable(SlotDisk),
  /** Only for a slot on the root filesystem: the share that is kept for the system. */
  keepFreePercent,
  isFresh: Type.Boolean(),
  device: Nullable(Type.String()),
  /** The known serial numbers of its disks. With LVM or RAID, it can have several. */
  serials: Type.Array(Type.String()),
  filesystemType: Nullable(Type.String()),
  /** Size of the filesystem. For a blank disk, its expected size. */
  sizeBytes: Amount,
  freeBytes: Amount,
  /** Only for a slot in a thin pool, which limits both sizes. Other slots may use the same space. */
  thinPool: Type.Optional(ThinLimit),
  /** Only for a dataset of ZFS. All datasets of a pool share its free space. */
  zfsPool: Type.Optional(ZfsPool),
  /** The part of the free space that Gluster reserves. Null if unknown. */
  reservedBytes: Amount,
  inodesFree: Amount,
  /** Bricks of all volumes on the same filesystem. */
  bricks: Type.Array(Type.Object({ volume: VolumeName, path: AbsolutePath })),
  /** Bricks that plans will create here, with their expected usage. `isProposal` is true until the plan is approved. */
  planned: Type.Array(Type.Object({ volume: VolumeName, bytes: Count, isProposal: Type.Boolean() })),
});
export type SlotView = Static<typeof SlotView>;

/** Returns slots with the space of their filesystems and the planned bricks. */
export function viewSlots(slots: readonly ClusterSlot[], { state, cluster }: Current): SlotView[] {
  const planned = Map.groupBy(plannedPlaces(openPlans(state), cluster), keyOf);
  const volumes = new Map(cluster.volumes.map(({ volume }) => [volume.name, volume]));
  return slots.map((slot) => ({
    ...viewSlot(slot),
    standing: slotStanding(slot),
    serials: serialsOf(slot, cluster),
    reservedBytes: reserveOn(slot, volumes),
    planned: (planned.get(keyOf({ server: slot.server, mountPoint: slot.slot.mountPoint })) ?? []).map(
      ({ volume, bytes, isProposal }) => ({ volume: volume as VolumeName, bytes, isProposal }),
    ),
  }));
}

const keyOf = ({ server, mountPoint }: Pick<Reservation, 'server' | 'mountPoint'>) =>
  `${server} ${mountPoint}`;

/** Whether the slot can take a brick. That of an offline server counts if it had no problem. */
export function isUsable(slot: ClusterSlot): boolean {
  return slotStanding(slot).severity !== 'warning';
}

function slotStanding(whole: ClusterSlot): Standing {
  const {
    slot: { problem, disk },
    isFresh,
    filesystem,
  } = whole;
  const reason = problem?.sentence ?? (isFresh ? whyUnusable(whole) : null);
  if (reason !== null) return standing('unusable', 'warning', { reason });
  if (!isFresh) return standing('stale', 'quiet');
  if (filesystem && 100 * filesystem.freeBytes < fullPercent * filesystem.sizeBytes)
    return standing('full', 'warning');
  if (disk?.state !== 'blank') return standing('ok', 'good');
  return standing('blank', 'quiet', {
    reason: `blank disk ${disk.device}, to be formatted for its first brick`,
  });
}

function serialsOf({ server: name, slot }: ClusterSlot, cluster: Cluster): string[] {
  const server = serverNamed(cluster, name);
  const disks = server === undefined ? [] : disksUnder(server, slot);
  return [...new Set(disks.flatMap(({ serials }) => serials.slice(0, 1)))];
}

/** Bricks on one filesystem share its free space, so the largest of their reserves applies to all of them. */
function reserveOn(slot: ClusterSlot, volumes: ReadonlyMap<string, Volume>): number | null {
  const { filesystem, bricks } = slot;
  if (filesystem === null) return null;
  const keptBytes = filesystem.isRoot ? filesystem.freeBytes - freeFor({ options: {} }, slot) : 0;
  const reserves = bricks.map(
    ({ volume }) => brickSpace(volumes.get(volume) ?? { options: {} }, filesystem)?.reservedBytes ?? null,
  );
  return reserves.reduce<number | null>(
    (most, reserve) => (most === null || reserve === null ? null : Math.max(most, reserve)),
    keptBytes,
  );
}

function viewSlot({ server, slot, tags, filesystem, isFresh, bricks }: ClusterSlot) {
  const isBlank = isBlankDisk(slot);
  return {
    server,
    path: slot.path,
    mountPoint: slot.mountPoint,
    tags: [...tags],
    problem: slot.problem,
    disk: slot.disk ?? null,
    ...(slot.keepFreePercent !== undefined && { keepFreePercent: slot.keepFreePercent }),
    isFresh,
    device: filesystem?.device ?? null,
    filesystemType: isBlank ? null : (filesystem?.type ?? null),
    sizeBytes: filesystem?.sizeBytes ?? null,
    freeBytes: filesystem?.freeBytes ?? null,
    ...(filesystem?.thinPool && { thinPool: filesystem.thinPool }),
    ...(filesystem?.zfsPool && { zfsPool: filesystem.zfsPool }),
    inodesFree: !isBlank && filesystem?.inodes ? filesystem.inodesFree : null,
    bricks: bricks.map((brick) => ({ volume: brick.volume, path: brick.path as AbsolutePath })),
  };
}
