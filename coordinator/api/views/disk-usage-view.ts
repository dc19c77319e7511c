// What takes the space of each filesystem under a volume. Unlike the sizes of files, these are blocks on one disk.

import { type Static, Type } from 'typebox';
import { sumKnown } from '../../../shared/lib/sum-known.ts';
import { AbsolutePath, ServerName, type VolumeId } from '../../../shared/model/names.ts';
import type { Brick } from '../../../shared/model/report/brick.ts';
import { largestFirst, type UsageRefresh } from '../../../shared/model/report/brick-usage.ts';
import type { Filesystem } from '../../../shared/model/report/filesystem.ts';
import { Nullable } from '../../../shared/model/schema.ts';
import {
  bricksOf,
  type Cluster,
  type ClusterServer,
  type ClusterVolume,
  volumeById,
} from '../../core/cluster/cluster.ts';
import { unreadOn } from '../../core/cluster/unread.ts';

const Bytes = (description: string) => Nullable(Type.Integer({ description }));

export const DiskUsageView = Type.Object({
  server: ServerName,
  mountPoint: AbsolutePath,
  usedBytes: Type.Integer({ description: 'Now. The other figures add up to this, and are null if unknown.' }),
  ownBytes: Bytes('The bricks of this volume.'),
  otherVolumesBytes: Bytes('The bricks of other volumes.'),
  leftoverBytes: Bytes('Former bricks.'),
  otherBytes: Bytes(
    'Files outside bricks, deleted but open files, and what the filesystem needs for itself.',
  ),
  changedBytes: Bytes('The change since the scan, which can be negative.'),
  leftovers: Type.Array(
    Type.Object({
      path: Type.String(),
      bytes: Type.Integer(),
      volume: Nullable(Type.String({ description: 'Null if its volume was deleted.' })),
    }),
  ),
});
export type DiskUsageView = Static<typeof DiskUsageView>;

export function viewDiskUsages(cluster: Cluster, whole: ClusterVolume): DiskUsageView[] {
  const disks = new Map<string, DiskUsageView>();
  for (const { server, filesystem } of bricksOf(whole)) {
    if (server === null || filesystem === null) continue;
    disks.set(`${server.name} ${filesystem.mountPoint}`, viewDisk(cluster, whole, server, filesystem));
  }
  return [...disks.values()];
}

function viewDisk(
  cluster: Cluster,
  { volume }: ClusterVolume,
  server: ClusterServer,
  filesystem: Filesystem,
): DiskUsageView {
  const { mountPoint } = filesystem;
  const bricks = server.bricks.filter((brick) => brick.mountPoint === mountPoint);
  const { own = [], others = [] } = Object.groupBy(bricks, ({ volumeId }) =>
    volumeId === volume.id ? 'own' : 'others',
  );
  // The agent takes the bricks of a volume that it cannot read for former ones.
  const isSure = server.gluster !== null && unreadOn([server], 'volume').length === 0;
  const leftovers = isSure ? bricks.find((brick) => brick.leftovers)?.leftovers : undefined;
  const parts = {
    ownBytes: sumKnown(own.map(blocksOf)),
    otherVolumesBytes: sumKnown(others.map(blocksOf)),
    leftoverBytes: leftovers ? sumKnown(leftovers.map(({ bytes }) => bytes)) : null,
  };
  const usedBytes = usedBytesOf(filesystem);
  const explained = sumKnown(Object.values(parts));
  const scanned = lastScanOf(own[0])?.usage.filesystemBytes ?? null;
  const rest =
    explained === null || scanned === null
      ? { otherBytes: null, changedBytes: null }
      : {
          otherBytes: Math.max(0, scanned - explained),
          changedBytes: usedBytes - Math.max(scanned, explained),
        };
  return {
    ...{ server: server.name, mountPoint, usedBytes, ...parts, ...rest },
    leftovers: largestFirst(leftovers ?? []).map(({ path, bytes, volumeId }) => ({
      path,
      bytes,
      volume: volumeById(cluster, volumeId as VolumeId)?.volume.name ?? null,
    })),
  };
}

export function usedBytesOf({ sizeBytes, freeBytes, rootFreeBytes = 0 }: Filesystem): number {
  return sizeBytes - freeBytes - rootFreeBytes;
}

/** That of a refresh, or else of the slow walk. */
export function lastScanOf(brick: Brick | null | undefined): UsageRefresh['last'] {
  const { usage, passedFrom: from } = brick?.walk ?? {};
  return brick?.usageRefresh?.last ?? (usage && from != null ? { usage, from } : undefined);
}

function blocksOf(brick: Brick): number | null {
  return lastScanOf(brick)?.usage.diskBytes ?? null;
}
