// The rules of the steps that start, watch, commit or stop a removal of bricks. Only the servers of the leaving bricks run the task; the
// others always show its id and "not started". Gluster reports a removal as complete even if some files could not be moved, so failures end
// the plan and the removal is stopped: the bricks stay and accept files again. A task that fails without a failed file is started again.
import { isSameJson } from '../../../../shared/lib/same-json.ts';
import { includesBrick } from '../../../../shared/model/plan/brick-name.ts';
import type { StepProgress } from '../../../../shared/model/plan/plan.ts';
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import { isTaskActive, type Volume } from '../../../../shared/model/volume/volume.ts';
import { bricksOf, type ClusterVolume, volumeById } from '../../cluster/cluster.ts';
import { freshReportsOf, type VolumeReport } from '../../cluster/volume-reports.ts';
import { listed, listNames } from '../../cluster/wording.ts';
import { closedShrinkGates } from '../../gates/shrink-gates.ts';
import { closedLayoutGates } from '../../gates/volume-gates.ts';
import { describeSearch, noteRestart } from '../../hazards/files-half-moved.ts';
import { offlineMembers, poolOf } from '../../pool/pool.ts';
import { filesMoved } from '../files-moved.ts';
import { listServers, observeAbsent, observeAgreement, observeVolume } from '../observe-change.ts';
import {
  failed,
  partial,
  poolServers,
  running,
  type StepObservation,
  type StepRule,
  unknown,
} from '../step-rule.ts';
import { describeStandstill, observeForeignTask, startedTask } from '../volume-task.ts';
import { whySessionRuns } from './session-rules.ts';

type Removal = StepOf<'remove-brick-start' | 'remove-brick-commit' | 'remove-brick-stop'>;

const common = {
  isWholeAtAnyTime: true,
  witnesses: poolServers,
} as const;

export const removeBrickStartRule: StepRule<'remove-brick-start'> = {
  ...common,
  outcomeDone: 'starts',
  startsInWindow: true,
  observe: (step, cluster, progress) =>
    observePool(step, cluster, (volume, reports) => lookAtTask(step, volume, reports, progress)),
  whyNotYet(step, cluster) {
    const volume = volumeById(cluster, step.volumeId);
    if (volume === undefined) return `no server knows ${step.volume}`;
    const isRestart = freshReportsOf(cluster.servers, volume.volume).some((report) =>
      hasFailedRemoval(report.volume, step),
    );
    const except = isRestart ? (['no-removal-open'] as const) : [];
    return closedShrinkGates({ cluster, volume }, step.bricks, { except })[0] ?? null;
  },
  stop({ server, volume, volumeId, brickCountBefore, bricks }, _, done) {
    const isCommitted = done.some(
      (step) =>
        step.kind === 'remove-brick-commit' && step.volumeId === volumeId && isSameJson(step.bricks, bricks),
    );
    return isCommitted
      ? null
      : { kind: 'remove-brick-stop', server, volume, volumeId, brickCountBefore, bricks };
  },
  workDone: filesMoved,
};

export const removeBrickCommitRule: StepRule<'remove-brick-commit'> = {
  ...common,
  isWholeAtAnyTime: false,
  outcomeDone: 'must-show',
  observe: (step, cluster) =>
    observePool(step, cluster, (volume, reports) => {
      const still = reports.filter((report) => !isGone(report.volume, step));
      if (still.length === reports.length) return observeAbsent(volume, step.brickCountBefore);
      if (still.length === 0 && volume.isConsistent !== false) return observeAgreement(step, volume);
      return partial(`${listServers(still) || 'not every server'} shows ${step.volume} without the bricks`);
    }),
  whyNotYet(step, cluster) {
    const volume = volumeById(cluster, step.volumeId);
    if (volume === undefined) return `no server knows ${step.volume}`;
    // The gates of a shrink are about the move, which has ended.
    return closedLayoutGates({ cluster, volume }, ['heals-done', 'no-removal-open'])[0] ?? null;
  },
  awaitsOperator: (step, cluster) => whySessionRuns(step, cluster, true),
};

