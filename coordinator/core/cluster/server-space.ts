// The space that servers offer for bricks: the filesystems of their usable slots, each counted once.
import type { ServerName } from '../../../shared/model/names.ts';
import { type Cluster, type ClusterServer, type ClusterSlot, serverNamed } from './cluster.ts';
import { slotsOfServer } from './cluster-index.ts';

export interface ServerSpace {
  readonly sizeBytes: number;
  readonly freeBytes: number;
  /** The free space of the fullest filesystem, including those of bricks outside slots, in percent. */
  readonly leastFreePercent: number;
}

/** The total space of the servers called `names`; null if no usable slot is known. */
export function spaceOn(cluster: Cluster, names: readonly ServerName[]): ServerSpace | null {
  const space = together(names.flatMap((name) => spaceUnder(slotsOfServer(cluster, name)) ?? []));
  const underBricks = names.flatMap((name) => serverNamed(cluster, name) ?? []).map(leastFreeUnderBricks);
  return space && { ...space, leastFreePercent: Math.min(space.leastFreePercent, ...underBricks) };
}

function leastFreeUnderBricks({ bricks, filesystems }: ClusterServer): number {
  const mountPoints = new Set(
    bricks.filter(({ hasVolumeId }) => hasVolumeId !== false).map(({ mountPoint }) => mountPoint),
  );
  const used = filesystems.filter(
    ({ mountPoint, sizeBytes }) => mountPoints.has(mountPoint) && sizeBytes > 0,
  );
  return Math.min(...used.map(({ freeBytes, sizeBytes }) => (100 * freeBytes) / sizeBytes));
}

function spaceUnder(slots: readonly ClusterSlot[]): ServerSpace | null {
  const filesystems = new Map<string, ServerSpace>();
  for (const { slot, filesystem } of slots) {
    if (slot.problem !== null || filesystem === null) continue;
    const { deviceNumber, sizeBytes, freeBytes } = filesystem;
    const leastFreePercent = sizeBytes === 0 ? 0 : (100 * freeBytes) / sizeBytes;
    filesystems.set(deviceNumber, { sizeBytes, freeBytes, leastFreePercent });
  }
  return together([...filesystems.values()]);
}

function together(spaces: readonly ServerSpace[]): ServerSpace | null {
  if (spaces.length === 0) return null;
  return spaces.reduce((sum, each) => ({
    sizeBytes: sum.sizeBytes + each.sizeBytes,
    freeBytes: sum.freeBytes + each.freeBytes,
    leastFreePercent: Math.min(sum.leastFreePercent, each.leastFreePercent),
  }));
}
