// An agent reads its disks and Gluster mounts from time to time, and at once after a change. For that moment, the mount is busy.
import { withRetries } from '../wait.ts';

/** A shell command that unmounts, and tries again for 30 seconds. */
export const unmount = (mountPoint: string): string => withRetries(`umount ${mountPoint}`);

/** Like `unmount`, but systemd knows the new state when the command ends. */
export const stopMountUnit = (unit: string): string => withRetries(`systemctl stop ${unit}`);