export const removeBrickStopRule: StepRule<'remove-brick-stop'> = {
  ...common,
  outcomeDone: 'must-show',
  observe: (step, cluster) =>
    observePool(step, cluster, (_, reports) => {
      if (reports.some(({ volume }) => isGone(volume, step)))
        return failed(`the bricks are already removed from ${step.volume}`);
      const open = reports.filter(({ volume }) => hasOpenRemoval(volume, step));
      if (open.length === 0) return { kind: 'shown', note: null };
      // Gluster forgets the task when the number of replicas is lowered, but the other bricks stay marked as leaving.
      return open.every(({ volume }) => step.bricks.some((brick) => !includesBrick(volume.bricks, brick)))
        ? failed('some of its bricks were removed by another operator or program')
        : { kind: 'absent' };
    }),
  whyNotYet: () => null,
};

export const rebalanceStopRule: StepRule<'rebalance-stop'> = {
  ...common,
  outcomeDone: 'must-show',
  observe: (step, cluster) =>
    observeVolume(step, cluster, (volume, reports) => {
      const isRunning = (report: Volume) => isTaskActive(report.rebalance.status) && !isSpared(report, step);
      if (reports.some((report) => isRunning(report.volume))) return { kind: 'absent' };
      const known = new Set<string>(
        reports.flatMap(({ server, volume: { rebalance } }) =>
          rebalance.status === 'unknown' ? [] : server.name,
        ),
      );
      // Nothing runs on a dead server.
      const silent = bricksOf(volume).flatMap(({ brick, server, isUp }) =>
        isUp === false || known.has(server?.name ?? '') ? [] : (server?.name ?? brick.host),
      );
      if (silent.length === 0) return { kind: 'shown', note: null };
      const names = listed([...new Set(silent)]);
      return unknown(`no recent data about the rebalance of ${step.volume} from ${names}`);
    }),
  whyNotYet: () => null,
};

/** `observeVolume` for steps that need every member of the pool online. */
const observePool: typeof observeVolume = (step, cluster, judge) =>
  observeVolume(step, cluster, (volume, reports) => {
    const silent = offlineMembers(poolOf(cluster, volume));
    return silent.length > 0 ? unknown(`no recent data from ${listNames(silent)}`) : judge(volume, reports);
  });

function lookAtTask(
  step: StepOf<'remove-brick-start'>,
  volume: ClusterVolume,
  reports: readonly VolumeReport[],
  progress: StepProgress,
): StepObservation {
  if (reports.every((report) => isGone(report.volume, step)))
    return { kind: 'shown', note: 'the bricks are gone already' };
  const holders = new Set(
    bricksOf(volume)
      .filter(({ brick }) => includesBrick(step.bricks, brick))
      .map(({ server, brick }) => server?.name ?? brick.host),
  );
  const ours = startedTask(step, reports);
  // An operator may start the same removal again.
  const isOpen = reports.some((report) => hasOpenRemoval(report.volume, step));
  if (ours !== undefined && !isOpen && awaitsRestart(progress))
    return failed(`the files of ${step.volume} stopped moving, and the removal is no longer open`);
  const stillFailed = reports.filter((report) => hasFailedRemoval(report.volume, step));
  if (ours === null && progress.status === 'ordered' && stillFailed.length > 0)
    return partial(
      `${describeHalt(step, stillFailed)}, and the agent of ${step.server} has not started the move again`,
    );
  if (ours === null) return observeUnstarted(step, volume, progress);
  const foreign = isOpen
    ? null
    : observeForeignTask(`the removal of bricks from ${step.volume}`, ours ?? null, reports, progress);
  if (foreign !== null) return foreign;
  const shares = reports.filter(
    ({ server, volume: { rebalance } }) => holders.has(server.name) && rebalance.taskId === ours,
  );
  if (shares.length < holders.size) {
    const without = [...holders].filter((name) => !shares.some(({ server }) => server.name === name));
    return unknown(`no data about the removal of bricks from ${listed(without)}`);
  }
  return observeMove(step, shares, progress);
}

