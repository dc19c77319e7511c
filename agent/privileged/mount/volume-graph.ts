// Works on a single subvolume or brick, by mounting that part of a client's graph. A mount of the whole volume hides marks and shards, and
// cannot tell where a file is. Entries are named `GFID` or `GFID OF THE PARENT/NAME`, so no path has a link that could lead elsewhere.
import { MortarError } from '../../../shared/lib/errors.ts';
import { inOctal, pathBytes } from '../../../shared/lib/path-text.ts';
import { minuteMs } from '../../../shared/lib/time.ts';
import { readTextFile } from '../../../shared/runtime/files.ts';
import type { RunCommand } from '../../../shared/runtime/run-command.ts';
import { type ClientGraph, isGraphOf, parseGraph } from '../gluster/parse-client-graph.ts';
import type { VolumeInfo } from '../gluster/parse-volume-info.ts';
import type { HostEdges } from '../host/host-edges.ts';
import { runInUnit } from '../host/run-in-unit.ts';

export interface VolumeGraph {
  readonly path: string;
  /** The names of the parts for each brick, in the order of the volume. On a distributed volume, both are the same. */
  readonly bricks: readonly { readonly client: string; readonly subvolume: string }[];
}

export interface WholeGraph extends ClientGraph {
  readonly path: string;
}

export interface GraphEdges {
  readonly graph: VolumeGraph;
  readonly runCommand: RunCommand;
}

export interface MountEdges {
  readonly graph: WholeGraph;
  readonly runCommand: RunCommand;
  /** Replaces the real mounts. */
  rootOf?(part: string): Promise<string>;
}

/** For awk: `write` creates a volfile from a paragraph that was read and all below it. GlusterFS ignores its own option `--volume-name`. */
export const graphWriter = `
  function listAfter(key) { return match($0, key "[^\\n]*") ? substr($0, RSTART + length(key), RLENGTH - length(key)) : "" }
  function write(name, file,    names, n) {
    split(children[name], names)
    for (n = 1; n in names; n++) write(names[n], file)
    print text[name] > file
  }
  BEGIN { RS = "" }
  { text[$2] = $0; children[$2] = listAfter("\\n    subvolumes ") }`;

/** Given to a mount as the path of a brick that it must not reach. */
export const absentBrick = '/.mortar-absent';

/** Defines `unconnected MOUNT`, which prints the bricks that it has not reached. The name of a translator does not show its type. */
export const listUnconnected = `
unconnected() {
  for type in $(grep -lsx protocol/client "$1"/.meta/graphs/active/*/type || echo unknown/type); do
    client=$(dirname "$type")
    grep -qs -e '^snapd-' -e '^${absentBrick}$' "$client/options/remote-subvolume" ||
      grep -qsx 'connected = 1' "$client/private" || echo "$client"
  done
}`;

const partMount = '/run/mortar-part/mount';
const partLog = '/var/log/glusterfs/mortar-repair.log';

/** Mounts a part on `partMount`. Its arguments are those of `mountArguments`. The volfile contains a password. */
const mountScript = `${listUnconnected}
  set -e; export LC_ALL=C; graph=$1 part=$2 writer=$3 options=$4 top=$(dirname ${partMount})
  fail() { echo "$1" >&2; exit 1; }
  mkdir -p $top; mount -t tmpfs -o mode=700,size=8m tmpfs $top; cd $top; mkdir mount
  awk -v part="$part" "$writer" "$graph"
  glusterfs -f $top/part.vol -l ${partLog} --aux-gfid-mount --acl $options \\
    --attribute-timeout=0 --entry-timeout=0 $top/mount </dev/null >&2 && mountpoint -q mount || fail "it cannot be mounted"
  for attempt in $(seq 50) last; do
    [ $attempt != last ] || fail "a brick does not respond"
    [ -n "$(unconnected mount)" ] || break
    sleep 0.2
  done`;

function mountArguments({ path }: VolumeGraph, part: string, options: readonly string[]): string[] {
  return [path, part, `${graphWriter}\nEND { write(part, "part.vol") }`, options.join(' ')];
}

const script = `${mountScript}
  cd mount/.gfid
  while read -r line; do printf "$line"; done | xargs -0 -r -n 2 sh -c "$5"`;

/** Throws MortarError('bad-output') unless the graph has exactly the bricks of `expected`, in the same sets. */
export async function readGraph(
  volume: string,
  { filesystem, storeDirectory }: Pick<HostEdges, 'filesystem' | 'storeDirectory'>,
  expected?: VolumeInfo,
): Promise<WholeGraph> {
  const path = `${storeDirectory}/vols/${volume}/trusted-${volume}.tcp-fuse.vol`;
  const graph = { path, ...parseGraph(await readTextFile(filesystem, path, { maxBytes: 8 * 1024 * 1024 })) };
  if (expected !== undefined && !isGraphOf(graph, expected))
    throw new MortarError('bad-output', `${path} does not have the bricks of ${volume}`);
  return graph;
}

export function partsAt<Parts>(
  { path, bricks }: { path: string; bricks: readonly Parts[] },
  position: number,
): Parts {
  const parts = bricks[position];
  if (parts === undefined) throw new MortarError('bad-output', `${path} lacks brick ${position + 1}`);
  return parts;
}

/**
 * Runs the script `each` in `part` for each entry, which it gets as `$0`, with an optional `$1`. Returns the one line that each run must
 * print. Throws MortarError unless all bricks of the part are connected and all runs succeed.
 */
export async function runOnPart(
  part: string,
  each: string,
  entries: readonly (readonly [entry: string, argument?: string])[],
  { graph, runCommand }: GraphEdges,
  options: readonly string[] = [],
): Promise<string[]> {
  if (entries.length === 0) return [];
  const input = entries
    .map(([entry, argument = '']) => `${inOctal(pathBytes(`${entry}\0${argument}\0`))}\n`)
    .join('');
  // With the PID of a rebalance, geo-replication does not repeat the deletion of an old copy.
  const args = [...mountArguments(graph, part, ['--client-pid=-3', ...options]), each];
  const { ok, stdout, said } = await runInUnit(
    { script, args, timeoutMs: 5 * minuteMs, maxOutputBytes: 1024 * 1024 },
    (command) => runCommand({ ...command, input }),
  );
  const lines = stdout.split('\n').slice(0, -1);
  if (ok && lines.length === entries.length) return lines;
  throw new MortarError('command-failed', `cannot use ${part}: ${said || 'it does not respond'}`);
}
