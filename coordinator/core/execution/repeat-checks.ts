// Repeats the checks of an approval that prevent harm and are not gates, right before the order. The checks of a whole plan cannot be
// repeated, because its earlier steps have changed what they expect.

import { placeOf } from '../../../shared/model/plan/brick-name.ts';
import type { Plan } from '../../../shared/model/plan/plan.ts';
import type { Step, StepOf } from '../../../shared/model/plan/step.ts';
import { isArbiterAt } from '../../../shared/model/volume/volume.ts';
import type { Cluster } from '../cluster/cluster.ts';
import type { State } from '../cluster/state.ts';
import { checkCopies } from '../plans/checks/check-copies.ts';
import { checkPlace, sharesFilesystem } from '../plans/checks/check-place.ts';
import { checkRoot } from '../plans/checks/check-root.ts';
import { checkSlot, type SlotContext } from '../plans/checks/check-slot.ts';
import { describeViolation, type Violation } from '../plans/checks/violation.ts';
import { contextOf } from '../plans/policy-of.ts';
import { whyOntoItself } from '../plans/session-steps.ts';
import { poolOf } from '../pool/pool.ts';
import { findBrick } from '../redundancy/brick-in-set.ts';
import { volumeOfStep } from './step-rule.ts';

/** Why `step` of `plan` would not be approved now, in one sentence; null if it would. */
export function whyCheckFails(step: Step, plan: Plan, cluster: Cluster, state: State): string | null {
  const volume = 'volumeId' in step ? volumeOfStep(step, cluster) : undefined;
  if (volume === undefined) return null;
  const context = { ...contextOf(state, cluster, volume), isPrepared: true };
  if (step.kind === 'create-session') return whyOntoItself(context, step.target);
  const [violation] = [...checkStep(step, plan, context), ...checkRoot(step, volume, cluster)];
  return violation === undefined ? null : describeViolation(violation);
}

function checkStep(step: Step, plan: Plan, context: SlotContext): Violation[] {
  if (step.kind === 'add-brick') return checkAdded(step, context);
  if (step.kind === 'add-copies') return checkCopies(step, context);
  if (step.kind === 'replace-brick') return checkReplacing(step, plan, context);
  return [];
}

/** One full brick makes mkdir fail in the whole volume. A slot that has only crossed the threshold of the policy still helps. */
function checkAdded({ bricks }: StepOf<'add-brick'>, context: SlotContext): Violation[] {
  const { cluster, volume, policy } = context;
  const level = {
    ...policy.level,
    freeBytes: null,
    freePercent: Math.min(1, policy.level.freePercent),
    freeInodesPercent: Math.min(1, policy.level.freeInodesPercent),
  };
  const wanted = { likeBytes: null, level, pool: poolOf(cluster, volume) };
  return bricks.flatMap((brick, at) =>
    checkSlot({ ...wanted, brick: placeOf(brick), isArbiter: isArbiterAt(volume.volume, at) }, context),
  );
}

/** The usage of a shared filesystem includes bricks that the same plan has copied already, which would count twice. */
function checkReplacing(step: StepOf<'replace-brick'>, { goal }: Plan, context: SlotContext): Violation[] {
  const found = findBrick(context.volume, step.old);
  if (found === undefined || (goal.kind !== 'replace-brick' && found.others.some(sharesFilesystem)))
    return [];
  return checkPlace(step, found, context);
}
