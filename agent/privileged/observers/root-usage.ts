// Measures how much of the root filesystem its bricks and the logs take. That runs in the background, and a look returns the last result.
import { type Brick, estimateFiles } from '../../../shared/model/report/brick.ts';
import type { RootUsage } from '../../../shared/model/report/filesystem.ts';
import { statfs } from '../../../shared/runtime/file-calls.ts';
import type { RunCommand } from '../../../shared/runtime/run-command.ts';
import type { HostEdges } from '../host/host-edges.ts';
import { bytesIn } from '../host/measure-quietly.ts';
import type { WithRunner } from '../jobs/runner.ts';

const logDirectory = '/var/log';
/** .glusterfs has up to this many directories of one block, each for its first file. */
const store = { mostDirectories: 65_536, directoryBytes: 4_096 };

const measuring = {
  failure: 'cannot measure the used space',
  logLevel: 'debug',
  ifFailed: () => undefined,
  /** Measuring takes at most 2% of the time, and happens at most once per regular report. */
  restMs: ({ tookMs }: { tookMs: number }) => Math.max(20_000, 50 * tookMs),
} as const;

export interface RootMeter {
  /** Remembers the bricks of the server, and returns them. */
  noteBricks(bricks: Brick[]): Brick[];
  look(): Promise<RootUsage>;
}

export function createRootMeter({
  runner,
  readMounts,
}: Pick<HostEdges, 'readMounts'> & WithRunner): RootMeter {
  const logJobs = runner.add<string, number>({
    ...measuring,
    keyOf: (path) => path,
    run: (path, { runCommand }) => bytesIn([path], runCommand),
  });
  const brickJobs = runner.add<readonly Brick[], RootUsage['bricks']>({
    ...measuring,
    keyOf,
    run: (own, { runCommand }) => measureBricks(own, runCommand),
  });
  let bricks: readonly Brick[] | null = null;

  return {
    noteBricks(seen) {
      bricks = seen;
      return seen;
    },
    async look() {
      const table = await readMounts();
      const isOnRoot = (path: string | null): boolean =>
        path !== null && table.mountOf(path).deviceNumber === table.mountOf('/').deviceNumber;
      const own = bricks?.filter(({ mountPoint }) => isOnRoot(mountPoint));
      if (own) brickJobs.keepOnly([keyOf(own)]);
      return {
        logBytes: isOnRoot(logDirectory) ? (logJobs.startIfDue(logDirectory) ?? null) : 0,
        bricks: (own && brickJobs.startIfDue(own)) ?? null,
      };
    },
  };
}

/** Other bricks need a new measurement. */
function keyOf(bricks: readonly Brick[]): string {
  return bricks.map(({ path }) => path).join('\n');
}

/** The filesystem is read first, so what clients write meanwhile does not count as the system's. */
async function measureBricks(own: readonly Brick[], runCommand: RunCommand): Promise<RootUsage['bricks']> {
  const { blocks, bfree, bsize } = await statfs('/');
  let bytes = await bytesIn(
    own.map(({ path }) => path),
    runCommand,
  );
  for (const { held } of own)
    bytes += Math.min(estimateFiles(held ?? []), store.mostDirectories) * store.directoryBytes;
  return { bytes, otherBytes: Math.max(0, (blocks - bfree) * bsize - bytes) };
}
