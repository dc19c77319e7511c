// Finds former bricks on the disks of the present ones. GlusterFS keeps the files of a deleted volume, and of a removed or replaced brick.
import { dirname } from 'node:path';
import { isWithin } from '../../../shared/lib/mount-table.ts';
import { minuteMs } from '../../../shared/lib/time.ts';
import type { Brick } from '../../../shared/model/report/brick.ts';
import { type Leftover, maxUsagePathChars, mostUsageRows } from '../../../shared/model/report/brick-usage.ts';
import type { BrickWalkConfig } from '../../../shared/protocol/agent-config.ts';
import type { RunCommand } from '../../../shared/runtime/run-command.ts';
import type { HostEdges } from '../host-edges.ts';
import { bytesIn, inBackground } from './measure-quietly.ts';
import { readBrickAttributes } from './read-brick-attributes.ts';

/** Leftovers appear when the list of bricks changes, which starts a search at once. Repeating it only notices that they were deleted. */
const rest = { factor: 500, leastMs: 10 * minuteMs };
/** Levels below a mount point, enough for /srv/gluster/films/brick. */
const mostDepth = 4;
const systemDirectories = ['/etc', '/usr', '/var/cache', '/var/log'];

export interface LeftoverFinder {
  /** Adds the leftovers of each filesystem to its first running brick. */
  withLeftovers(bricks: Brick[]): Brick[];
  stop(): void;
}

/** It is turned off together with the walk. */
export function createLeftoverFinder(
  edges: Pick<HostEdges, 'clock' | 'log' | 'runCommand'>,
  { entriesPerSecond }: BrickWalkConfig,
): LeftoverFinder {
  const stopping = new AbortController();
  const run: RunCommand = (command) => edges.runCommand({ ...command, signal: stopping.signal });
  const latest = inBackground<ReadonlyMap<string, Leftover[] | null>>(edges, rest);

  async function search(bricks: readonly Brick[]): Promise<Map<string, Leftover[] | null>> {
    const found = new Map<string, Leftover[] | null>();
    for (const [mountPoint, own] of Map.groupBy(bricks, (brick) => brick.mountPoint)) {
      // A search would keep a failed disk from being unmounted.
      const running = own.find(({ isUp, hasVolumeId }) => isUp && hasVolumeId);
      if (mountPoint !== null && running)
        found.set(running.path, await findLeftovers(mountPoint, bricks, run));
    }
    return found;
  }

  return {
    withLeftovers(bricks) {
      if (entriesPerSecond === 0) return bricks;
      const found = latest(bricks.map(({ path, isUp }) => `${path} ${isUp}`).join('\n'), () =>
        search(bricks),
      );
      return bricks.map((brick) => {
        const leftovers = found?.get(brick.path);
        return leftovers ? { ...brick, leftovers } : brick;
      });
    },
    stop: () => stopping.abort(),
  };
}

/**
 * Null if the search has failed. `bricks` are all of the server. They are recognised by their inode, since their paths can lead through
 * symbolic links and bind mounts. One that cannot be read elsewhere would fail the search, so only its path is compared.
 */
export async function findLeftovers(
  mountPoint: string,
  bricks: readonly Pick<Brick, 'path' | 'mountPoint' | 'hasVolumeId'>[],
  run: RunCommand,
): Promise<Leftover[] | null> {
  const readable = bricks.filter((brick) => brick.mountPoint === mountPoint || brick.hasVolumeId);
  const skipped = [
    ...systemDirectories.flatMap((path) => ['-path', path, '-prune', '-o']),
    ...readable.flatMap(({ path }) => ['-samefile', `${path}/.`, '-prune', '-o']),
  ];
  const where = [mountPoint, '-xdev', '-ignore_readdir_race', '-maxdepth', `${mostDepth + 1}`, '-type', 'd'];
  const { code, stdout } = await run({
    file: 'chrt',
    args: ['--idle', '0', 'find', ...where, '(', ...skipped, '-name', '.glusterfs', '-prune', '-print0', ')'],
    timeoutMs: 10 * minuteMs,
    maxOutputBytes: 1024 ** 2,
    ignoresStderr: true,
  });
  if (code !== 0) return null;
  const leftovers: Leftover[] = [];
  for (const path of stdout.split('\0').slice(0, -1).slice(0, mostUsageRows).map(dirname)) {
    if (bricks.some((brick) => isWithin(path, brick.path))) continue;
    const attributes = await readBrickAttributes(path, run);
    leftovers.push({
      path: path.slice(0, maxUsagePathChars),
      volumeId: attributes.kind === 'read' ? attributes.volumeId : null,
      bytes: await bytesIn([path], run),
    });
  }
  return leftovers;
}
