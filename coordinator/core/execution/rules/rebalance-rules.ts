// The rule of a fix-layout. It is done when every server with a brick of the volume shows our task as completed.
// get-state reports "completed" for any rebalance, keeps it from the old task after an add-brick, and always shows "not started" on a server
// without a brick. So the task's id identifies our task, and servers without bricks are ignored.

import { counted } from '../../../../shared/lib/counted.ts';
import type { StepProgress } from '../../../../shared/model/plan/plan.ts';
import type { Step, StepOf } from '../../../../shared/model/plan/step.ts';
import { balanceWindowOf } from '../../../../shared/model/policy/policy.ts';
import { isTaskActive, type RebalanceStatus, type Volume } from '../../../../shared/model/volume/volume.ts';
import { brickSpec, bricksOf, type Cluster, type ClusterServer, volumeById } from '../../cluster/cluster.ts';
import { changesSeenAt } from '../../cluster/server-clock.ts';
import { freshReportsOf, type VolumeReport } from '../../cluster/volume-reports.ts';
import { listed, listNames } from '../../cluster/wording.ts';
import { closedLayoutGates } from '../../gates/volume-gates.ts';
import { serversOf } from '../../view/view-volumes.ts';
import { outcomeWayMs } from '../latest-possible-end.ts';
import { listServers } from '../observe-change.ts';
import { failed, running, type StepObservation, type StepRule, unknown } from '../step-rule.ts';
import { describeStandstill, observeForeignTask, startedTask } from '../volume-task.ts';

type RebalanceTask = StepOf<'fix-layout'>;

const completedStates = ['completed', 'fix-layout-completed'] as const;
const failedStates = ['failed', 'fix-layout-failed'] as const;

export const fixLayoutRule: StepRule<'fix-layout'> = {
  outcomeDone: 'starts',
  isWholeAtAnyTime: true,
  window: (_, policy, plan) =>
    plan?.goal.kind === 'rebalance' && !plan.goal.isLayoutOnly ? balanceWindowOf(policy) : policy.window,
  observe,
  witnesses(step: RebalanceTask, cluster: Cluster): readonly ClusterServer[] {
    const volume = volumeById(cluster, step.volumeId);
    return volume === undefined ? [] : serversOf(volume);
  },
  stop(step: RebalanceTask, { taskIdBefore = null }: StepProgress, done: readonly Step[]): Step | null {
    const { server, volume, volumeId } = step;
    if (done.includes(step)) return null;
    return { kind: 'rebalance-stop', server, volume, volumeId, sparedTaskId: taskIdBefore };
  },
  workDone: () => ({ files: 0, bytes: 0, pending: null, share: null }),
  whyNotYet(step, cluster) {
    const volume = volumeById(cluster, step.volumeId);
    if (volume === undefined) return `no server knows ${step.volume}`;
    // Pending heals do not prevent a new layout, and under load there may always be some.
    return closedLayoutGates({ cluster, volume }, ['heals-done'])[0] ?? null;
  },
};

function observe(step: RebalanceTask, cluster: Cluster, progress: StepProgress): StepObservation {
  const volume = volumeById(cluster, step.volumeId);
  if (volume === undefined) return unknown(`no server knows ${step.volume}`);
  // A server that cannot query its glusterd has no known UUID, so its bricks would be overlooked.
  const unreported = bricksOf(volume).find((member) => member.server === null);
  if (unreported !== undefined) return unknown(`no data from the server of ${brickSpec(unreported.brick)}`);
  const holders = serversOf(volume);
  const allReports = freshReportsOf(cluster.servers, volume.volume);
  const reports = allReports.filter(({ server }) => holders.includes(server));
  const started = startedTask(step, allReports);
  const ours = started ?? null;
  const what = `the ${step.kind} of ${step.volume}`;
  const foreign = observeForeignTask(what, ours, reports, progress);
  if (foreign !== null) return foreign;
  const halted = reports.filter(({ volume: report }) => hasFailed(report, step, ours));
  if (halted.length > 0) {
    const sentence = `${what} failed or was stopped on ${listServers(halted)}`;
    // A task that an operator stopped is not restarted.
    const isByItself = ours !== null && halted.every((report) => showsTask(report, ours, failedStates));
    return isByItself ? { kind: 'failed', sentence, endedTask: ours } : failed(sentence);
  }
  const silent = holders.filter(({ isFresh }) => !isFresh);
  if (silent.length > 0) return unknown(`no recent data from ${listNames(silent)}`);
  if (reports.length < holders.length)
    return unknown(`not every server with a brick of ${step.volume} shows the volume`);
  if (ours !== null) return lookAtTask(step, reports, ours, progress);
  return started === null ? { kind: 'absent' } : unknown(`no data about ${what} from ${step.server}`);
}

function lookAtTask(
  step: RebalanceTask,
  reports: readonly VolumeReport[],
  ours: string,
  progress: StepProgress,
): StepObservation {
  const what = `the ${step.kind} of ${step.volume}`;
  const busy = reports.filter(
    ({ volume: { rebalance } }) => rebalance.taskId === ours && isTaskActive(rebalance.status),
  );
  if (busy.length > 0) return running(describeStandstill(busy) ?? `${what} runs on ${listServers(busy)}`);
  const without = reports.filter((report) => !showsTask(report, ours, completedStates));
  if (reports.length === 0) return { kind: 'absent' };
  if (without.length > 0) {
    // The task has ended where it was started, and so has its order.
    const endedAt = (progress.deadline ?? 0) + outcomeWayMs;
    // A repeated order would only report that the task has begun: a server that was offline then needs a new task.
    return reports.every(({ server }) => changesSeenAt(server.state) > endedAt)
      ? { kind: 'failed', sentence: `${what} went on without ${listServers(without)}`, endedTask: ours }
      : unknown(`${what} has not begun on ${listServers(without)}`);
  }
  return { kind: 'shown', note: noteFailures(reports) };
}

/** If two servers crawl the same directory, one of them counts a failure. That is worth a note, but does not fail the step. */
function noteFailures(reports: readonly VolumeReport[]): string | null {
  const counts = reports
    .filter(({ volume }) => volume.rebalance.failures > 0)
    .map(({ server, volume }) => `${counted(volume.rebalance.failures, 'failure')} on ${server.name}`);
  return counts.length === 0 ? null : `completed with ${listed(counts)}`;
}

/** A stopped task loses its id. That distinguishes it from a task that failed before the plan, unless there was none. */
function hasFailed({ rebalance }: Volume, { taskIdBefore }: RebalanceTask, ours: string | null): boolean {
  if (rebalance.taskId === taskIdBefore || (rebalance.taskId !== null && rebalance.taskId !== ours))
    return false;
  return ['failed', 'stopped', 'fix-layout-failed', 'fix-layout-stopped'].includes(rebalance.status);
}

function showsTask({ volume }: VolumeReport, taskId: string, states: readonly RebalanceStatus[]): boolean {
  return volume.rebalance.taskId === taskId && states.includes(volume.rebalance.status);
}
