// Places the first bricks of described volumes, like Mortar places any new volume. A volume with a given number of subvolumes but no size
// gets the largest bricks that fit.
import { formatBytes } from '../../../shared/lib/bytes.ts';
import { counted } from '../../../shared/lib/counted.ts';
import type { VolumeName } from '../../../shared/model/names.ts';
import type { Candidate } from '../../../shared/model/plan/plan.ts';
import type { Cluster } from '../cluster/cluster.ts';
import type { Sized } from '../placement/place-bricks.ts';
import { placeNewVolume } from '../placement/place-new-volume.ts';
import type { Reservation } from '../placement/placement-request.ts';
import type { PoolMember } from '../pool/pool.ts';
import { viewCluster } from '../view/view-cluster.ts';
import type { DescribedVolume } from './described-cluster.ts';
import { shapeOfDescribed } from './gluster-volume.ts';
import { addVolume, type SyntheticPool, spreadEvenly } from './synthetic-pool.ts';
import { stateOf } from './synthetic-state.ts';

/** A volume that cannot be created as described, with a sentence and every slot that was considered. */
export interface Unplaced {
  readonly volume: VolumeName;
  readonly sentence: string;
  readonly candidates: readonly Candidate[];
}

/** Creates `volumes` in `pool` at `now` (ms since 1970), one after another. Returns those that cannot be created. */
export function placeDescribed(
  pool: SyntheticPool,
  volumes: readonly DescribedVolume[],
  now: number,
): Unplaced[] {
  if (volumes.length === 0) return [];
  const cluster = viewCluster(stateOf(pool, now), now);
  const reserved: Reservation[] = [];
  return volumes.flatMap((volume) => {
    const { placement, sizeBytes } = place(cluster, volume, reserved, false);
    const { sets, added, missing } = placement;
    const refuse = (sentence: string): Unplaced[] => {
      const { candidates } = place(cluster, volume, reserved, true).placement;
      return [{ volume: volume.name, sentence, candidates }];
    };
    if (missing !== null) {
      const room = sets.length === 0 ? '' : `there is room for ${counted(sets.length, 'subvolume')}, and `;
      return refuse(`${volume.name} cannot be placed: ${room}${missing}`);
    }
    const used = usedBytes(volume, added.sizeBytes);
    if (used > added.freeBytes) {
      return refuse(
        `${volume.name} needs ${formatBytes(used)}, but its subvolumes have only ${formatBytes(added.freeBytes)} free`,
      );
    }
    const bytes = Math.ceil(sizeBytes / sets.length / shapeOfDescribed(volume).dataBricks);
    for (const { server, slot } of sets.flatMap((set) => set.bricks)) {
      reserved.push({
        server,
        mountPoint: slot.slot.mountPoint,
        volume: volume.name,
        bytes,
        isProposal: false,
      });
    }
    const made = addVolume(
      pool,
      volume,
      sets.map(({ bricks }) => bricks.map(({ server, path }) => ({ host: server, path }))),
    );
    spreadEvenly(made, used);
    return [];
  });
}

/**
 * Places the volume with the requested size, or with the largest one that fits. If none fits, the result is that of the smallest. The slots
 * are listed only if `isExplained`, which takes longer than the search.
 */
function place(
  cluster: Cluster,
  volume: DescribedVolume,
  reserved: readonly Reservation[],
  isExplained: boolean,
): Sized {
  const { name, subvolumes } = volume;
  const asked = {
    name,
    shape: shapeOfDescribed(volume),
    pool: membersOf(cluster),
    ...(subvolumes === null ? {} : { subvolumes }),
  };
  const ground = {
    cluster,
    reserved,
    minFreePercent: 0,
    isExplained: () => isExplained,
    ...volume.policy.placement,
  };
  return placeNewVolume(ground, asked, sizesOf(cluster, volume));
}

/** Sizes to try, the largest first. */
function sizesOf(cluster: Cluster, volume: DescribedVolume): [number, ...number[]] {
  const levelShare = 1 - volume.policy.level.freePercent / 100;
  if (volume.sizeBytes !== null) return [volume.sizeBytes];
  const least = Math.ceil(usedBytes(volume, 0) / levelShare);
  if (volume.subvolumes === null) return [least];
  const { dataBricks } = shapeOfDescribed(volume);
  const bricks = volume.subvolumes * dataBricks;
  const sizes = cluster.slots.map(
    ({ filesystem }) => Math.floor((filesystem?.sizeBytes ?? 0) * levelShare) * bricks,
  );
  const larger = [...new Set(sizes)].filter((size) => size > least).sort((a, b) => b - a);
  const [largest = least, ...smaller] = larger;
  return largest === least ? [least] : [largest, ...smaller, least];
}

/** The content of the volume and its shares. */
function usedBytes({ used, sizeBytes, shares }: DescribedVolume, placedBytes: number): number {
  const outside = 'bytes' in used ? used.bytes : ((sizeBytes ?? placedBytes) * used.percent) / 100;
  return shares.reduce((sum, share) => sum + share.usedBytes, outside);
}

/** All servers as one pool. */
function membersOf(cluster: Cluster): PoolMember[] {
  return cluster.servers.flatMap((server) =>
    server.gluster === null ? [] : [{ uuid: server.gluster.uuid, name: server.name, server }],
  );
}
