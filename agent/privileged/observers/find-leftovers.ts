// Finds former bricks on the disks of the present ones. GlusterFS keeps the files of a deleted volume, and of a removed or replaced brick.

import { dirname } from 'node:path';
import { sha256Hex } from '../../../shared/lib/hash.ts';
import { isWithin } from '../../../shared/lib/mount-table.ts';
import { minuteMs } from '../../../shared/lib/time.ts';
import type { Brick } from '../../../shared/model/report/brick.ts';
import { type Leftover, maxUsagePathChars, mostUsageRows } from '../../../shared/model/report/brick-usage.ts';
import type { BrickWalkConfig } from '../../../shared/protocol/agent-config.ts';
import type { RunCommand } from '../../../shared/runtime/run-command.ts';
import { readBrickAttributes } from '../brick/read-brick-attributes.ts';
import { bytesIn } from '../host/measure-quietly.ts';
import type { WithRunner } from '../jobs/runner.ts';

/** Leftovers appear when the list of bricks changes, which starts a search at once. Repeating it only notices that they were deleted. */
const rest = { factor: 500, leastMs: 10 * minuteMs };
/** Levels below a mount point, enough for /srv/gluster/films/brick. */
const mostDepth = 4;
const systemDirectories = ['/etc', '/usr', '/var/cache', '/var/log'];

export interface LeftoverFinder {
  /** Adds the leftovers of each filesystem to its first running brick. */
  withLeftovers(bricks: Brick[]): Brick[];
}

interface Disk {
  readonly mountPoint: string;
  /** All of the server. */
  readonly bricks: readonly Brick[];
}

/** It is turned off together with the walk. */
export function createLeftoverFinder(
  { runner }: WithRunner,
  { entriesPerSecond }: BrickWalkConfig,
): LeftoverFinder {
  const jobs = runner.add<Disk, Leftover[] | null>({
    failure: 'cannot search a disk for former bricks',
    logLevel: 'debug',
    isSerial: true,
    keyOf,
    run: ({ mountPoint, bricks }, { runCommand }) => findLeftovers(mountPoint, bricks, runCommand),
    ifFailed: () => null,
    restMs: ({ tookMs }) => Math.max(rest.leastMs, rest.factor * tookMs),
  });

  return {
    withLeftovers(bricks) {
      if (entriesPerSecond === 0) return bricks;
      const disks = Map.groupBy(bricks, (brick): string | null => brick.mountPoint);
      // A disk keeps its result while its bricks are down.
      jobs.keepOnly(
        [...disks.keys()].flatMap((mountPoint) => (mountPoint ? keyOf({ mountPoint, bricks }) : [])),
      );
      return bricks.map((brick) => {
        const { mountPoint } = brick;
        // A search would keep a failed disk from being unmounted.
        const running = disks.get(mountPoint)?.find(({ isUp, hasVolumeId }) => isUp && hasVolumeId);
        if (mountPoint === null || brick !== running) return brick;
        const leftovers = jobs.startIfDue({ mountPoint, bricks });
        return leftovers ? { ...brick, leftovers } : brick;
      });
    },
  };
}

/** A brick on any mount point may be a former leftover of this disk, through a bind mount. */
function keyOf({ mountPoint, bricks }: Disk): string {
  const places = bricks.map((brick) => `${brick.path} ${brick.mountPoint}`);
  return `${mountPoint} ${sha256Hex(places.join('\n'))}`;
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
