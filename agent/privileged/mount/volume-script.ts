// Runs a shell script that reads a brick of a volume on this server, and changes the volume through a mount.
import { MortarError } from '../../../shared/lib/errors.ts';
import { onOneLine, type RunCommand } from '../../../shared/runtime/run-command.ts';
import type { VolumeInfo } from '../gluster/parse-volume-info.ts';
import { runInUnit } from '../host/run-in-unit.ts';
import { readOnlyHost } from './mount.ts';
import { listUnconnected } from './volume-graph.ts';

/**
 * Arguments: the name of the volume, its ID in hexadecimal digits, `input`, and the paths of its bricks. `mount` would take 0.1 s longer. The client
 * also starts if the bricks refuse it, so the inode of the root is checked. With `--no-root-squash` they treat it as a program of GlusterFS,
 * which may also write to a full or read-only volume.
 */
const prelude = `${listUnconnected}
export LC_ALL=C
volume=$1 id=$2 input=$3 top=/run/mortar-volume
shift 3
fail() { echo "$1" >&2; exit 1; }
for brick in "$@" ""; do
  [ -n "$brick" ] || fail "this server has none of its bricks"
  getfattr -e hex -n trusted.glusterfs.volume-id "$brick" 2>/dev/null | grep -q "=0x$id" && break
done
enter() {
  mkdir -p $top && glusterfs --no-root-squash "$@" -s localhost --volfile-id="$volume" $top && cd $top &&
    [ "$(stat -c %i .)" = 1 ] || fail "it cannot be mounted"
}
await_bricks() {
  for attempt in $(seq 50); do
    missed=$(unconnected .)
    [ -n "$missed" ] || break
    sleep 0.2
  done
}`;

const maxOutputBytes = 64 * 1024;

interface VolumeScript {
  /**
   * Can use `$brick`, `fail MESSAGE`, and `enter [OPTIONS OF glusterfs]`, which mounts the volume on `$top` and changes to it. After
   * `await_bricks`, `$missed` is empty if the mount has reached all bricks.
   */
  readonly script: string;
  readonly timeoutMs: number;
  /** The script gets it as `$input`. */
  readonly input?: string;
}

/** `problem` is null if the script succeeds. Throws as `runCommand` does. */
export async function runVolumeScript(
  volume: VolumeInfo,
  { script, timeoutMs, input }: VolumeScript,
  runCommand: RunCommand,
): Promise<{ problem: string | null }> {
  const args = argumentsOf(volume, input);
  const { ok, said, durationMs } = await runInUnit(
    { script: `${prelude}\n${script}`, args, timeoutMs, maxOutputBytes, properties: readOnlyHost },
    runCommand,
  );
  const why = durationMs >= timeoutMs ? `this took more than ${timeoutMs / 1_000} s` : said;
  return { problem: ok ? null : why || 'the script failed' };
}

/** The output of a script that only reads `$brick`, and so needs no unit. Throws MortarError if it fails. */
export async function readBrick(
  volume: VolumeInfo,
  { script, input, ...limits }: VolumeScript & { readonly maxOutputBytes: number },
  runCommand: RunCommand,
): Promise<string> {
  const args = ['-c', `${prelude}\n${script}`, 'sh', ...argumentsOf(volume, input)];
  const { code, stdout, stderr } = await runCommand({ file: '/bin/sh', args, ...limits });
  if (code !== 0)
    throw new MortarError('command-failed', onOneLine(stderr, 500) || 'its brick does not respond');
  return stdout;
}

function argumentsOf(volume: VolumeInfo, input = '-'): string[] {
  return [volume.name, volume.id.replaceAll('-', ''), input, ...brickPaths(volume)];
}

/** The paths of the bricks on all servers, oldest subvolume first. */
export function brickPaths({ bricks }: VolumeInfo): string[] {
  return [...new Set(bricks.map(({ path }) => path))];
}
