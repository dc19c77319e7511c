// How much a task of GlusterFS has moved. glusterd updates its counters only at the end of the task, or for a `status` command, which
// takes a lock on all servers. Until then, the space that was freed on the subvolumes is the measure.

import { sumKnown } from '../../../shared/lib/sum-known.ts';
import type { StepProgress } from '../../../shared/model/plan/plan.ts';
import { type Cluster, volumeById } from '../cluster/cluster.ts';
import { freshReportsOf } from '../cluster/volume-reports.ts';
import type { WorkDone } from './step-rule.ts';
import { type TaskStep, taskOn } from './volume-task.ts';

/** The used space of each subvolume, which is noted when a move is first ordered. */
export function heldNow({ volumeId }: TaskStep, cluster: Cluster): (number | null)[] {
  return volumeById(cluster, volumeId)?.subvolumes.map(({ heldBytes }) => heldBytes) ?? [];
}

/** The sums of the counters of all servers. */
export function countedMoves({ volumeId }: TaskStep, cluster: Cluster): Pick<WorkDone, 'files' | 'bytes'> {
  const volume = volumeById(cluster, volumeId);
  const reports = volume === undefined ? [] : freshReportsOf(cluster.servers, volume.volume);
  const tasks = reports.map((report) => report.volume.rebalance);
  return {
    files: sumOf(tasks.map(({ files }) => files ?? null)),
    bytes: sumOf(tasks.map(({ bytes }) => bytes ?? null)),
  };
}

/** The share of a removal follows from what is left on its bricks. A fix-layout has no such measure. */
export function filesMoved(
  step: TaskStep,
  cluster: Cluster,
  { heldBefore = [], taskIdBefore }: StepProgress,
): WorkDone | null {
  const volume = volumeById(cluster, step.volumeId);
  if (volume === undefined) return null;
  const sources = volume.subvolumes;
  const freed = sources.reduce(
    (sum, { index, heldBytes }) =>
      sum + (heldBytes === null ? 0 : Math.max(0, (heldBefore[index] ?? 0) - heldBytes)),
    0,
  );
  // For some seconds, the servers still show the counters of the previous task.
  const isEarly = taskOn(step, cluster) === taskIdBefore;
  const counted = isEarly ? { files: 0, bytes: 0 } : countedMoves(step, cluster);
  const { files, bytes } = freed > (counted.bytes ?? 0) ? { files: null, bytes: Math.round(freed) } : counted;
  const left = null;
  const share = bytes === null || left === null || bytes + left === 0 ? null : bytes / (bytes + left);
  return { files, bytes, pending: null, share };
}

function sumOf(values: readonly (number | null)[]): number | null {
  return values.length === 0 ? null : sumKnown(values);
}
