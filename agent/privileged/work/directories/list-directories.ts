// Lists the directories of a volume from the gfid store of its brick on this server, where each has a link `.glusterfs/AB/CD/GFID`. Unlike a
// walk of the tree, this misses no directory that a client renames, and can be split into slices of equal size.
import { MortarError } from '../../../../shared/lib/errors.ts';
import { minuteMs } from '../../../../shared/lib/time.ts';
import { isOptionOn } from '../../../../shared/model/volume/volume.ts';
import type { RunCommand } from '../../../../shared/runtime/run-command.ts';
import type { VolumeInfo } from '../../gluster/parse-volume-info.ts';
import { readBrick } from '../../mount/volume-script.ts';
import type { Directory, Permissions } from './directory.ts';

/** The gfids whose first byte is in [from, to). */
export interface Slice {
  readonly from: number;
  readonly to: number;
}
export const allGfids: Slice = { from: 0, to: 256 };

export interface ListedDirectory extends Directory {
  /** When an entry was last created, renamed or deleted on this brick, seconds since 1970. */
  readonly changedAt: number;
  /** The part of all names that its layout assigns to this brick, from 0 to 1. Without a layout, it has all. */
  readonly share: number;
}

/** Enough for a slice of a brick with 15 million directories. */
const limits = { timeoutMs: 60 * minuteMs, maxOutputBytes: 32 * 1024 ** 2 };
const entriesPerSlice = 4_000;

/** The store has its root below 00, which would distort the sample. */
const sampleScript = `
cd "$brick/.glusterfs" || exit
find 01 -mindepth 2 -printf . 2>/dev/null | wc -c`;

/**
 * Leaves out the root and GlusterFS's own directories. Each link leads through that of its parent, and the kernel follows only 40, so deeper
 * directories get a direct link. The times are read twice, to notice a change during the stat.
 */
const listScript = `
cd "$brick/.glusterfs" || exit
set -- $input
since=$1 prefixes=
shift
for prefix; do [ ! -d $prefix ] || prefixes="$prefixes $prefix"; done
found=$(find $prefixes /dev/null -ignore_readdir_race -mindepth 1 -type d ! -newermt @$since -prune -o \\
  -type l -newermt @$since -links 1 -lname '../../??/??/*' ! -name '00000000-*' ! -name 'be318638-e8a0-*' \\
  ! -lname '../../be/31/be318638-e8a0-*' ! -lname '*-000000000001/.glusterfs-anonymous-inode-*' -printf '%Y %p\\n') || exit
[ -n "$found" ] || exec echo end
links=$(echo "$found" | sed -n 's/^[^L] //p') direct=
for deep in $(echo "$found" | sed -n 's/^L //p'); do
  [ -n "$direct" ] || direct=$(mktemp -d) || exit
  realpath -qez $deep | xargs -0 -I @ ln -s @ $direct/$(basename $deep)
done
[ -z "$direct" ] || { trap 'rm -r $direct' EXIT; links="$links $(find $direct -type l)"; }
each() { suffix=$1; shift; printf "%s$suffix\\n" $links | xargs "$@" 2>&1; [ $? -lt 124 ] || fail "$1 did not finish"; }
attributes() { each /. getfattr --absolute-names -e hex -d -m "$1"; }
attributes '^trusted.glusterfs.(mdata|dht|dht.mds)$'
each /. stat -c '%n %u %g %a %Y'
attributes '^trusted.glusterfs.mdata$'
each /.. stat -c '%n %u %g %a'
echo end`;

/** Returns how many of the 256 first bytes a slice of `volume` should cover. Throws MortarError. */
export async function chooseSliceWidth(volume: VolumeInfo, runCommand: RunCommand): Promise<number> {
  const entries = Number(await readBrick(volume, { script: sampleScript, ...limits }, runCommand)) || 1;
  return Math.min(allGfids.to, Math.ceil(entriesPerSlice / entries));
}

