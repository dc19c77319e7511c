// Checks the replacement of one brick, in a plan of its own or when a server is retired.

import type { ServerName } from '../../../shared/model/names.ts';
import { isSameBrick, placeOf } from '../../../shared/model/plan/brick-name.ts';
import type { Step, StepOf } from '../../../shared/model/plan/step.ts';
import { brickSpec, type ClusterVolume } from '../cluster/cluster.ts';
import { accessWith } from '../gates/count-copies.ts';
import { checkAllowed, checkHostNames } from '../plans/checks/check-allowed.ts';
import { checkDisks } from '../plans/checks/check-disks.ts';
import { checkPlace, checkSet, holesToFit, mostHeld } from '../plans/checks/check-place.ts';
import { comingBytes } from '../plans/checks/check-slot.ts';
import { checkReplacedSpace } from '../plans/checks/check-space.ts';
import { checkBrickCount, checkSteps } from '../plans/checks/check-steps.ts';
import { broken, brokenIf, type Violation } from '../plans/checks/violation.ts';
import type { Exchange } from '../plans/exchanges.ts';
import type { PlanFor } from '../plans/goal-rule.ts';
import type { VolumeInCluster } from '../plans/policy-of.ts';
import { findBrick } from '../redundancy/brick-in-set.ts';

type ReplaceBrick = StepOf<'replace-brick'>;

/** The replacement in `steps` if they are exactly its directory, the replacement and the heal; else null. */
export function wholeReplacement(steps: readonly Step[]): ReplaceBrick | null {
  const [directory, step, heal] = steps;
  const isWhole =
    steps.length === 3 &&
    directory?.kind === 'make-brick-directory' &&
    step?.kind === 'replace-brick' &&
    heal?.kind === 'heal' &&
    directory.server === step.server &&
    directory.path === step.new.path &&
    directory.mountPoint === step.mountPoint &&
    isSameBrick(heal.brick, step.new) &&
    heal.volumeId === step.volumeId;
  return isWhole ? step : null;
}

/** For a move that is one of several in its plan. */
export interface MoveContext extends VolumeInCluster {
  /** The server that is being retired. Its zone does not count any more. */
  readonly leaving?: ServerName;
  /** What earlier moves of the plan add to the filesystem of each new brick, in bytes. */
  readonly besides?: readonly number[];
}

/** Violations by one replacement in `volume` as it is now, under the volume's own policy. */
export function checkReplaceStep(step: ReplaceBrick, context: MoveContext): Violation[] {
  const { volume } = context.volume;
  const old = brickSpec(step.old);
  const found = findBrick(context.volume, step.old);
  if (found === undefined) return [broken(6, `${old} is not a brick of ${step.volume}`)];
  const place = placeOf(step.new);
  const isElsewhere = found.member.brick.peer !== step.oldPeer;
  const up = found.others.filter(({ isUp }) => isUp === true);
  const lacksCopies = !accessWith(volume, found.others, up).hasFiles;
  return [
    ...brokenIf(isElsewhere, 6, `${old} is on another server than the plan was written for`),
    ...checkBrickCount(volume, step.brickCount),
    ...brokenIf(
      step.server !== place.host,
      'form',
      `${brickSpec(step.new)} can only be looked at on its own server`,
    ),
    ...brokenIf(lacksCopies, 10, `too few other bricks have the files of ${old}`),
    ...checkPlace(step, found, context, context.besides?.[0]),
    ...checkAllowed([place], context),
    ...checkHostNames([step.new], context),
    ...checkSet(step.new, found.others, context),
  ];
}

/** The bytes that the replacement adds to the filesystem of its new brick, by what the rest of its set holds now. */
export function bytesBrought(step: Exchange, volume: ClusterVolume, isFilledByHeal: boolean): number {
  const found = findBrick(volume, step.old);
  if (found === undefined) return 0;
  const holeBytes = isFilledByHeal ? holesToFit(volume, found) : 0;
  return comingBytes(mostHeld(found.others) + holeBytes, found.member.brick.isArbiter);
}

/** Every violation of a law by `plan`; empty if it may run. */
export function checkReplacement(plan: PlanFor<'replace-brick'>, context: VolumeInCluster): Violation[] {
  const { cluster, volume } = context;
  const steps = plan.steps.filter(({ kind }) => kind !== 'format-disk');
  const step = wholeReplacement(steps);
  const isAsked = step?.volumeId === plan.goal.volumeId && isSameBrick(step.old, plan.goal.brick);
  if (step === null || !isAsked) {
    const sentence = 'a replacement is a directory, the replacement of the goal’s brick by it, and its heal';
    return [broken('form', sentence)];
  }
  return [
    ...checkSteps(plan, cluster),
    ...checkReplacedSpace(plan, volume.volume.name, [step], [volume], cluster),
    ...checkDisks(plan, [placeOf(step.new)], cluster),
    ...checkReplaceStep(step, context),
  ];
}
