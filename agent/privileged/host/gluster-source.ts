// Reads mounted Gluster volumes from the mount table. PURE.
import type { Mount } from '../../../shared/lib/parse-mountinfo.ts';
import { namesDirectory } from '../../../shared/model/declared/mount-rules.ts';

/** The type that the kernel shows for a FUSE mount of Gluster. */
export const glusterType = 'fuse.glusterfs';

/**
 * Temporary mounts of glusterd and of its hook for add-brick. Probing them could prevent them from being unmounted.
 */
const momentary = /^\/tmp\/(mnt|S13create-subdir-mounts\.sh\.)[A-Za-z0-9]{6}$|^(\/var)?\/run\/gluster\//;

/** GlusterFS reads this as a snapshot, and never as a directory of a volume called "snaps". */
const ofSnapshot = /:\/?snaps\/[^/]+\/[^/]+$/;

export function isGlusterMount({ type, mountPoint, source }: Mount): boolean {
  return type === glusterType && !momentary.test(mountPoint) && !ofSnapshot.test(source);
}

/** Returns `films` for `alpha:/films` and `alpha:films/sub`; null if `source` is not a Gluster volume. */
export function volumeOfSource(source: string): string | null {
  if (ofSnapshot.test(source)) return null;
  return /:\/?([A-Za-z0-9_-]+)(\/.*)?$/.exec(source)?.[1] ?? null;
}

/** Whether `mount` shows a whole volume, and not one of its directories. */
export function isWholeVolume({ source, root }: Mount): boolean {
  return root === '/' && !namesDirectory(source);
}

/** The options of a mount that the kernel shows. */
export const mountFlags = ['acl', 'noatime', 'nodev', 'noexec', 'nosuid', 'ro'];

/** With `acl`, the client checks permissions instead of the kernel. */
export function flagsOf({ options, superOptions }: Mount): string[] {
  return mountFlags.filter((flag) =>
    flag === 'acl' ? !superOptions.includes('default_permissions') : options.includes(flag),
  );
}
