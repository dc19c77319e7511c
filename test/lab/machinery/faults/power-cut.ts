// Simulates a power failure for disks. The kernel is shared with this machine and keeps running, so its page cache would preserve data that
// a real server loses. Every XFS of the server, and a small root, is therefore told to discard unsynced data. Any other root, including
// /var/lib, is on this machine's filesystem and is kept.

import type { ProcessIdentity } from '../host/process-identity.ts';
import { mustRun } from '../host/run-command.ts';
import { killServers } from '../servers/running-servers.ts';

/**
 * Stops every process first, so that none can react to failing filesystems. Then shuts the filesystems down without writing their logs
 * (XFS_IOC_GOINGDOWN, ioctl_xfs_goingdown(2), as filesystem tests simulate crashes). A mounted part of a filesystem is left alone,
 * because it can be a directory of this machine.
 */
const loseUnsynced = `
kill -STOP -1
findmnt -rn -o FSROOT,FSTYPE,TARGET | while read -r part type path; do
  case $part:$type:$path in /:xfs:* | /:ext4:/) xfs_io -x -c shutdown "$path" ;; esac
done`;

/** A script that syncs the disks of a server. A plain `sync` would also sync those of all other servers and labs, which share the kernel. */
export const syncDisks = 'findmnt -ln -t xfs -o TARGET | xargs -r sync --file-system';

/**
 * The flag of a write outlasts it by a second, so a cut can leave it on the disk. GlusterFS then takes that copy as the source. This script
 * sets the flag of the file `name` in each of `bricks` that is a replica and has the file.
 */
export const leaveFlags = (bricks: string, name: string) => `for brick in ${bricks}; do
  [ -e $brick/${name} ] && ! getfattr -n trusted.ec.version $brick/${name} >/dev/null 2>&1 || continue
  gfid=$(getfattr --absolute-names -e hex -n trusted.gfid $brick/${name} | sed -En 's/.*=0x(.{8})(.{4})(.{4})(.{4})/\\1-\\2-\\3-\\4-/p')
  setfattr -n trusted.afr.dirty -v 0x000000010000000000000000 $brick/${name}
  (cd $brick/.glusterfs/indices/dirty; [ -e $gfid ] || ln $(ls -d dirty-* | head -n 1) $gfid)
done`;

/** Kills the server in `directory` with this init process at once, without any shutdown. */
export async function cutPower(directory: string, init: ProcessIdentity): Promise<void> {
  await mustRun(['nsenter', '--all', '--target', `${init.pid}`, 'sh', '-euc', loseUnsynced]);
  killServers(directory);
}
