// Measures how much of the root filesystem its bricks and the logs take.
import { type Brick, estimateFiles } from '../../../shared/model/report/brick.ts';
import type { RootUsage } from '../../../shared/model/report/filesystem.ts';
import type { RunCommand } from '../../../shared/runtime/run-command.ts';
import type { HostEdges } from '../host/host-edges.ts';
import { bytesIn, inBackground, usedBytesAt } from '../host/measure-quietly.ts';

const logDirectory = '/var/log';
/** Measuring takes at most 2% of the time, and happens at most once per regular report. */
const rest = { factor: 50, leastMs: 20_000 };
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
  const latestLogs = inBackground<number>(edges, rest);
  const latestBricks = inBackground<RootUsage['bricks']>(edges, rest);
  let bricks: readonly Brick[] | null = null;
  const run: RunCommand = (command) => edges.runCommand({ ...command, signal: stopping.signal });

  /** The filesystem is read first, so what clients write meanwhile does not count as the system's. */
  async function measureBricks(own: readonly Brick[]): Promise<RootUsage['bricks']> {
    const usedBytes = await usedBytesAt('/', run);
    let bytes = await bytesIn(
      own.map(({ path }) => path),
      run,
    );
    for (const { held } of own)
      bytes += Math.min(estimateFiles(held ?? []), store.mostDirectories) * store.directoryBytes;
    return { bytes, otherBytes: Math.max(0, usedBytes - bytes) };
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
        logBytes: isOnRoot(logDirectory) ? latestLogs(logDirectory, () => bytesIn([logDirectory], run)) : 0,
        bricks: own ? latestBricks(own.map(({ path }) => path).join('\n'), () => measureBricks(own)) : null,
      };
    },
    stop: () => stopping.abort(),
  };
}
