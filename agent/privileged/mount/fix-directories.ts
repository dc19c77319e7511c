// Gives directories the layout that a mount of their volume wants. GlusterFS also reports success for a directory that it has skipped.
import { lstat } from 'node:fs/promises';
import { MortarError } from '../../../shared/lib/errors.ts';
import { minuteMs } from '../../../shared/lib/time.ts';
import { mapAtMost } from '../../../shared/runtime/map-at-most.ts';
import { runCommand } from '../../../shared/runtime/run-command.ts';
import { asUuid, rootGfid } from '../brick/handles.ts';

const [callsAtOnce, pathsPerCall] = [6, 50];
const isGone = /: (No such file or directory|Stale file handle)$/;

export function* batchesOf<T>(directories: Iterable<T>): Generator<T[], undefined> {
  const batch: T[] = [];
  for (const directory of directories)
    if (batch.push(directory) === 4 * callsAtOnce * pathsPerCall) yield batch.splice(0);
  if (batch.length > 0) yield batch;
}

/** The mount at `root` needs `--aux-gfid-mount`. */
export async function fixDirectories(root: string, gfids: readonly string[]): Promise<void> {
  const paths = gfids.map((gfid) => (gfid === rootGfid ? root : `${root}/.gfid/${asUuid(gfid)}`));
  const calls = Math.max(callsAtOnce, Math.ceil(paths.length / pathsPerCall));
  await mapAtMost(callsAtOnce, [...Map.groupBy(paths, (_, at) => at % calls).values()], fix);
  // After the end of the mount, every directory seems to be deleted.
  await lstat(root);
}

/** With a program, because this one makes only one call at a time. */
async function fix(paths: readonly string[]): Promise<void> {
  const args = ['-n', 'distribute.fix.layout', '-v', 'yes', '-h', ...paths];
  const { code, stderr } = await runCommand({
    file: 'setfattr',
    args,
    timeoutMs: 30 * minuteMs,
    maxOutputBytes: 65_536,
  });
  const problem = stderr.split('\n').find((line) => line !== '' && !isGone.test(line));
  if (problem !== undefined || code === null)
    throw new MortarError('command-failed', problem ?? 'setfattr was stopped');
}