export function slicesOf(width: number): Slice[] {
  return Array.from({ length: Math.ceil(allGfids.to / width) }, (_, at) => ({
    from: at * width,
    to: Math.min(allGfids.to, (at + 1) * width),
  }));
}

/** Returns the directories of a slice that were created or renamed after `since`, ms since 1970. Throws MortarError unless all were read. */
export async function listDirectories(
  volume: VolumeInfo,
  { from, to, since = 0 }: Slice & { readonly since?: number },
  runCommand: RunCommand,
): Promise<ListedDirectory[]> {
  const prefixes = Array.from({ length: to - from }, (_, at) => (from + at).toString(16).padStart(2, '0'));
  // The times of files come from a coarser clock.
  const input = [Math.floor(since / 1_000) - 1, ...prefixes].join(' ');
  const text = await readBrick(volume, { script: listScript, input, ...limits }, runCommand);
  const hasTimes = isOptionOn(volume, 'features.ctime', true);
  return [...parseListing(text)].flatMap(([gfid, { own, parent, times, ...facts }]) => {
    if (own === undefined || parent === undefined) return [];
    const steady = hasTimes && times[0] === times[1] ? times[0] : undefined;
    return {
      gfid,
      ...own,
      ctime: steady?.slice(0, 32) ?? null,
      mtime: steady?.slice(32) ?? null,
      parent,
      ...facts,
    };
  });
}

/** The share of this server's brick in the layout of the root; null without a layout. Throws MortarError. */
export async function readRootShare(volume: VolumeInfo, runCommand: RunCommand): Promise<number | null> {
  const script = `getfattr -e hex -d -m '^trusted.glusterfs.dht$' "$brick"`;
  return shareIn(await readBrick(volume, { script, ...limits }, runCommand));
}

/** A layout ends with its first and last hash. */
function shareIn(attributes: string): number | null {
  const [, first, last] = /\.dht=0x\w{16}(\w{8})(\w{8})$/m.exec(attributes) ?? [];
  return first === undefined ? null : (Number(`0x${last}`) - Number(`0x${first}`)) / 0xffffffff;
}

interface Listed {
  own?: Permissions;
  parent?: Permissions;
  /** ctime and mtime in hexadecimal digits, from each read. */
  times: string[];
  isMarked: boolean;
  changedAt: number;
  share: number;
}

/** Errors can interrupt a line of the buffered output. */
const errorLine = /(?:stat|getfattr): .*\n/g;
const nameLine = /\/([0-9a-f-]{36})\/(\.\.?)(?: (\d+) (\d+) ([0-7]+)(?: (-?\d+))?)?$/;

function parseListing(text: string): Map<string, Listed> {
  const error = text.match(errorLine)?.find((line) => !/No such (file or directory|attribute)\n$/.test(line));
  if (error !== undefined) throw new MortarError('command-failed', error.trim());
  if (!text.endsWith('end\n')) throw new MortarError('bad-output', 'the list of directories is incomplete');
  const listed = new Map<string, Listed>();
  let entry: Listed | undefined;
  for (const line of text.replaceAll(errorLine, '').split('\n')) {
    const [, gfid, dots, uid, gid, mode, changedAt] = (line.includes('/') && nameLine.exec(line)) || [];
    if (gfid !== undefined) {
      entry = listed.get(gfid) ?? { times: [], isMarked: false, changedAt: 0, share: 1 };
      listed.set(gfid, entry);
    }
    if (entry === undefined) continue;
    if (mode !== undefined)
      entry[dots === '.' ? 'own' : 'parent'] = {
        uid: Number(uid),
        gid: Number(gid),
        mode: Number.parseInt(mode, 8),
      };
    if (changedAt !== undefined) entry.changedAt = Number(changedAt);
    entry.share = shareIn(line) ?? entry.share;
    // The value ends with ctime, mtime and atime, of 16 bytes each.
    if (line.startsWith('trusted.glusterfs.mdata=')) entry.times.push(line.slice(-96, -32));
    entry.isMarked ||= line.startsWith('trusted.glusterfs.dht.mds=');
  }
  return listed;
}
