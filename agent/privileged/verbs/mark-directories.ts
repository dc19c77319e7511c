// Protects the directories of a volume before it gets its second subvolume. GlusterFS marks the subvolume that has the owner and mode of a
// directory, but not while there is only one. It adds the mark at the first lookup after the expansion, and a second lookup of the same client
// at that moment resets the directory to root:root and mode 000. So the marks are added before, through a mount.
import { subvolumeSize } from '../../../shared/model/volume.ts';
import type { RunCommand } from '../../../shared/runtime/run-command.ts';
import type { VolumeInfo } from '../gluster/parse-volume-info.ts';
import { runInUnit } from '../run-in-unit.ts';

/** The volume is filling up, so the expansion waits no longer. Directories that clients do not use meanwhile are marked by its fix-layout. */
const timeoutMs = 60_000;

/**
 * Arguments: the name of the volume, its ID in hexadecimal digits, and the paths of its bricks, one of which is on this server. Listing them
 * there is much faster than through the mount. The upper directories come first, because every path leads through them, and those that were
 * created or filled meanwhile last; their ctime would not tell, because a mark changes it. `mount` also succeeds if the bricks refuse the client.
 * With `root-squash=no` they treat it as a program of GlusterFS, which may also write to a full or read-only volume.
 */
const script = `
export LC_ALL=C
volume=$1 id=$2 top=/run/mortar-mark began=$(date +%s) first=
shift 2
fail() { echo "$1" >&2; exit 1; }
for brick in "$@" ""; do
  [ -n "$brick" ] || fail "this server has none of its bricks"
  getfattr -e hex -n trusted.glusterfs.volume-id "$brick" 2>/dev/null | grep -q "=0x$id" && break
done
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
[ -n "$(list 1 | head -c 1)" ] || exit 0
mkdir -p "$top" && mount -t glusterfs -o root-squash=no "localhost:/$volume" "$top" && mountpoint -q "$top" && cd "$top" ||
  fail "it cannot be mounted"
mark 3
mark 4096 -path './*/*/*/*'
mark 4096 -newermt "@$((began - 1))"
[ -z "$first" ] || fail "$first"`;

/** Clients can replace a directory by a link to one of this server at any time, so the server's own disks are read-only. */
const properties = [
  'ProtectSystem=strict',
  'PrivateTmp=yes',
  'ProtectHome=read-only',
  'ReadWritePaths=/run -/var/log/glusterfs',
  'IgnoreSIGPIPE=no',
];

/** A stopped volume has no clients, and cannot be mounted. */
export function lacksMarks(volume: VolumeInfo): boolean {
  return volume.status === 'started' && volume.bricks.length === subvolumeSize(volume);
}

/** Marks the directories of `volume`. Returns why some may still lack the mark, or null. */
export async function markDirectories(volume: VolumeInfo, runCommand: RunCommand): Promise<string | null> {
  const args = [volume.name, volume.id.replaceAll('-', ''), ...volume.bricks.map(({ path }) => path)];
  const { ok, said, durationMs } = await runInUnit(
    { script, args, timeoutMs, maxOutputBytes: 64 * 1024, properties },
    runCommand,
  );
  if (ok) return null;
  return durationMs >= timeoutMs ? `this took more than ${timeoutMs / 1_000} s` : said || 'the script failed';
}
