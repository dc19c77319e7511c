// Detects rebalances and removals whose process has ended early on this server.
import { join } from 'node:path';
import type { VolumeId } from '../../../shared/model/names.ts';
import type { Volume } from '../../../shared/model/volume.ts';
import { readTextFile } from '../../../shared/runtime/files.ts';
import { isLayoutTask } from '../gluster/parse-store.ts';
import type { HostEdges } from '../host-edges.ts';

/** glusterd shows a task as running for about five seconds before it starts the process. */
const processGraceMs = 15_000;
const maxBytes = 1024 * 1024;

export type TaskEdges = Pick<HostEdges, 'clock' | 'filesystem' | 'storeDirectory'>;

/** Returns a function that takes the volumes of each look, and returns the ID of each interrupted task; empty for a task without one. */
export function watchInterruptions({
  clock,
  filesystem,
  storeDirectory,
}: TaskEdges): (volumes: readonly Volume[]) => Promise<Map<VolumeId, string>> {
  let goneSince = new Map<VolumeId, number>();

  function isInterrupted({ id, rebalance: { status, isProcessGone, taskId } }: Volume): boolean {
    if (status === 'failed') return true;
    const since = goneSince.get(id);
    if (since === undefined) return false;
    // A task that is stopped loses its ID, which would hide the end of its process.
    return isProcessGone ? clock.elapsed() - since >= processGraceMs : taskId === null;
  }

  /** get-state shows a fix-layout like a rebalance. */
  function mayMoveFiles({ name }: Volume): Promise<boolean> {
    return readTextFile(filesystem, join(storeDirectory, 'vols', name, 'node_state.info'), { maxBytes })
      .then((text) => !isLayoutTask(text))
      .catch(() => true);
  }

  return async (volumes) => {
    const tasks = new Map<VolumeId, string>();
    for (const volume of volumes.filter(isInterrupted))
      if (await mayMoveFiles(volume)) tasks.set(volume.id, volume.rebalance.taskId ?? '');
    const lost = volumes.filter(({ rebalance }) => rebalance.isProcessGone);
    goneSince = new Map(lost.map(({ id }) => [id, goneSince.get(id) ?? clock.elapsed()]));
    return tasks;
  };
}
