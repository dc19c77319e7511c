// Mortar's own placement on a tree of the bench, through the same calls as the coordinator's.
import { placeVolumes } from '../../../coordinator/core/placement/place-bricks.ts';
import type { NewVolume, Reservation } from '../../../coordinator/core/placement/placement-request.ts';
import { viewCluster } from '../../../coordinator/core/view/view-cluster.ts';
import type { VolumeName } from '../../../shared/model/names.ts';
import { largeNow, largeState, serverName } from '../../support/clusters/large-cluster.ts';
import { createPoolMembers } from '../../support/clusters/pool-members.ts';
import type { DiskIndex, Mapping, Tree } from './crush.ts';

const shape = { members: 3, data: 3, arbiters: 0, dataBricks: 1 };

/** Places `count` sets of replica 3, each of `setBytes`, beside `existing` ones of that size, which stay where they are. */
export function placeByMortar(
  tree: Tree,
  count: number,
  setBytes: number,
  existing: readonly DiskIndex[][] = [],
): Mapping {
  const state = largeState({
    zones: tree.servers.map(({ zone }) => zone),
    disksOf: (server) => tree.servers[server]?.disks ?? [],
    ...{ volumes: 0, subvolumes: 0, freePercent: 100 },
  });
  const cluster = viewCluster(state, largeNow);
  const volumes = newVolumes(cluster, count, setBytes);
  const reserved = existing.flat().map(
    ({ server, disk }): Reservation => ({
      ...{ server: serverName(server), mountPoint: `/bricks/b${disk}`, volume: 'existing', bytes: setBytes },
      isProposal: false,
    }),
  );
  const startedAt = performance.now();
  const placed = placeVolumes({ cluster, reserved, minFreePercent: 0 }, volumes);
  const tookMs = performance.now() - startedAt;
  const sets = placed.flatMap((one) =>
    one.sets.map((set) =>
      set.bricks.map(({ server, slot }) => ({
        server: Number(server.slice('server'.length)),
        disk: Number(slot.slot.path.slice('/bricks/b'.length)),
      })),
    ),
  );
  return { sets, tookMs };
}

/** `count` new volumes of one set each, on any server of `cluster`. */
export function newVolumes(
  cluster: ReturnType<typeof viewCluster>,
  count: number,
  sizeBytes: number,
): NewVolume[] {
  const pool = createPoolMembers(cluster);
  return Array.from({ length: count }, (_, index) => ({
    ...{ name: `new${index}` as VolumeName, shape, sizeBytes, subvolumes: 1, pool },
  }));
}
