// The steps for snapshots. Operators request them with a plan, and the schedule orders them without one.
import { Type } from 'typebox';
import { ServerName, VolumeId, VolumeName } from '../names.ts';
import { NewSnapshotName, SnapshotId } from '../volume/volume-snapshot.ts';

const onVolume = { server: ServerName, volume: VolumeName, volumeId: VolumeId };

export const CreateSnapshot = Type.Object({
  kind: Type.Literal('create-snapshot'),
  ...onVolume,
  snapshot: NewSnapshotName,
  /** Marks it as one that the schedule may delete. */
  isScheduled: Type.Boolean(),
});

export const DeleteSnapshot = Type.Object({
  kind: Type.Literal('delete-snapshot'),
  ...onVolume,
  /** No name that `gluster` would read as an option. */
  snapshot: Type.String({ pattern: '^[A-Za-z0-9_][A-Za-z0-9_.-]{0,254}$' }),
  /** A later snapshot with the same name is not deleted. */
  snapshotId: SnapshotId,
  /** Set by the schedule, because an active snapshot may be mounted. */
  unlessActive: Type.Optional(Type.Literal(true)),
});
