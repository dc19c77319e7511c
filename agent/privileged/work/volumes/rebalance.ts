// Starts a fix-layout, and stops any rebalance task of GlusterFS. A start is done when there is a new task ID. The end is
// visible in the reports, because each server has its own part of the task.

import type { StepOf } from '../../../../shared/model/plan/step.ts';
import { isTaskActive, type RebalanceStatus } from '../../../../shared/model/volume/volume.ts';
import type { StateRebalance } from '../../gluster/parse-get-state.ts';
import { requireRead } from '../../gluster/read-each.ts';
import { type Applied, applyChange, refused, type StepEdges, type Verb } from '../verb.ts';
import { changeVolume, volumeOfStep } from '../volume-of-step.ts';

type RebalanceTask = StepOf<'fix-layout'>;

/** Existing directories use the new bricks afterwards; no file is moved. */
export const fixLayout: Verb<'fix-layout'> = {
  isDone: hasStarted,
  apply: start,
};

/** Stops the task on all servers. Gluster forgets a stopped task, so the step is done when there is no task. */
export const rebalanceStop: Verb<'rebalance-stop'> = {
  async isDone(step, edges) {
    const task = await edges.gluster.readTask(step.volume, null);
    return task.kind === 'none' || !task.nodes.some(({ status }) => isTaskActive(status));
  },

  apply(step, edges) {
    const words = ['volume', 'rebalance', step.volume, 'stop'];
    return changeVolume(step, words, `stopped the rebalance of ${step.volume}`, edges);
  },
};

async function hasStarted(step: RebalanceTask, edges: StepEdges): Promise<boolean> {
  const task = await taskOf(step, edges);
  // A server without a brick of the volume has the new ID and stays `not-started`.
  return task !== null && task.id !== null && task.id !== step.taskIdBefore && !endedWithout.has(task.status);
}

async function start(step: RebalanceTask, edges: StepEdges): Promise<Applied> {
  const found = await volumeOfStep(step, edges);
  if (!found.ok) return refused(found.sentence);
  if (found.volume.status !== 'started')
    return refused(`${step.volume} is ${found.volume.status}, and only a started volume has a layout to fix`);
  const message = `started the ${step.kind} of ${step.volume}`;
  return applyChange(['volume', 'rebalance', step.volume, 'fix-layout', 'start'], message, edges);
}

/** A task with one of these results did not reach every directory; starting another one is safe. */
const endedWithout: ReadonlySet<RebalanceStatus> = new Set([
  'failed',
  'stopped',
  'fix-layout-failed',
  'fix-layout-stopped',
]);

async function taskOf(step: RebalanceTask, edges: StepEdges): Promise<StateRebalance | null> {
  const { volumes, unread } = await edges.gluster.readState();
  requireRead(unread, 'volume', step.volumeId);
  return volumes.find((volume) => volume.id === step.volumeId)?.rebalance ?? null;
}
