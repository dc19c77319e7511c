// The snapshots of a volume. One server with a brick is both asked for them and ordered to change them, so a step and the list agree.
import type { ServerName } from '../../../shared/model/names.ts';
import { isSnapshotPath, type VolumeSnapshot } from '../../../shared/model/volume/volume-snapshot.ts';
import { bricksOf, type ClusterBrick, type ClusterVolume } from './cluster.ts';
import { freshReportsOf } from './volume-reports.ts';

export interface KnownSnapshots {
  readonly server: ServerName;
  /** Oldest first. */
  readonly snapshots: readonly VolumeSnapshot[];
}

/** Null if no online server reports them. */
export function snapshotsOf(volume: ClusterVolume): KnownSnapshots | null {
  for (const { server } of bricksOf(volume)) {
    if (server === null) continue;
    const snapshots = freshReportsOf([server], volume.volume)[0]?.volume.snapshots;
    if (snapshots !== undefined) return { server: server.name, snapshots };
  }
  return null;
}

export function describeUnknownSnapshots({ volume }: ClusterVolume): string {
  return `no online server reports the snapshots of ${volume.name}: check its servers`;
}

export function hasSnapshots(volume: ClusterVolume): boolean {
  return (snapshotsOf(volume)?.snapshots.length ?? 0) > 0;
}

/** The bricks that the volume got from a snapshot, by a restore or as a clone. */
export function restoredBricksOf(volume: ClusterVolume): ClusterBrick[] {
  return bricksOf(volume).filter(({ brick }) => isSnapshotPath(brick.path));
}

/** `films-20270102-120000`, in UTC. The longest names of volumes are cut. */
export function snapshotNameAt(prefix: string, time: number): string {
  return `${prefix.slice(0, 180)}-${new Date(time).toISOString().slice(0, 19).replace(/[-:]/g, '').replace('T', '-')}`;
}
