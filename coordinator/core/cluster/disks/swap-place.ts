// The mount point of a dead disk that is no slot. Naming a new disk for it offers it to the bricks of that repair, and to no others.
import { isWithin } from '../../../../shared/lib/mount-table.ts';
import type { AbsolutePath } from '../../../../shared/model/names.ts';
import type { ClusterServer, ClusterSlot } from '../cluster.ts';

/** The mount point as a slot, with the filesystem that is mounted there now. */
export function swapPlace(server: ClusterServer, mountPoint: AbsolutePath): ClusterSlot {
  const filesystem = server.filesystems.find((each) => each.mountPoint === mountPoint) ?? null;
  const sentence = `nothing is seen mounted on ${mountPoint}`;
  const problem = filesystem === null ? ({ code: 'unmounted', sentence } as const) : null;
  return {
    server: server.name,
    slot: { path: mountPoint, mountPoint, tags: [], problem, entries: null },
    tags: server.tags,
    filesystem,
    isFresh: server.isFresh,
    bricks: server.bricks
      .filter(({ path }) => isWithin(path, mountPoint))
      .map(({ volume, path }) => ({ volume, path })),
  };
}
