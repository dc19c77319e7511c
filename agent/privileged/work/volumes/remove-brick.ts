// Removes whole subvolumes from a volume: first their files are moved, then the bricks are searched for remaining files, and then they are
// removed. Gluster's status shows whether the files have moved. It covers all servers, because each has its own part of the task.
import { counted } from '../../../../shared/lib/counted.ts';
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import { losesDataInRebalance } from '../../../../shared/model/report/gluster-version.ts';
import { subvolumeSize } from '../../../../shared/model/volume/volume.ts';
import { positionOf, specOf } from '../../gluster/brick-sets.ts';
import type { TaskReport } from '../../gluster/parse-task-status.ts';
import type { VolumeInfo } from '../../gluster/parse-volume-info.ts';
import { type Applied, applyChange, refused, type StepEdges, type Verb } from '../verb.ts';
import { changeVolume, volumeOfStep, volumeToReconnect } from '../volume-of-step.ts';

type Removal = StepOf<'remove-brick-start' | 'remove-brick-commit' | 'remove-brick-stop'>;

/** Done when started; the reports show whether the files have moved. It replaces the task before it if that has failed. */
export const removeBrickStart: Verb<'remove-brick-start'> = {
  async isDone(step, edges) {
    const { isGone, task } = await lookAt(step, edges);
    return isGone || (task.kind === 'task' && !needsRestart(step, task));
  },

  async apply(step, edges): Promise<Applied> {
    const version = await edges.gluster.readVersion();
    if (losesDataInRebalance(version))
      return refused(`Gluster ${version} can delete files that it moves; update to 11.1 first`);
    // Gluster starts no removal while a failed one is open.
    if (step.taskIdBefore !== null && needsRestart(step, (await lookAt(step, edges)).task)) {
      const stopped = await stop(step, edges);
      if (stopped.kind !== 'applied') return stopped;
    }
    return change(step, 'start', `started to move the files of ${specsOf(step).join(', ')}`, edges);
  },
};

export const removeBrickCommit: Verb<'remove-brick-commit'> = {
  isDone: async (step, edges) => (await lookAt(step, edges)).isGone,

  async apply(step, edges): Promise<Applied> {
    const { task } = await lookAt(step, edges);
    const why = whyNotCommit(task);
    if (why !== null) return { kind: isMoving(task) ? 'busy' : 'failed', message: why };
    return change(step, 'commit', `removed ${specsOf(step).join(', ')} from ${step.volume}`, edges);
  },
};

export const removeBrickStop: Verb<'remove-brick-stop'> = {
  async isDone(step, edges) {
    const { isGone, task } = await lookAt(step, edges);
    return !isGone && task.kind === 'none';
  },
  apply: stop,
};

/** A removal that has started may always be stopped, whatever has happened to the volume since. */
function stop(step: Removal, edges: StepEdges): Promise<Applied> {
  return changeVolume(
    step,
    commandOf(step, 'stop'),
    `stopped the removal of bricks from ${step.volume}`,
    edges,
  );
}

async function change(
  step: Removal,
  word: 'start' | 'commit',
  done: string,
  edges: StepEdges,
): Promise<Applied> {
  const found = await volumeToReconnect(step, edges);
  if (!found.ok) return refused(found.sentence);
  const sentence = whyNotTouch(step, found.volume);
  if (sentence !== null) return refused(sentence);
  return applyChange(commandOf(step, word), done, edges);
}

function commandOf(step: Removal, word: string): string[] {
  return ['volume', 'remove-brick', step.volume, ...specsOf(step), word];
}

/** Whether `task` is the failed one that the step replaces. */
function needsRestart({ taskIdBefore }: StepOf<'remove-brick-start'>, task: TaskReport): boolean {
  return (
    task.kind === 'task' &&
    task.taskId === taskIdBefore &&
    task.nodes.some(({ status }) => status === 'failed')
  );
}

/** Returns whether the bricks have left the volume, and otherwise the task that moves their files. */
async function lookAt(step: Removal, edges: StepEdges): Promise<{ isGone: boolean; task: TaskReport }> {
  const found = await volumeOfStep(step, edges);
  if (!found.ok) return { isGone: false, task: { kind: 'none' } };
  const { bricks } = found.volume;
  const isGone =
    step.bricks.every((brick) => positionOf(found.volume, brick) < 0) &&
    bricks.length === step.brickCountBefore - step.bricks.length;
  if (isGone) return { isGone, task: { kind: 'none' } };
  return { isGone, task: await edges.gluster.readTask(step.volume, specsOf(step)) };
}

function whyNotTouch(step: Removal, volume: VolumeInfo): string | null {
  const { name, bricks } = volume;
  if (volume.status !== 'started')
    return `${name} is ${volume.status}, and only a started volume moves files`;
  if (bricks.length !== step.brickCountBefore) {
    return `${name} has ${counted(bricks.length, 'brick')} now, and the step was written for ${step.brickCountBefore}`;
  }
  const size = subvolumeSize(volume);
  const positions = step.bricks.map((brick) => positionOf(volume, brick));
  const missing = step.bricks.find((_, index) => positions[index] === -1);
  if (missing !== undefined) return `${specOf(missing)} is not a brick of ${name}`;
  const sets = new Set(positions.map((position) => Math.floor(position / size)));
  if (new Set(positions).size !== sets.size * size) return `the bricks are not whole subvolumes of ${size}`;
  return sets.size * size < bricks.length ? null : `${name} would have no bricks left`;
}

/** Whether files are still being moved and no server has failed. */
function isMoving(task: TaskReport): boolean {
  const statuses = task.kind === 'none' ? [] : task.nodes.map(({ status }) => status);
  return (
    statuses.includes('started') && statuses.every((status) => status === 'started' || status === 'completed')
  );
}

function whyNotCommit(task: TaskReport): string | null {
  if (task.kind === 'none') return 'Gluster has no removal of these bricks in progress';
  const open = task.nodes.filter(({ status }) => status !== 'completed');
  if (task.nodes.length === 0 || open.length > 0) {
    return `not all files have been moved: ${open.map(({ status }) => status).join(', ') || 'no server reports it'}`;
  }
  const failures = task.nodes.reduce((sum, node) => sum + node.failures, 0);
  return failures === 0
    ? null
    : `${failures} files could not be moved: see the rebalance logs in /var/log/glusterfs`;
}

function specsOf({ bricks }: Removal): string[] {
  return bricks.map(specOf);
}
