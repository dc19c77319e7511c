// Measurements that read many inodes. They run in the background at the lowest priority, and a look returns the previous result.
import { AssertionError } from '../../../shared/lib/assert.ts';
import { describeError, MortarError } from '../../../shared/lib/errors.ts';
import { hourMs } from '../../../shared/lib/time.ts';
import type { RunCommand } from '../../../shared/runtime/run-command.ts';
import type { HostEdges } from './host-edges.ts';

const limits = { timeoutMs: hourMs, maxOutputBytes: 8 * 1024 ** 2 };

/** Returns the numbers that `pattern` finds in the output. `du` exits with 1 if a file disappears, so only the output counts. */
async function numbersOf(command: readonly string[], pattern: RegExp, run: RunCommand): Promise<number[]> {
  const { stdout } = await run({
    ...limits,
    file: 'chrt',
    args: ['--idle', '0', ...command],
    ignoresStderr: true,
  });
  const found = pattern.exec(stdout);
  if (found === null) throw new MortarError('bad-output', `${command[0]} printed no result`);
  return found.slice(1).map(Number);
}

/** Hard links count each time, which spares `du` a table of all inodes. So the second names in .glusterfs are skipped. */
export async function bytesIn(paths: readonly string[], run: RunCommand): Promise<number> {
  if (paths.length === 0) return 0;
  const command = ['du', '-scxlD', '-B1', '--exclude=.glusterfs', '--', ...paths];
  const [bytes = 0] = await numbersOf(command, /^(\d+)\ttotal$/m, run);
  return bytes;
}

/** The used space of the filesystem that contains `path`. */
export async function usedBytesAt(path: string, run: RunCommand): Promise<number> {
  const statfs = ['stat', '-f', '-c', '%b %f %S', path];
  const [blocks = 0, free = 0, blockBytes = 0] = await numbersOf(statfs, /^(\d+) (\d+) (\d+)$/m, run);
  return (blocks - free) * blockBytes;
}

/** The pause after a measurement is `factor` times its duration, but at least `leastMs`. */
export interface Rest {
  readonly factor: number;
  readonly leastMs: number;
}

/** Returns a function that gives the last result for a subject, or null, and starts another measurement if one is due. */
export function inBackground<T>(
  { clock, log }: Pick<HostEdges, 'clock' | 'log'>,
  rest: Rest,
): (subject: string, measure: () => Promise<T>) => T | null {
  let last: { subject: string; value: T | null; dueAt: number } | null = null;
  let isRunning = false;

  async function renew(subject: string, measure: () => Promise<T>): Promise<void> {
    isRunning = true;
    const beganAt = clock.elapsed();
    const value = await measure().catch((error: unknown) => {
      if (error instanceof AssertionError) throw error;
      log.debug({ error: describeError(error), subject }, 'cannot measure the used space');
      return null;
    });
    const restMs = Math.max(rest.leastMs, rest.factor * (clock.elapsed() - beganAt));
    last = { subject, value, dueAt: clock.elapsed() + restMs };
    isRunning = false;
  }

  return (subject, measure) => {
    const known = last?.subject === subject ? last : null;
    if (!isRunning && (known === null || clock.elapsed() >= known.dueAt)) void renew(subject, measure);
    return known?.value ?? null;
  };
}
