// Finds the free and used slots of all servers, each with the bricks on its filesystem.

import { compareText, sortedByText } from '../../../shared/lib/compare-text.ts';
import type { VolumeName } from '../../../shared/model/names.ts';
import type { Filesystem } from '../../../shared/model/report/filesystem.ts';
import { seen } from '../../../shared/model/report/section.ts';
import type { Slot } from '../../../shared/model/report/slot.ts';
import { withinPool } from '../../../shared/model/report/thin-space.ts';
import { diskOf } from '../../../shared/model/report/zfs-pool.ts';
import type { Volume, VolumeBrick } from '../../../shared/model/volume/volume.ts';
import type { ClusterServer, ClusterSlot, ClusterVolume } from '../cluster/cluster.ts';
import { bricksOf } from '../cluster/cluster.ts';
import { filesystemToBe } from '../cluster/disks/blank-disk.ts';
import { withThinPool } from '../cluster/space/thin-pools.ts';
import { filesystemOf, type Inventory, inventoryOf } from './brick-places.ts';

/** The bricks on one peer, as glusterd lists them. */
type PeerBricks = readonly { readonly volume: Volume; readonly brick: VolumeBrick }[];

/** The slots of `servers`, in their order and then by path, with the bricks of `volumes` and others that exist there. */
export function viewSlots(
  servers: readonly ClusterServer[],
  volumes: readonly ClusterVolume[],
): ClusterSlot[] {
  const bricks = volumes.flatMap((whole) =>
    bricksOf(whole).map(({ brick, server }) => ({ volume: whole.volume, brick, server })),
  );
  const byServer = Map.groupBy(bricks, ({ server }) => server);
  return servers.flatMap((server) => slotsOn(server, byServer.get(server) ?? []));
}

function slotsOn(
  { name: server, isFresh, tags, bricks, filesystems, state }: ClusterServer,
  inVolumes: PeerBricks,
): ClusterSlot[] {
  const slots = seen(state.report.sections.slots) ?? [];
  if (slots.length === 0) return [];
  const inventory = inventoryOf(bricks, filesystems, slots);
  const known = bricksOn(inventory, inVolumes);
  const byDisk = Map.groupBy(known, (brick) => brick.disk);
  const hanging = inventory.listed.filter(({ isDiskHanging }) => isDiskHanging);
  return sortedByText(slots, ({ path }) => path).map((slot) => {
    const toBe = filesystemToBe(slot);
    const whole = inventory.filesystems.get(slot.mountPoint) ?? (toBe && withThinPool(toBe, state.report));
    const filesystem = whole && withinPool(whole);
    return {
      server,
      slot,
      tags: tags.length === 0 ? slot.tags : [...new Set([...slot.tags, ...tags])],
      filesystem,
      isFresh,
      bricks: (filesystem === null || byDisk.has(null)
        ? known.filter((brick) => isOnSlot(brick, slot, filesystem))
        : (byDisk.get(diskOf(filesystem)) ?? [])
      ).map(({ volume, path }) => ({ volume, path })),
      ...(hanging.some(({ mountPoint }) => mountPoint === slot.mountPoint) && { isHanging: true }),
    };
  });
}

interface BrickOnDevice {
  readonly volume: VolumeName;
  readonly path: string;
  readonly disk: string | null;
}

/** These bricks and the others that the server reports: bricks that are down or belong to a deleted volume still exist there. */
function bricksOn(inventory: Inventory, inVolumes: PeerBricks): BrickOnDevice[] {
  const bricks = new Map<string, BrickOnDevice>();
  for (const { volume, brick } of inVolumes) {
    const filesystem = filesystemOf(volume, brick, inventory);
    bricks.set(brick.path, {
      volume: volume.name,
      path: brick.path,
      disk: filesystem ? diskOf(filesystem) : null,
    });
  }
  for (const { volume, path, mountPoint } of inventory.listed) {
    if (bricks.has(path)) continue;
    const filesystem = inventory.filesystems.get(mountPoint ?? '');
    bricks.set(path, { volume, path, disk: filesystem ? diskOf(filesystem) : null });
  }
  return [...bricks.values()].sort((a, b) => compareText(a.path, b.path));
}

function isOnSlot(brick: BrickOnDevice, slot: Slot, filesystem: Filesystem | null): boolean {
  if (brick.disk !== null && filesystem !== null) return brick.disk === diskOf(filesystem);
  return brick.path.startsWith(`${slot.mountPoint}/`);
}
