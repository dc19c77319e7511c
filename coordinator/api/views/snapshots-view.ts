// The snapshots of a volume with its schedule, and the commands that read a file from each.
import { type Static, Type } from 'typebox';
import { shellWord } from '../../../shared/lib/shell-word.ts';
import { ServerName, VolumeName } from '../../../shared/model/names.ts';
import { Policy } from '../../../shared/model/policy/policy.ts';
import { Nullable } from '../../../shared/model/schema.ts';
import { lockMountPoint } from '../../../shared/model/volume/lock-mount-point.ts';
import { VolumeSnapshot } from '../../../shared/model/volume/volume-snapshot.ts';
import { mountOptions } from '../../core/clients/mount-options.ts';
import { bricksOf, type ClusterVolume } from '../../core/cluster/cluster.ts';
import type { State } from '../../core/cluster/state.ts';
import { snapshotsOf } from '../../core/cluster/volume-snapshots.ts';
import { whyNoSnapshot } from '../../core/gates/snapshot-gates.ts';
import { policyOf } from '../../core/plans/policy-of.ts';

const Reading = Type.Object(
  {
    server: ServerName,
    directory: Type.String(),
    open: Type.Array(Type.String()),
    close: Type.Array(Type.String()),
  },
  { description: 'Commands for root on `server`. Between `open` and `close`, the files are in `directory`.' },
);

const SnapshotView = Type.Object({ volume: VolumeName, ...VolumeSnapshot.properties, reading: Reading });
export type SnapshotView = Static<typeof SnapshotView>;

export const SnapshotsView = Type.Object({
  volume: VolumeName,
  schedule: Type.Object(Policy.properties.snapshots.properties),
  obstacle: Nullable(Type.String({ description: 'Why no snapshot can be created now.' })),
  snapshots: Nullable(Type.Array(SnapshotView, { description: 'Newest first. Null if they are unknown.' })),
});
export type SnapshotsView = Static<typeof SnapshotsView>;

export function viewSnapshots(state: State, whole: ClusterVolume): SnapshotsView {
  const volume = whole.volume.name;
  const known = snapshotsOf(whole);
  const snapshots = known?.snapshots.map((each) => ({
    volume,
    ...each,
    reading: readingOf(whole, known.server, each),
  }));
  return {
    volume,
    schedule: policyOf(state, volume).snapshots,
    obstacle: whyNoSnapshot(whole),
    snapshots: snapshots?.reverse() ?? null,
  };
}

/** A mount on a server needs no change of the volume. The directory `.snaps` would, and all clients could then read deleted files. */
function readingOf(
  whole: ClusterVolume,
  server: ServerName,
  { name, isActive }: VolumeSnapshot,
): Static<typeof Reading> {
  const host = bricksOf(whole).find((member) => member.server?.name === server)?.brick.host ?? server;
  const source = `${host}:/snaps/${name}/${whole.volume.name}`;
  const directory = `/mnt/snapshot-${name}`;
  const options = mountOptions(['ro'], whole.volume, source);
  return {
    server,
    directory,
    open: [
      ...(isActive ? [] : [`gluster snapshot activate ${name}`]),
      `mkdir -p ${directory}`,
      lockMountPoint(directory),
      `mount -t glusterfs -o ${options} ${shellWord(source)} ${directory}`,
    ],
    close: [
      `umount ${directory}`,
      `chattr -fi ${directory}; rmdir ${directory}`,
      `gluster --mode=script snapshot deactivate ${name}`,
    ],
  };
}
