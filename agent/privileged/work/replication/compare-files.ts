// Compares files of a brick with their copies in the other cluster, because GlusterFS can report a working session while files arrive empty.
// A file has the same GFID in both volumes.
import { mostDiffering, type ReplicaCheck } from '../../../../shared/model/report/replication.ts';
import { ipv6MountOption } from '../../../../shared/model/volume/ipv6.ts';
import type { RunCommand } from '../../../../shared/runtime/run-command.ts';
import type { Session } from '../../gluster/parse-store.ts';
import { runInUnit } from '../../host/run-in-unit.ts';

/** The number of files in one comparison. */
const sampleSize = 16;
/** The part of a large file that is compared, besides its size. */
const comparedBytes = 4 * 1024 * 1024;
const timeoutMs = 300_000;
/** If SIGPIPE is ignored, `find` reads whole directories, although `head` has ended. */
const properties = ['Nice=19', 'IgnoreSIGPIPE=no'];

/**
 * Arguments: both volumes as mount sources, the brick, the time until which changes are copied, the time of the newest copies to compare, both
 * in seconds, and the GFIDs of files to compare first. The newest copies follow, as they may not be on the disks yet when the other cluster
 * loses power, then a random sample. Prints `same`, or `differs GFID PATH`, for each file. Files that were changed later are left out, and
 * so are those that the trash of GlusterFS keeps, which are not copied. `mount` also succeeds if the bricks refuse the client.
 */
const script = `
set -e
here=/run/mortar-compare/here there=/run/mortar-compare/there
mkdir -p "$here" "$there"
attach() { mount -t glusterfs -o "ro,aux-gfid-mount$3" "$1" "$2" && mountpoint -q "$2"; }
attach "$1" "$here" || { echo "$1 cannot be mounted" >&2; exit 1; }
# The other cluster may have only IPv6 addresses.
attach "$2" "$there" >/dev/null 2>&1 || attach "$2" "$there" ,${ipv6MountOption} || { echo "$2 cannot be mounted" >&2; exit 1; }
cd "$3/.glusterfs"
until=@$4 newest=$5
shift 5
# The place of a GFID below .glusterfs.
place() { echo "$1" | sed 's,^\\(..\\)\\(..\\),\\1/\\2/&,'; }
settled() { find "$@" -type f -links +1 -size +0 ! -newerct "$until" -printf '%f\\n' 2>/dev/null; }
# Files that changed in the last minute before, from the lists of changes, one for each 15 seconds.
changed() {
  cd "changelogs/$(date -u -d "@$newest" +%Y/%m/%d)" || return 0
  ls | awk -F . -v newest="$newest" '$2 <= newest + 1' | tail -n 4 | xargs -r cat |
    tr '\\0' '\\n' | sed -n 's/^D\\([0-9a-f-]\\{36\\}\\)$/\\1/p' | tail -n 8
}
{
  { for gfid; do echo "$gfid"; done; changed 2>/dev/null; } | while read -r gfid; do settled "$(place "$gfid")"; done
  ls | grep -x '[0-9a-f][0-9a-f]' | shuf | while read -r directory; do settled "$directory" -mindepth 2 | head -n 4; done
} | awk '!seen[$0]++ { print; if (++count == ${sampleSize}) exit }' | while read -r gfid; do
  file=.gfid/$gfid
  size=$(stat -c %s "$here/$file" 2>/dev/null) || continue
  if [ "$size" = "$(stat -c %s "$there/$file" 2>/dev/null)" ] && cmp -s -n ${comparedBytes} "$here/$file" "$there/$file"; then
    echo same
  elif [ -n "$(settled "$(place "$gfid")")" ]; then
    path=$(getfattr --only-values -n glusterfs.gfidtopath "$here/$file" 2>/dev/null | head -n 1)
    case $path in /.trashcan/*) ;; *) echo "differs $gfid $path" ;; esac
  fi
done`;

export interface Comparison extends Omit<ReplicaCheck, 'at'> {
  /** The GFIDs of the differing files. */
  readonly gfids: readonly string[];
}

/** A brick whose worker copies its files. */
export interface CopiedBrick {
  readonly volume: string;
  readonly path: string;
  /** All changes until this time are copied, in ms since 1970. */
  readonly syncedAt: number;
}

/** Compares the files `again`, the newest copies until `newestAt` (ms since 1970), and others. */
export async function compareFiles(
  { volume, path, syncedAt }: CopiedBrick,
  newestAt: number,
  other: Session,
  again: readonly string[],
  runCommand: RunCommand,
): Promise<Comparison> {
  const sources = [`localhost:/${volume}`, `${other.host}:/${other.volume}`];
  const times = [syncedAt, newestAt].map((ms) => `${Math.floor(ms / 1_000)}`);
  const { ok, stdout, said } = await runInUnit(
    {
      script,
      args: [...sources, path, ...times, ...again],
      timeoutMs,
      maxOutputBytes: 256 * 1024,
      properties,
    },
    runCommand,
  );
  const lines = stdout.split('\n').filter((line) => line !== '');
  const differing = lines.flatMap((line) => {
    const [, gfid, name] = /^differs ([0-9a-f-]{36}) ?(.*)$/.exec(line) ?? [];
    return gfid === undefined ? [] : [{ gfid, name: (name || gfid).slice(0, 1024) }];
  });
  const known = differing.slice(0, mostDiffering);
  return {
    files: lines.length,
    differing: known.map(({ name }) => name),
    gfids: known.map(({ gfid }) => gfid),
    problem: ok ? null : said || 'the volumes did not respond',
  };
}
