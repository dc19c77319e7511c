// Lets the add-brick of an expansion do the work of the fix-layout that follows it. That step is done if the server reports the new layout,
// and is ordered as usual otherwise, for example after a fault.

import type { Plan } from '../../../shared/model/plan/plan.ts';
import type { Step, StepOf } from '../../../shared/model/plan/step.ts';
import { isOptionOn } from '../../../shared/model/volume/volume.ts';
import { type Cluster, volumeById } from '../cluster/cluster.ts';
import { directoryJobsOf } from '../cluster/directory-jobs.ts';
import type { State } from '../cluster/state.ts';
import { areFilesHidden } from '../hazards/files-hidden.ts';
import { turnsLookupOptimizeOff } from '../plans/checks/check-move.ts';
import { policyOf } from '../plans/policy-of.ts';
import { assessSteps } from '../plans/risks/step-hazards.ts';
import { windowOpensAt } from './long-work-window.ts';
import type { StepInput } from './observed-step.ts';
import type { StepObservation } from './step-rule.ts';

type AddBrick = StepOf<'add-brick'>;

/** These place files differently. */
const untriedOptions = ['cluster.nufa', 'cluster.switch'];

/** Returns `step` with `fixesLayout` if its plan has a fix-layout that could begin now. */
export function fixingLayout(
  step: AddBrick,
  { goal, steps }: Plan,
  state: State,
  cluster: Cluster,
): AddBrick {
  const volume = volumeById(cluster, step.volumeId);
  const ending = steps.filter((each) => each.kind === 'fix-layout' || turnsLookupOptimizeOff(each));
  if (goal.kind !== 'grow' || volume === undefined || ending.at(-1)?.kind !== 'fix-layout') return step;
  const hazards = assessSteps(ending, { state, cluster });
  const mayBegin =
    // Later subvolumes lack the older directories if they were added by hand without a fix-layout.
    volume.subvolumes[0]?.bricks.some(({ server }) => server?.name === step.server) &&
    // The server turns cluster.lookup-optimize off.
    (!areFilesHidden(volume.volume) || ending.some(turnsLookupOptimizeOff)) &&
    !untriedOptions.some((option) => isOptionOn(volume.volume, option, false)) &&
    hazards.refusals().length + hazards.waits().length === 0 &&
    windowOpensAt(state, step.volume, policyOf(state, step.volume).window, cluster.now) === null;
  return mayBegin ? { ...step, fixesLayout: true } : step;
}

/** Returns `observed`, except for the fix-layout of an expansion: that is needless if the layout is fixed already. */
export function withEarlyLayout(
  observed: StepObservation,
  { cluster, plan, step, progress }: Omit<StepInput<Step['kind']>, 'step'> & { readonly step: Step },
): StepObservation {
  if (step.kind !== 'fix-layout' || plan?.goal.kind !== 'grow' || progress.attempts > 0) return observed;
  const added = plan.steps.find((each) => each.kind === 'add-brick');
  if (added === undefined) return observed;
  const isFixed = directoryJobsOf(cluster, added.volumeId).some(
    ({ server, layoutBricks }) =>
      server === added.server && layoutBricks === added.brickCountBefore + added.bricks.length,
  );
  return isFixed ? { kind: 'shown', note: `not needed: ${added.server} has fixed the layout` } : observed;
}
