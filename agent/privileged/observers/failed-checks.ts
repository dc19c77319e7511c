// Tells why a brick has stopped itself. If its periodic health check fails, it logs the cause and ends half a minute later.
import { basename, join } from 'node:path';
import type { Brick } from '../../../shared/model/report/brick.ts';
import { readLogTail } from '../host/read-log-tail.ts';
import { brickLogFile, defaultLogDirectory, type SignalEdges, tailBytes } from './fatal-signals.ts';

/** Judges the last start of the brick at `path`; undefined if no failed check has ended it. Each line of a log begins with its time. */
export function failedCheckIn(logs: string, path: string): Brick['failedCheck'] {
  const volfile = RegExp.escape(`.${basename(brickLogFile(path), '.log')}`);
  const start = `(Started running|got attach for) .*${volfile}(\\.vol| )`;
  // GlusterFS continues after this one error.
  const failure = `posix_fs_health_check].* ${RegExp.escape(path)}/\\.glusterfs/(?!.*temporarily unavailable)`;
  const last = logs
    .match(new RegExp(`^.*(${start}|${failure}).*`, 'gm'))
    ?.sort()
    .at(-1);
  if (!last?.includes('posix_fs_health_check]')) return undefined;
  return /No space left on device|Disk quota exceeded/.test(last) ? 'no-space' : 'other';
}

/** With multiplexing, a process has only the log of its first brick, which can be any of `bricks`. */
export async function withFailedChecks(
  bricks: readonly Brick[],
  { started, isMultiplexed }: { started: ReadonlySet<string>; isMultiplexed: boolean },
  edges: SignalEdges,
): Promise<Brick[]> {
  const logs = new Map<string, string>();
  const judged: Brick[] = [];
  for (const brick of bricks) {
    const isStopped = brick.isUp === false && started.has(brick.volume);
    const paths = (!isStopped ? [] : isMultiplexed ? bricks : [brick]).map(({ path }) => path);
    for (const path of paths) if (!logs.has(path)) logs.set(path, await readChecks(path, edges));
    const failedCheck = failedCheckIn(paths.map((path) => logs.get(path)).join('\n'), brick.path);
    judged.push(failedCheck === undefined ? brick : { ...brick, failedCheck });
  }
  return judged;
}

async function readChecks(path: string, edges: SignalEdges): Promise<string> {
  const log = join(edges.logDirectory ?? defaultLogDirectory, brickLogFile(path));
  if ((await edges.filesystem.lstat(log).catch(() => null)) === null) return '';
  const newest = await readLogTail(log, tailBytes);
  // logrotate empties the log each day, and a stopped brick writes no more.
  const rotated = newest.length < tailBytes ? await readLogTail(`${log}.1`, tailBytes) : '';
  return (rotated + newest)
    .split('\n')
    .filter((line) => /Started running|got attach for|posix_fs_health_check]/.test(line))
    .join('\n');
}
