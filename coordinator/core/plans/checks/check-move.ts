// Checks how a plan moves files between subvolumes. Files may move only if Gluster neither loses them nor hides them from clients, and at the
// speed that is wanted now, which is set right before each move.

import type { VolumeName } from '../../../../shared/model/names.ts';
import { type BrickName, includesBrick, isSameBrick } from '../../../../shared/model/plan/brick-name.ts';
import type { Plan } from '../../../../shared/model/plan/plan.ts';
import { movesFiles, type Step } from '../../../../shared/model/plan/step.ts';
import { losesDataInRebalance } from '../../../../shared/model/report/gluster-version.ts';
import type { Throttle } from '../../../../shared/model/volume/throttles.ts';
import { isOptionOn, lookupOption, type Volume } from '../../../../shared/model/volume/volume.ts';
import { bricksOf, type ClusterVolume } from '../../cluster/cluster.ts';
import { broken, brokenIf, type Violation } from './violation.ts';

/** Violations by `steps`, without those that set a throttle, as a move of files in `volume`. */
export function checkMove(steps: readonly Step[], volume: ClusterVolume): Violation[] {
  const moves = withoutOptionOff(steps).filter(({ kind }, at) => at > 0 || kind !== 'fix-layout');
  const isAlone =
    moves.length > 0 &&
    moves.every(
      (step) => sourceOf(step, volume) !== undefined && !('isEmptying' in step || 'takesBusy' in step),
    );
  const unsafe = `not every server of ${volume.volume.name} is known to run a GlusterFS version that moves files without loss`;
  return [
    ...checkFindable(steps, volume.volume),
    ...brokenIf(
      !isAlone,
      'form',
      'a rebalance may only turn off cluster.lookup-optimize, fix the layout, and then move files off its bricks',
    ),
    ...brokenIf(!isMoveSafe(volume), 6, unsafe),
  ];
}

/** The data brick whose files `step` moves; undefined if it is no such step. */
function sourceOf(step: Step, volume: ClusterVolume): BrickName | undefined {
  if (step.kind !== 'rebalance' || step.volumeId !== volume.volume.id) return undefined;
  return bricksOf(volume).find(
    ({ server, brick }) => server?.name === step.server && brick.path === step.path && !brick.isArbiter,
  )?.brick;
}

/** Whether `step` empties the subvolume of `bricks`, and moves busy files only if `takesBusy`. */
export function empties(
  step: Step | undefined,
  bricks: readonly BrickName[],
  volume: ClusterVolume,
  takesBusy?: true,
): boolean {
  if (step?.kind !== 'rebalance' || !step.isEmptying || step.takesBusy !== takesBusy) return false;
  const source = sourceOf(step, volume);
  return source !== undefined && includesBrick(bricks, source);
}

/** Whether `steps` check exactly `bricks` for remaining files, each on its own server, which may have another name among its peers. */
export function areAllChecked(
  steps: readonly Step[],
  bricks: readonly BrickName[],
  volume: ClusterVolume,
): boolean {
  const members = bricksOf(volume);
  const wanted = bricks.map((brick) => {
    const member = members.find((other) => isSameBrick(other.brick, brick));
    return `${member?.server?.name ?? brick.host}:${brick.path}`;
  });
  const checked = steps.map((step) =>
    step.kind === 'check-emptied' && !step.isRemoved ? `${step.server}:${step.path}` : step.kind,
  );
  return checked.sort().join('\n') === wanted.sort().join('\n');
}

/** The steps without the checks of bricks that the previous commit has removed. */
export function withoutFinalChecks(steps: readonly Step[]): Step[] {
  return steps.filter((step, index) => {
    if (step.kind !== 'check-emptied' || !step.isRemoved) return true;
    const commit = steps.slice(0, index).findLast(({ kind }) => kind !== 'check-emptied');
    return (
      commit?.kind !== 'remove-brick-commit' ||
      commit.volumeId !== step.volumeId ||
      !commit.bricks.some(({ path }) => path === step.path)
    );
  });
}

/** Violations if `steps` move files of `volume` that clients could not find afterwards. */
export function checkFindable(steps: readonly Step[], volume: Volume): Violation[] {
  const isOurs = (step: Step): boolean => 'volumeId' in step && step.volumeId === volume.id;
  const move = steps.findIndex((step) => isOurs(step) && movesFiles(step));
  const isOff = steps
    .slice(0, Math.max(0, move))
    .some((step) => isOurs(step) && turnsLookupOptimizeOff(step));
  return isOff || move < 0 || !isOptionOn(volume, lookupOption, true)
    ? []
    : [broken('form', `clients would not find some files of ${volume.name} that have moved`)];
}

/** The steps without those that turn off cluster.lookup-optimize before files move or the layout changes. */
export function withoutOptionOff(steps: readonly Step[]): Step[] {
  const last = steps.findLastIndex((step) => movesFiles(step) || step.kind === 'fix-layout');
  return steps.filter((step, index) => !turnsLookupOptimizeOff(step) || index > last);
}

export function turnsLookupOptimizeOff(step: Step): boolean {
  return step.kind === 'set-option' && step.option === lookupOption && step.value === 'off';
}

/** Whether all servers with a brick of `volume` are known to run a version that moves files without data loss. */
function isMoveSafe(volume: ClusterVolume): boolean {
  return bricksOf(volume).every(
    ({ server }) => server?.gluster != null && !losesDataInRebalance(server.gluster.version),
  );
}

/** Violations by the throttles that `plan` sets, given the wanted one of each volume; empty if there are none. */
export function checkThrottle(plan: Plan, wanted: (volume: VolumeName) => Throttle | null): Violation[] {
  const steps = plan.steps.filter(({ kind }) => kind !== 'remove-brick-start');
  return steps.flatMap((step, index): Violation[] => {
    if (step.kind === 'set-throttle') {
      const next = steps[index + 1];
      const isMeant = next !== undefined && movesFiles(next) && next.volumeId === step.volumeId;
      return brokenIf(!isMeant, 'form', 'a throttle is set, and no file is moved right after it');
    }
    if (!movesFiles(step)) return [];
    // The steps of one rebalance share a throttle.
    const before = steps.slice(0, index).findLast(({ kind }) => kind !== 'rebalance');
    const planned = before?.kind === 'set-throttle' ? before.throttle : null;
    const throttle = wanted(step.volume);
    if (planned === throttle) return [];
    const sentence = `the policy of ${step.volume} now says longWork.throttle ${throttle ?? 'none'}, but the plan uses ${planned ?? 'none'}`;
    return [broken('form', sentence)];
  });
}

/** The steps of `plan` without those that set a throttle, which have a check of their own. */
export function withoutThrottle({ steps }: Plan): Step[] {
  return steps.filter((step) => step.kind !== 'set-throttle');
}
