// Reads mounted Gluster volumes from the mount table. PURE.
import type { Mount } from '../../../shared/lib/parse-mountinfo.ts';

/** The type that the kernel shows for a FUSE mount of Gluster. */
const glusterType = 'fuse.glusterfs';

/**
 * Temporary mounts of glusterd and of its hook for add-brick. Probing them could prevent them from being unmounted.
 */
const momentary = /^\/tmp\/(mnt|S13create-subdir-mounts\.sh\.)[A-Za-z0-9]{6}$|^(\/var)?\/run\/gluster\//;

export function isGlusterMount({ type, mountPoint }: Mount): boolean {
  return type === glusterType && !momentary.test(mountPoint);
}

/** Returns `films` for `alpha:/films` and `alpha:films/sub`; null if `source` is not a Gluster volume. */
export function volumeOfSource(source: string): string | null {
  return /:\/?([A-Za-z0-9_-]+)(\/.*)?$/.exec(source)?.[1] ?? null;
}
