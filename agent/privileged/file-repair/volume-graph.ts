// Works on a single subvolume or brick, by mounting that part of a client's graph. A mount of the whole volume hides marks and shards, and
// cannot tell where a file is. Entries are named `GFID` or `GFID OF THE PARENT/NAME`, so no path has a link that could lead elsewhere.
import { MortarError } from '../../../shared/lib/errors.ts';
import { inOctal, pathBytes } from '../../../shared/lib/path-text.ts';
import { minuteMs } from '../../../shared/lib/time.ts';
import { readTextFile } from '../../../shared/runtime/files.ts';
import type { RunCommand } from '../../../shared/runtime/run-command.ts';
import type { HostEdges } from '../host-edges.ts';
import { runInUnit } from '../run-in-unit.ts';

export interface VolumeGraph {
  readonly path: string;
  /** The names of the parts for each brick, in the order of the volume. On a distributed volume, both are the same. */
  readonly bricks: readonly { readonly client: string; readonly subvolume: string }[];
}

export interface GraphEdges {
  readonly graph: VolumeGraph;
  readonly runCommand: RunCommand;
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

/** The volfile contains a password. With the PID of a rebalance, geo-replication does not repeat the deletion of an old copy. */
const script = `
  set -e; export LC_ALL=C; graph=$1 part=$2 writer=$3 each=$4 top=/run/mortar-part
  fail() { echo "$1" >&2; exit 1; }
  mkdir -p $top; mount -t tmpfs -o mode=700,size=8m tmpfs $top; cd $top; mkdir mount
  awk -v part="$part" "$writer" "$graph"
  glusterfs -f $top/part.vol -l /var/log/glusterfs/mortar-repair.log --aux-gfid-mount --acl --client-pid=-3 \\
    --attribute-timeout=0 --entry-timeout=0 $top/mount </dev/null >&2 && mountpoint -q mount || fail "it cannot be mounted"
  for attempt in $(seq 50) last; do
    [ $attempt != last ] || fail "a brick does not respond"
    [ -n "$(grep -Lx 'connected = 1' mount/.meta/graphs/active/*-client-*/private 2>&1)" ] || break
    sleep 0.2
  done
  cd mount/.gfid
  while read -r line; do printf "$line"; done | xargs -0 -r -n 2 sh -c "$each"`;

export async function readGraph(
  volume: string,
  { filesystem, storeDirectory }: Pick<HostEdges, 'filesystem' | 'storeDirectory'>,
): Promise<VolumeGraph> {
  const path = `${storeDirectory}/vols/${volume}/trusted-${volume}.tcp-fuse.vol`;
  const text = await readTextFile(filesystem, path, { maxBytes: 8 * 1024 * 1024 });
  const parents = text.matchAll(/^volume (\S+)\n(?: +(?:type|option) .*\n)* +subvolumes (.+)/gm);
  const children = new Map(parents.map(([, name, list]) => [name, list?.split(' ')]));
  const bricks = (children.get(`${volume}-dht`) ?? []).flatMap((subvolume) =>
    (children.get(subvolume) ?? [subvolume]).map((client) => ({ client, subvolume })),
  );
  return { path, bricks };
}

export function partsAt({ path, bricks }: VolumeGraph, position: number): VolumeGraph['bricks'][number] {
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
): Promise<string[]> {
  if (entries.length === 0) return [];
  const input = entries
    .map(([entry, argument = '']) => `${inOctal(pathBytes(`${entry}\0${argument}\0`))}\n`)
    .join('');
  const args = [graph.path, part, `${graphWriter}\nEND { write(part, "part.vol") }`, each];
  const { ok, stdout, said } = await runInUnit(
    { script, args, timeoutMs: 5 * minuteMs, maxOutputBytes: 1024 * 1024 },
    (command) => runCommand({ ...command, input }),
  );
  const lines = stdout.split('\n').slice(0, -1);
  if (ok && lines.length === entries.length) return lines;
  throw new MortarError('command-failed', `cannot use ${part}: ${said || 'it does not respond'}`);
}