/** The search of a large brick takes hours, which must not end a removal that has run for days. */
function observeUnstarted(step: Removal, volume: ClusterVolume, progress: StepProgress): StepObservation {
  const search = awaitsRestart(progress) ? describeSearch(volume) : null;
  return search === null ? observeAbsent(volume, step.brickCountBefore) : running(search);
}

/** What the `shares` of the task on the servers of the leaving bricks show. */
function observeMove(
  step: Removal,
  shares: readonly VolumeReport[],
  progress: StepProgress,
): StepObservation {
  const halted = shares.filter(({ volume: { rebalance } }) =>
    ['failed', 'stopped'].includes(rebalance.status),
  );
  const sentence = describeHalt(step, halted);
  if (halted.some(({ volume: { rebalance } }) => rebalance.status === 'stopped' || rebalance.failures > 0))
    return failed(sentence);
  const busy = shares.filter(
    (share) => !halted.includes(share) && share.volume.rebalance.status !== 'completed',
  );
  const moving =
    describeStandstill(busy) ?? `files of ${step.volume} are being moved on ${listServers(busy)}`;
  if (busy.length > 0)
    return running(halted.length === 0 ? moving : `${moving}; the move has failed on ${listServers(halted)}`);
  const withFailures = shares.filter(({ volume: { rebalance } }) => rebalance.failures > 0);
  if (withFailures.length > 0)
    return failed(
      `some files of ${step.volume} could not be moved from ${listServers(withFailures)}: their names are in /var/log/glusterfs/${step.volume}-rebalance.log there; if it says "busy", stop the programs that use them`,
    );
  // Its process was killed, or a busy glusterd has missed its successful end. A new task moves what is left.
  const endedTask = halted[0]?.volume.rebalance.taskId;
  if (endedTask != null) return { kind: 'failed', sentence, endedTask };
  const skipped = shares.filter(({ volume: { rebalance } }) => rebalance.skipped > 0);
  const notes = skipped.length === 0 ? [] : [`files were skipped on ${listServers(skipped)}`];
  return { kind: 'shown', note: [...notes, ...noteRestart(progress)].join('; ') || null };
}

function describeHalt({ volume }: Removal, halted: readonly VolumeReport[]): string {
  return `the files of ${volume} stopped moving on ${listServers(halted)}`;
}

/** Whether the task has failed, and no order was given since. A refused one may have stopped the removal itself. */
function awaitsRestart({ status, failedTasks = 0, refusals = 0 }: StepProgress): boolean {
  return status === 'waiting' && failedTasks > 0 && refusals === 0;
}

function isGone({ bricks }: Volume, step: Removal): boolean {
  return (
    bricks.length === step.brickCountBefore - step.bricks.length &&
    step.bricks.every((leaving) => !includesBrick(bricks, leaving))
  );
}

function hasOpenRemoval({ bricks }: Volume, step: Removal): boolean {
  return bricks.some((brick) => brick.isLeaving && includesBrick(step.bricks, brick));
}

/** Whether the task before the step is a removal of the same bricks that has failed without a failed file. */
function hasFailedRemoval({ rebalance, bricks }: Volume, step: StepOf<'remove-brick-start'>): boolean {
  return (
    rebalance.status === 'failed' &&
    rebalance.failures === 0 &&
    rebalance.taskId === step.taskIdBefore &&
    bricks.every((brick) => brick.isLeaving === includesBrick(step.bricks, brick))
  );
}

/** A task that was running before ours must not be stopped. */
function isSpared({ rebalance: { taskId } }: Volume, { sparedTaskId }: StepOf<'rebalance-stop'>): boolean {
  return taskId !== null && taskId === sparedTaskId;
}
