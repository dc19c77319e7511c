// The fix-layout that a step has started, told apart from other tasks by its ID.
import type { StepProgress } from '../../../shared/model/plan/plan.ts';
import type { StepOf } from '../../../shared/model/plan/step.ts';
import type { Volume } from '../../../shared/model/volume/volume.ts';
import { type Cluster, volumeById } from '../cluster/cluster.ts';
import { changesSeenAt } from '../cluster/server-clock.ts';
import { freshReportsOf, type VolumeReport } from '../cluster/volume-reports.ts';
import { listServers } from './observe-change.ts';
import { failed, type StepObservation, unknown } from './step-rule.ts';

export type TaskStep = StepOf<'fix-layout'>;

/**
 * The ID of the task that was started on the step's server since its first order, which is the same on all servers. Null if there is none;
 * undefined if that server reports nothing about it, which must not look like a task that was stopped.
 */
export function startedTask(
  { server, taskIdBefore }: TaskStep,
  reports: readonly VolumeReport[],
): string | null | undefined {
  const shown = reports.find((report) => report.server.name === server)?.volume.rebalance;
  if (shown === undefined || shown.status === 'unknown') return undefined;
  return shown.taskId === taskIdBefore ? null : shown.taskId;
}

/** The ID of the task that the step's server shows now. */
export function taskOn(step: Pick<TaskStep, 'server' | 'volumeId'>, cluster: Cluster): string | null {
  const volume = volumeById(cluster, step.volumeId);
  const reports = volume === undefined ? [] : freshReportsOf(cluster.servers, volume.volume);
  return reports.find(({ server }) => server.name === step.server)?.volume.rebalance.taskId ?? null;
}

/** Whether the task `id` is known not to be the one that the step has started. */
export function isForeignTask(id: string | null, { hasBegun, taskId }: StepProgress): boolean {
  return id !== null && hasBegun === true && taskId != null && taskId !== id;
}

/** What follows if the task `id` has taken the place of ours, which `what` names; null if it has not. */
export function observeForeignTask(
  what: string,
  id: string | null,
  reports: readonly VolumeReport[],
  progress: StepProgress,
): StepObservation | null {
  if (progress.status !== 'ordered' || !isForeignTask(id, progress)) return null;
  // A cached report may be older than the order.
  return reports.every(({ server }) => changesSeenAt(server.state) > (progress.orderedAt ?? 0))
    ? failed(`${what} may be incomplete: another operator or program has started a new task`)
    : unknown(`no recent data about ${what}`);
}

/** Says where the process of a task has not started yet, has died unnoticed by glusterd, or waits; null if it works on all these servers. */
export function describeStandstill(reports: readonly VolumeReport[]): string | null {
  const still = reports.filter(({ volume }) => standsStill(volume));
  return still.length === 0
    ? null
    : `waiting for the process of the task on ${listServers(still)}; if that lasts, see mortar health`;
}

function standsStill({ rebalance }: Volume): boolean {
  return (
    rebalance.isProcessGone === true ||
    rebalance.isProcessIdle === true ||
    rebalance.isProcessLooping === true
  );
}
