// Detects rebalances and removals whose process has ended early on this server.
import type { VolumeId } from '../../../../shared/model/names.ts';
import type { Volume } from '../../../../shared/model/volume/volume.ts';
import { isLayoutTask } from '../../gluster/parse-store.ts';
import { readNodeState } from '../../gluster/read-state.ts';
import type { HostEdges } from '../../host/host-edges.ts';

/** glusterd shows a task as running for about five seconds before it starts the process. */
const processGraceMs = 15_000;

export type TaskEdges = Pick<HostEdges, 'clock' | 'filesystem' | 'storeDirectory'>;

/** Returns a function that takes the volumes of each look, and returns the ID of each interrupted task. */
export function watchInterruptions(
  edges: TaskEdges,
): (volumes: readonly Volume[]) => Promise<Map<VolumeId, string>> {
  const { clock } = edges;
  let withoutProcess = new Map<VolumeId, { taskId: string | null; since: number }>();

  function interruptedTask({ id, rebalance: { status, isProcessGone, taskId } }: Volume): string | null {
    const lost = withoutProcess.get(id);
    // A stopped task has no ID, and can be shown as failed. Its process has finished its files, unless it was gone before.
    if (taskId === null) return lost?.taskId ?? null;
    const isDead = isProcessGone && lost !== undefined && clock.elapsed() - lost.since >= processGraceMs;
    return isDead || status === 'failed' ? taskId : null;
  }

  /** get-state shows a fix-layout like a rebalance. */
  function mayMoveFiles({ name }: Volume): Promise<boolean> {
    return readNodeState(name, edges)
      .then((text) => !isLayoutTask(text))
      .catch(() => true);
  }

  return async (volumes) => {
    const tasks = new Map<VolumeId, string>();
    for (const volume of volumes) {
      const taskId = interruptedTask(volume);
      if (taskId !== null && (await mayMoveFiles(volume))) tasks.set(volume.id, taskId);
    }
    withoutProcess = new Map(
      volumes
        .filter(({ rebalance }) => rebalance.isProcessGone)
        .map(({ id, rebalance: { taskId } }) => [
          id,
          { taskId, since: withoutProcess.get(id)?.since ?? clock.elapsed() },
        ]),
    );
    return tasks;
  };
}
