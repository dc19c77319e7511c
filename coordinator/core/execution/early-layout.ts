// Lets the add-brick of an expansion do the work of the fix-layout that follows it. That step is done if the server reports the new layout,
// and is ordered as usual otherwise, for example after a fault.

import { formatDuration } from '../../../shared/lib/duration.ts';
import type { Plan } from '../../../shared/model/plan/plan.ts';
import type { Step, StepOf } from '../../../shared/model/plan/step.ts';
import { type Cluster, volumeById } from '../cluster/cluster.ts';
import { directoryJobsIn } from '../cluster/directory-jobs.ts';
import type { State } from '../cluster/state.ts';
import { canFixLayoutFromMount } from '../gates/layout-from-mount.ts';
import { areFilesHidden } from '../hazards/files-hidden.ts';
import { turnsLookupOptimizeOff } from '../plans/checks/check-move.ts';
import { directoryTimeOf } from '../plans/directory-time.ts';
import { policyOf } from '../plans/policy-of.ts';
import { assessSteps } from '../plans/risks/step-hazards.ts';
import { windowOpensAt } from './long-work-window.ts';
import type { StepInput } from './observed-step.ts';
import { running, type StepObservation } from './step-rule.ts';

type AddBrick = StepOf<'add-brick'>;

/** Returns `step` with `fixesLayout` if its plan has a fix-layout that could begin now, with cluster.lookup-optimize off. */
export function fixingLayout(
  step: AddBrick,
  { goal, steps }: Plan,
  state: State,
  cluster: Cluster,
): AddBrick {
  const volume = volumeById(cluster, step.volumeId);
  const ending = steps.filter((each) => each.kind === 'fix-layout' || turnsLookupOptimizeOff(each));
  if (goal.kind !== 'grow' || volume === undefined || ending.at(-1)?.kind !== 'fix-layout') return step;
  if (!canFixLayoutFromMount(volume, step.server)) return step;
  const hazards = assessSteps(ending, { state, cluster });
  const mayBegin =
    (!areFilesHidden(volume.volume) || ending.some(turnsLookupOptimizeOff)) &&
    hazards.refusals().length + hazards.waits().length === 0 &&
    windowOpensAt(state, step.volume, policyOf(state, step.volume).window, cluster.now) === null;
  return mayBegin ? { ...step, fixesLayout: true } : step;
}

/** Returns `observed`, except for the fix-layout of an expansion: that may be done already, and its task has an expected duration. */
export function withEarlyLayout(
  observed: StepObservation,
  { state, cluster, plan, step, progress }: Omit<StepInput<Step['kind']>, 'step'> & { readonly step: Step },
): StepObservation {
  if (step.kind !== 'fix-layout' || plan?.goal.kind !== 'grow') return observed;
  const added = plan.steps.find((each) => each.kind === 'add-brick');
  const volume = volumeById(cluster, step.volumeId);
  if (added === undefined || volume === undefined) return observed;
  const isFixed = directoryJobsIn(cluster).some(
    ({ server, volumeId, status, layoutBricks }) =>
      server === added.server &&
      volumeId === step.volumeId &&
      status === 'done' &&
      layoutBricks === added.brickCountBefore + added.bricks.length,
  );
  if (isFixed && progress.attempts === 0)
    return { kind: 'shown', note: `${added.server} has fixed the layout while it added the bricks` };
  const time = observed.kind === 'running' ? directoryTimeOf({ state, volume }) : null;
  return observed.kind === 'running' && time !== null
    ? running(`${observed.sentence}; the directories take about ${formatDuration(time.durationMs)} in all`)
    : observed;
}
