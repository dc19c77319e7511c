// Makes the volume ID of a new brick durable. Gluster only writes it: after a power failure within some seconds, the brick would have none,
// and glusterd would not start it.
import { AssertionError } from '../../../shared/lib/assert.ts';
import type { Brick } from '../../../shared/model/report/brick.ts';
import { syncPath } from '../../../shared/runtime/files.ts';
import type { Filesystem } from '../../../shared/runtime/filesystem.ts';
import type { OneAtATime } from '../../../shared/runtime/one-at-a-time.ts';

/** A disk that is busy for longer is synced by the kernel, as are all disks. */
const limitMs = 5_000;

export interface SyncEdges {
  readonly filesystem: Filesystem;
  readonly oneAtATime: OneAtATime;
}

/** Returns a function that syncs the bricks that are new since its first call, and returns all of them. */
export function createBrickSync({
  filesystem,
  oneAtATime,
}: SyncEdges): (bricks: Brick[]) => Promise<Brick[]> {
  let synced: ReadonlySet<string> | null = null;

  async function isSynced(path: string): Promise<boolean> {
    try {
      await oneAtATime.run(`the sync of ${path}`, limitMs, () => syncPath(filesystem, path));
      return true;
    } catch (error) {
      // The next looks report a disk that does not respond.
      if (error instanceof AssertionError) throw error;
      return false;
    }
  }

  return async (bricks) => {
    const marked = bricks.filter(({ hasVolumeId }) => hasVolumeId === true).map(({ path }) => path);
    const before = synced ?? new Set(marked);
    const now = new Set<string>();
    for (const path of marked) if (before.has(path) || (await isSynced(path))) now.add(path);
    synced = now;
    return bricks;
  };
}
