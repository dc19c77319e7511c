// Finds former bricks on the disks of the present ones. GlusterFS keeps the files of a deleted volume, and of a removed or replaced brick.

import { sha256Hex } from '../../../shared/lib/hash.ts';
import { minuteMs } from '../../../shared/lib/time.ts';
import type { Brick } from '../../../shared/model/report/brick.ts';
import { type Leftover, maxUsagePathChars } from '../../../shared/model/report/brick-usage.ts';
import type { BrickWalkConfig } from '../../../shared/protocol/agent-config.ts';
import { bytesIn } from '../host/measure-quietly.ts';
import type { JobTools } from '../jobs/job.ts';
import type { WithRunner } from '../jobs/runner.ts';

/** Leftovers appear when the list of bricks changes, which starts a search at once. Repeating it only notices that they were deleted. */
const rest = { factor: 500, leastMs: 10 * minuteMs };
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
  const jobs = runner.add<Disk, Leftover[]>({
    failure: 'cannot search a disk for former bricks',
    logLevel: 'debug',
    isSerial: true,
    keyOf,
    run: findLeftovers,
    ifFailed: () => undefined,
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

/** A brick that cannot be read on another disk would fail the search, so only its path is compared. */
async function findLeftovers(
  { mountPoint, bricks }: Disk,
  { runTask, runCommand }: JobTools,
): Promise<Leftover[]> {
  const readable = bricks.filter((brick) => brick.mountPoint === mountPoint || brick.hasVolumeId);
  const skipped = [...systemDirectories, ...bricks.map(({ path }) => path)];
  const search = { mountPoint, bricks: readable.map(({ path }) => path), skipped };
  const found = await runTask('find-former-bricks', search, { timeoutMs: 10 * minuteMs });
  const leftovers: Leftover[] = [];
  for (const { path, volumeId } of found)
    leftovers.push({
      path: path.slice(0, maxUsagePathChars),
      volumeId,
      bytes: await bytesIn([path], runCommand),
    });
  return leftovers;
}
