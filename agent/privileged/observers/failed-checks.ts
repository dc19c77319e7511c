// Tells why a brick has stopped itself. If its periodic health check fails, it logs the cause and ends half a minute later.
import { join } from 'node:path';
import type { Brick } from '../../../shared/model/report/brick.ts';
import { readLogTail } from '../host/read-log-tail.ts';
import { brickLogFile, defaultLogDirectory, type SignalEdges, tailBytes } from './fatal-signals.ts';

/** Judges the last process in the log of a brick; undefined if no failed check has ended it. */
export function failedCheckIn(log: string): Brick['failedCheck'] {
  const life = log.slice(Math.max(0, log.lastIndexOf('Started running')));
  const failedAt = life.indexOf('health-check failed');
  if (failedAt === -1) return undefined;
  const lines = life.slice(0, failedAt).split('\n');
  const cause = lines.findLast((line) => line.includes('posix_fs_health_check]')) ?? '';
  return /No space left on device|Disk quota exceeded/.test(cause) ? 'no-space' : 'other';
}

/** Only for a brick that has its own process, and so its own log. */
export async function withFailedCheck(brick: Brick, edges: SignalEdges): Promise<Brick> {
  const log = join(edges.logDirectory ?? defaultLogDirectory, brickLogFile(brick.path));
  if (brick.isUp !== false || (await edges.filesystem.lstat(log).catch(() => null)) === null) return brick;
  const newest = await readLogTail(log, tailBytes);
  // logrotate empties the log each day, and a stopped brick writes no more.
  const rotated = newest.length < tailBytes ? await readLogTail(`${log}.1`, tailBytes) : '';
  const failedCheck = failedCheckIn(rotated + newest);
  return failedCheck === undefined ? brick : { ...brick, failedCheck };
}
