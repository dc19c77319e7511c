// A snapshot of a volume, which consists of one LVM snapshot of each brick. Its name is unique in the whole pool of servers.
import { type Static, Type } from 'typebox';

/** The limit of GlusterFS for one volume. */
export const mostSnapshots = 256;

/** As GlusterFS accepts it, and with the dots of the time that it appends. */
export const SnapshotName = Type.String({
  pattern: '^[A-Za-z0-9_-][A-Za-z0-9_.-]{0,254}$',
  description: 'the name of a snapshot',
});

const newName = /^[A-Za-z0-9_][A-Za-z0-9_-]{0,199}$/;
export const NewSnapshotName = Type.String({ pattern: newName.source });

/** Whether `gluster` reads the name as an option or a keyword: `snapshot delete all` deletes the snapshots of all volumes. */
export function isGlusterWord(name: string): boolean {
  return /^(-.*|all|volume|description|force)$/.test(name);
}

/** Why a new snapshot cannot have this name; null if it can. */
export function whyNoSnapshotName(name: string): string | null {
  if (!newName.test(name)) return 'use up to 200 letters, digits, "_" and "-", and do not begin with "-"';
  return isGlusterWord(name) ? 'GlusterFS reserves this word' : null;
}

export const SnapshotId = Type.String({ pattern: '^[A-Za-z0-9][A-Za-z0-9_-]{0,63}$' });

export const VolumeSnapshot = Type.Object({
  name: SnapshotName,
  id: SnapshotId,
  createdAt: Type.Integer({ minimum: 0, description: 'In ms since 1970, by the clock of a server.' }),
  isScheduled: Type.Boolean({ description: 'Whether the schedule of a policy has created it.' }),
  isActive: Type.Boolean({ description: 'Whether its bricks are started, so that it can be mounted.' }),
});
export type VolumeSnapshot = Static<typeof VolumeSnapshot>;

/** Whether glusterd has mounted `path` from a snapshot. The bricks of restored and cloned volumes stay there. */
export function isSnapshotPath(path: string): boolean {
  return /^(\/var)?\/run\/gluster\/snaps\//.test(path);
}
