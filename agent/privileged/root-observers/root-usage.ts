// Measures how much of the root filesystem its bricks and the logs take. That reads every inode of the bricks, so it runs in the background
// at the lowest priority, and a look returns the previous result.
import { AssertionError } from '../../../shared/lib/assert.ts';
import { describeError, MortarError } from '../../../shared/lib/errors.ts';
import { hourMs } from '../../../shared/lib/time.ts';
import { type Brick, estimateFiles } from '../../../shared/model/report/brick.ts';
import type { RootUsage } from '../../../shared/model/report/filesystem.ts';
import type { HostEdges } from '../host-edges.ts';

const logDirectory = '/var/log';
/** Measuring takes at most 2% of the time, and happens at most once per regular report. */
const restFactor = 50;
const leastRestMs = 20_000;
const limits = { timeoutMs: hourMs, maxOutputBytes: 8 * 1024 ** 2 };
/** .glusterfs has up to this many directories of one block, each for its first file. */
const store = { mostDirectories: 65_536, directoryBytes: 4_096 };

export interface RootMeter {
  /** Remembers the bricks of the server, and returns them. */
  noteBricks(bricks: Brick[]): Brick[];
  look(): Promise<RootUsage>;
  stop(): void;
}

type MeterEdges = Pick<HostEdges, 'clock' | 'log' | 'runCommand' | 'readMounts'>;

export function createRootMeter(edges: MeterEdges): RootMeter {
  const stopping = new AbortController();
  const latestLogs = inBackground<number>(edges);
  const latestBricks = inBackground<RootUsage['bricks']>(edges);
  let bricks: readonly Brick[] | null = null;

  /** Returns the numbers that `pattern` finds in the output. `du` exits with 1 if a file disappears, so only the output counts. */
  async function numbersOf(command: readonly string[], pattern: RegExp): Promise<number[]> {
    const { stdout } = await edges.runCommand({
      ...limits,
      file: 'chrt',
      args: ['--idle', '0', ...command],
      ignoresStderr: true,
      signal: stopping.signal,
    });
    const found = pattern.exec(stdout);
    if (found === null) throw new MortarError('bad-output', `${command[0]} printed no result`);
    return found.slice(1).map(Number);
  }

  /** Each file of a brick has a second name in .glusterfs. Skipping these spares `du` a table of all inodes. */
  async function bytesIn(paths: readonly string[]): Promise<number> {
    if (paths.length === 0) return 0;
    const command = ['du', '-scxlD', '-B1', '--exclude=.glusterfs', '--', ...paths];
    const [bytes = 0] = await numbersOf(command, /^(\d+)\ttotal$/m);
    return bytes;
  }

  /** The filesystem is read first, so what clients write meanwhile does not count as the system's. */
  async function measureBricks(own: readonly Brick[]): Promise<RootUsage['bricks']> {
    const statfs = ['stat', '-f', '-c', '%b %f %S', '/'];
    const [blocks = 0, free = 0, blockBytes = 0] = await numbersOf(statfs, /^(\d+) (\d+) (\d+)$/m);
    let bytes = await bytesIn(own.map(({ path }) => path));
    for (const { held } of own)
      bytes += Math.min(estimateFiles(held ?? []), store.mostDirectories) * store.directoryBytes;
    return { bytes, otherBytes: Math.max(0, (blocks - free) * blockBytes - bytes) };
  }

  return {
    noteBricks(seen) {
      bricks = seen;
      return seen;
    },
    async look() {
      const table = await edges.readMounts();
      const isOnRoot = (path: string | null): boolean =>
        path !== null && table.mountOf(path).deviceNumber === table.mountOf('/').deviceNumber;
      const own = bricks?.filter(({ mountPoint }) => isOnRoot(mountPoint));
      return {
        logBytes: isOnRoot(logDirectory) ? latestLogs(logDirectory, () => bytesIn([logDirectory])) : 0,
        bricks: own ? latestBricks(own.map(({ path }) => path).join('\n'), () => measureBricks(own)) : null,
      };
    },
    stop: () => stopping.abort(),
  };
}

/** Returns a function that gives the last result for a subject, or null, and starts another measurement if one is due. */
function inBackground<T>({
  clock,
  log,
}: MeterEdges): (subject: string, measure: () => Promise<T>) => T | null {
  let last: { subject: string; value: T | null; dueAt: number } | null = null;
  let isRunning = false;

  async function renew(subject: string, measure: () => Promise<T>): Promise<void> {
    isRunning = true;
    const beganAt = clock.elapsed();
    const value = await measure().catch((error: unknown) => {
      if (error instanceof AssertionError) throw error;
      log.debug({ error: describeError(error) }, 'cannot measure the root filesystem');
      return null;
    });
    const restMs = Math.max(leastRestMs, restFactor * (clock.elapsed() - beganAt));
    last = { subject, value, dueAt: clock.elapsed() + restMs };
    isRunning = false;
  }

  return (subject, measure) => {
    const known = last?.subject === subject ? last : null;
    if (!isRunning && (known === null || clock.elapsed() >= known.dueAt)) void renew(subject, measure);
    return known?.value ?? null;
  };
}
