// Protects the directories of a volume before it gets its second subvolume. GlusterFS marks the subvolume that has the owner and mode of a
// directory, but not while there is only one. It adds the mark at the first lookup after the expansion, and a second lookup of the same client
// at that moment resets the directory to root:root and mode 000. So the marks are added before, through a mount. The root needs a layout
// instead: without one, it is always reset if its owner or mode differs from that of the new bricks.
import { subvolumeSize } from '../../../shared/model/volume.ts';
import type { RunCommand } from '../../../shared/runtime/run-command.ts';
import type { VolumeInfo } from '../gluster/parse-volume-info.ts';
import { runVolumeScript } from './volume-script.ts';

/** The volume is filling up, so the expansion waits no longer. Directories that clients do not use meanwhile are marked by its fix-layout. */
const timeoutMs = 60_000;

/**
 * Prints `exposed` if the root would be reset, and `safe` when it has a layout, which gives all names to the only subvolume. Listing the
 * directories on the brick is much faster than through the mount. The upper ones come first, because every path leads through them, and those
 * that were created or filled meanwhile last; their ctime would not tell, because a mark changes it.
 */
const script = `
began=$(date +%s)
list() (
  cd "$brick" || exit
  depth=$1
  shift
  find . -mindepth 1 -maxdepth "$depth" \\( -path './.glusterfs*' -o -path ./.shard -o -path ./.trashcan \\) -prune \\
    -o -type d "$@" -print0 2>/dev/null
)
mark() {
  problem=$(list "$@" | xargs -0 -r -n 100 -P 4 setfattr -h -n trusted.glusterfs.dht.mds -v 0x00000000 2>&1 |
    grep -Ev ': (No such file or directory|Stale file handle|Not a directory)$' | sed -n 1p)
  [ -n "$first" ] || first=$problem
}
getfattr -n trusted.glusterfs.dht "$brick" >/dev/null 2>&1 || [ "$(stat -L -c %u:%g:%a "$brick")" = 0:0:755 ] || echo exposed
enter
first=$(setfattr -n trusted.glusterfs.dht -v 0x000000010000000000000000ffffffff . 2>&1) && echo safe
mark 3
mark 4096 -path './*/*/*/*'
mark 4096 -newermt "@$((began - 1))"
[ -z "$first" ] || fail "$first"`;

/** A stopped volume has no clients, and cannot be mounted. */
export function lacksMarks(volume: VolumeInfo): boolean {
  return volume.status === 'started' && volume.bricks.length === subvolumeSize(volume);
}

/** Marks the directories of `volume`. `problem` says why some may still lack the mark; `isRootExposed`, that the root would be reset. */
export async function markDirectories(
  volume: VolumeInfo,
  runCommand: RunCommand,
): Promise<{ problem: string | null; isRootExposed: boolean }> {
  const { stdout, problem } = await runVolumeScript(volume, { script, timeoutMs }, runCommand);
  return { problem, isRootExposed: /^exposed$/m.test(stdout) && !/^safe$/m.test(stdout) };
}
