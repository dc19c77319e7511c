// Keeps the setgid bit of directories when bricks are added. GlusterFS creates a directory on the new bricks without it, and then sets its
// mode. If another client or the fix-layout of another server looks in between, it writes the mode without the bit to all bricks.
import { describeError } from '../../../shared/lib/errors.ts';
import type { RunCommand } from '../../../shared/runtime/run-command.ts';
import type { VolumeInfo } from '../gluster/parse-volume-info.ts';
import { readBrick, runVolumeScript } from './volume-script.ts';

/**
 * Subdirectories inherit the bit, so only the topmost ones are listed. The expansion waits for this, so each search gets one second. A name
 * that was cut short lacks its last dot, and is dropped.
 */
const listScript = `
cd "$brick" || exit
whole() { grep -az '/[.]$'; }
for depth in 2 5; do
  timeout 1 stdbuf -o0 find . -mindepth 1 -maxdepth $depth -path './.glusterfs*' -prune -o -type d -perm -2000 -prune -printf '%P/.\\0' | whole
done 2>/dev/null | sort -zu | head -c 48000 | whole | base64 -w 0`;

/**
 * The first pass creates the directories on the new bricks, so a client can still undo it. A client may also have deleted a directory, or
 * replaced it by a link.
 */
const restoreScript = `
enter
await_bricks
[ -z "$missed" ] || fail "the mount has not reached all bricks"
for pass in first second; do
  printf %s "$input" | base64 -d | xargs -0 -n 1 -P 4 sh -c '
    cd -P "$0/$1" 2>/dev/null && [ "$PWD/." = "$0/$1" ] || exit 0
    exec chmod g+s .' $top
done`;

/** Lists the directories before the change. Returns a function for after it, which says why some may lose the bit, or null. Neither throws. */
export async function rememberSetgid(
  volume: VolumeInfo,
  runCommand: RunCommand,
): Promise<() => Promise<string | null>> {
  try {
    const input = await readBrick(volume, { script: listScript, timeoutMs: 5_000 }, runCommand);
    if (input === '') return async () => null;
    const restore = { script: restoreScript, timeoutMs: 30_000, input };
    return () => runVolumeScript(volume, restore, runCommand).then(({ problem }) => problem, describeError);
  } catch (error) {
    return async () => describeError(error);
  }
}
