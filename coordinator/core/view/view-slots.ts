// Finds the free and used slots of all servers, each with the bricks on its filesystem.
import { compareText, sortedByText } from '../../../shared/lib/compare-text.ts';
import { keepLast, memoize, memoizeLast } from '../../../shared/lib/memoize.ts';
import type { PeerUuid, ServerName, VolumeName } from '../../../shared/model/names.ts';
import type { Filesystem } from '../../../shared/model/report/filesystem.ts';
import { seen } from '../../../shared/model/report/section.ts';
import type { Slot } from '../../../shared/model/report/slot.ts';
import { subvolumesOf, type Volume, type VolumeBrick } from '../../../shared/model/volume/volume.ts';
import { filesystemToBe } from '../cluster/blank-disk.ts';
import type { ClusterServer, ClusterSlot, ClusterVolume } from '../cluster/cluster.ts';
import { searchChanged } from '../cluster/collect-changed.ts';
import { filesystemOf, type Inventory, inventoryOf, type Owners } from './brick-places.ts';

/** The bricks of one volume on one peer, as glusterd lists them. */
type PeerBricks = readonly { readonly volume: Volume; readonly brick: VolumeBrick }[];

/** The slots of `servers`, in their order and then by path, with the bricks of `volumes` and others that exist there. */
export function viewSlots(
  servers: readonly ClusterServer[],
  volumes: readonly ClusterVolume[],
  { places, contents }: Owners,
): ClusterSlot[] {
  const byPeer = bricksByPeer(...volumes.map(({ volume }) => volume));
  const names = contents.map((owner) => owner?.server.name);
  return slotsOf(servers, bricksByServer(places, byPeer, ...names));
}

const slotsOf = searchChanged(
  (server: ClusterServer, byServer: ReadonlyMap<ServerName, readonly PeerBricks[]>) => {
    const { name, isFresh, tags, bricks, filesystems, state } = server;
    const slots = seen(state.report.sections.slots) ?? [];
    if (slots.length === 0) return [];
    const inventory = inventoryOf(bricks, filesystems);
    return slotsOn(slots, name, isFresh, tags, inventory, ...(byServer.get(name) ?? []));
  },
);

/** `names` has the server for each of the `places`. Cached: beats change none of this. */
const bricksByServer = keepLast(
  (
    places: Owners['places'],
    byPeer: ReadonlyMap<PeerUuid | undefined, readonly PeerBricks[]>,
    ...names: readonly (ServerName | undefined)[]
  ) => {
    const byServer = new Map<ServerName, readonly PeerBricks[]>();
    for (const [uuid, place] of places) {
      const name = names[place];
      const bricks = byPeer.get(uuid);
      if (name === undefined || bricks === undefined) continue;
      const others = byServer.get(name);
      byServer.set(name, others === undefined ? bricks : [...others, ...bricks]);
    }
    return byServer;
  },
);

/** A list for each volume with bricks on the peer. */
const bricksByPeer = keepLast((...volumes: readonly Volume[]) =>
  Map.groupBy(volumes.flatMap(bricksIn), ([first]) => first?.brick.peer),
);

const bricksIn = memoize((volume: Volume): PeerBricks[] => {
  const bricks = subvolumesOf(volume).flatMap((members) => members.map((brick) => ({ volume, brick })));
  return [...Map.groupBy(bricks, ({ brick }) => brick.peer).values()];
});

const slotsByPath = memoize((slots: readonly Slot[]) => sortedByText(slots, ({ path }) => path));

/** Cached: slots without news of them, their disks and their bricks are the same objects in successive clusters. */
const slotsOn = memoizeLast(
  (
    slots: readonly Slot[],
    server: ServerName,
    isFresh: boolean,
    tags: readonly string[],
    inventory: Inventory,
    ...inVolumes: readonly PeerBricks[]
  ): readonly ClusterSlot[] => {
    const known = bricksOn(inventory, inVolumes.flat());
    const byDevice = Map.groupBy(known, (brick) => brick.deviceNumber);
    const hanging = inventory.listed.filter(({ isDiskHanging }) => isDiskHanging);
    return slotsByPath(slots).map((slot) => {
      const filesystem = inventory.filesystems.get(slot.mountPoint) ?? filesystemToBe(slot);
      return {
        server,
        slot,
        tags: tags.length === 0 ? slot.tags : [...new Set([...slot.tags, ...tags])],
        filesystem,
        isFresh,
        bricks: (filesystem === null || byDevice.has(null)
          ? known.filter((brick) => isOnSlot(brick, slot, filesystem))
          : (byDevice.get(filesystem.deviceNumber) ?? [])
        ).map(({ volume, path }) => ({ volume, path })),
        ...(hanging.some(({ mountPoint }) => mountPoint === slot.mountPoint) && { isHanging: true }),
      };
    });
  },
);

interface PlacedBrick {
  readonly volume: VolumeName;
  readonly path: string;
  readonly deviceNumber: string | null;
}

/** These bricks and the others that the server reports: bricks that are down or belong to a deleted volume still exist there. */
function bricksOn(inventory: Inventory, inVolumes: PeerBricks): PlacedBrick[] {
  const bricks = new Map<string, PlacedBrick>();
  for (const { volume, brick } of inVolumes) {
    const deviceNumber = filesystemOf(volume, brick, inventory)?.deviceNumber ?? null;
    bricks.set(brick.path, { volume: volume.name, path: brick.path, deviceNumber });
  }
  for (const { volume, path, mountPoint } of inventory.listed) {
    if (bricks.has(path)) continue;
    const deviceNumber = inventory.filesystems.get(mountPoint ?? '')?.deviceNumber ?? null;
    bricks.set(path, { volume, path, deviceNumber });
  }
  return [...bricks.values()].sort((a, b) => compareText(a.path, b.path));
}

function isOnSlot(brick: PlacedBrick, slot: Slot, filesystem: Filesystem | null): boolean {
  if (brick.deviceNumber !== null && filesystem !== null) {
    return brick.deviceNumber === filesystem.deviceNumber;
  }
  return brick.path.startsWith(`${slot.mountPoint}/`);
}
