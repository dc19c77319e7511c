// The rules of the steps that mark a subvolume as leaving, remove it, or keep it after all. move-rules.ts has the step that empties it.

import { isSameJson } from '../../../../shared/lib/same-json.ts';
import { includesBrick } from '../../../../shared/model/plan/brick-name.ts';
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import { hasMarkLeft, marksOneOf } from '../../../../shared/model/volume/leaving-mark.ts';
import { isTaskActive, type Volume } from '../../../../shared/model/volume/volume.ts';
import { bricksOf, volumeById } from '../../cluster/cluster.ts';
import { isMovingFiles } from '../../cluster/volume-reports.ts';
import { listed, listNames } from '../../cluster/wording.ts';
import { closedShrinkGates } from '../../gates/shrink-gates.ts';
import { closedLayoutGates } from '../../gates/volume-gates.ts';
import { offlineMembers, poolOf } from '../../pool/pool.ts';
import {
  byOthers,
  listServers,
  observeAbsent,
  observeAgreement,
  observeChange,
  observeVolume,
} from '../observe-change.ts';
import { failed, partial, poolServers, type StepObservation, type StepRule, unknown } from '../step-rule.ts';
import { whySessionRuns } from './session-rules.ts';

type Removal = StepOf<'remove-brick-start' | 'remove-brick-commit' | 'remove-brick-stop'>;

const common = {
  isWholeAtAnyTime: true,
  witnesses: poolServers,
} as const;

export const removeBrickStartRule: StepRule<'remove-brick-start'> = {
  ...common,
  outcomeDone: 'must-show',
  window: (_, { window }) => window,
  observe: (step, cluster) =>
    observeChange(step, cluster, {
      what: 'the leaving bricks',
      isIn: (volume) => marksOneOf(volume, step.bricks),
      lookBefore: (volume) => observeAbsent(volume, step.brickCountBefore),
    }),
  whyNotYet(step, cluster) {
    const volume = volumeById(cluster, step.volumeId);
    if (volume === undefined) return `no server knows ${step.volume}`;
    return closedShrinkGates({ cluster, volume }, step.bricks)[0] ?? null;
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
};

export const removeBrickCommitRule: StepRule<'remove-brick-commit'> = {
  ...common,
  isWholeAtAnyTime: false,
  outcomeDone: 'must-show',
  observe: (step, cluster) =>
    observePool(step, cluster, (volume, reports) => {
      const still = reports.filter((report) => !isGone(report.volume, step));
      const isMarked = reports.some((report) => marksOneOf(report.volume, step.bricks));
      if (still.length === reports.length) {
        const observed = observeAbsent(volume, step.brickCountBefore);
        return isMarked || observed.kind !== 'absent' ? observed : observeUnmarked(step);
      }
      // Its order was interrupted between the two commands.
      if (still.length === 0 && isMarked) return { kind: 'absent' };
      if (still.length === 0 && volume.isConsistent !== false) return observeAgreement(step, volume);
      return partial(`${listServers(still) || 'not every server'} shows ${step.volume} without the bricks`);
    }),
  whyNotYet(step, cluster) {
    const volume = volumeById(cluster, step.volumeId);
    if (volume === undefined) return `no server knows ${step.volume}`;
    // The gates of a shrink are about the move, which has ended.
    return closedLayoutGates({ cluster, volume, emptied: step.bricks }, ['heals-done'])[0] ?? null;
  },
  awaitsOperator: (step, cluster) => whySessionRuns(step, cluster, true),
};

export const removeBrickStopRule: StepRule<'remove-brick-stop'> = {
  ...common,
  outcomeDone: 'must-show',
  observe: (step, cluster) =>
    observePool(step, cluster, (_, reports) => {
      const gone = reports.filter(({ volume }) => isGone(volume, step));
      const hasMark = reports.some(({ volume }) => hasMarkLeft(volume, step.bricks));
      // A mark that outlives its bricks would apply to later ones at the same place.
      if (hasMark && (gone.length === 0 || gone.length === reports.length)) return { kind: 'absent' };
      if (gone.length > 0) return failed(`the bricks are already removed from ${step.volume}`);
      const open = reports.filter(({ volume }) => hasOpenRemoval(volume, step));
      if (open.length === 0) return { kind: 'shown', note: null };
      // Gluster forgets the task when the number of replicas is lowered, but the other bricks stay marked as leaving.
      return open.every(({ volume }) => step.bricks.some((brick) => !includesBrick(volume.bricks, brick)))
        ? failed('some of its bricks were removed by another operator or program')
        : { kind: 'absent' };
    }),
  whyNotYet({ volume, volumeId }, cluster) {
    const mover = cluster.servers.find((server) => server.isFresh && isMovingFiles(server, volumeId));
    return mover === undefined ? null : `${mover.name} is still moving files of ${volume}`;
  },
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

export function observeUnmarked({ volume }: { volume: string }): StepObservation {
  return failed(`the subvolume is no longer marked as leaving ${volume}: ${byOthers}`);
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

/** A task that was running before ours must not be stopped. */
function isSpared({ rebalance: { taskId } }: Volume, { sparedTaskId }: StepOf<'rebalance-stop'>): boolean {
  return taskId !== null && taskId === sparedTaskId;
}
