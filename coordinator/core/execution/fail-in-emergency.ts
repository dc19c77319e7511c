// Ends a move that cannot restart because of half-moved files, if its volume must grow: no bricks are added while its plan is in progress.
import type { StepProgress } from '../../../shared/model/plan/plan.ts';
import type { Step } from '../../../shared/model/plan/step.ts';
import { type Cluster, volumeById } from '../cluster/cluster.ts';
import type { State } from '../cluster/state.ts';
import { describeHalfMoved, whyHalfMoved } from '../hazards/files-half-moved.ts';
import { movesFiles } from '../plans/checks/check-move.ts';
import { policyOf } from '../plans/policy-of.ts';
import type { Transition } from './step-rule.ts';

/** The failure of `step`, whose plan is not on hold; null if it may wait. */
export function failInEmergency(
  state: State,
  cluster: Cluster,
  step: Step,
  { status, failedTasks = 0, retryAt }: StepProgress,
): Transition | null {
  const isRestartDue = status === 'waiting' && failedTasks > 0 && cluster.now >= (retryAt ?? 0);
  if (!isRestartDue || !movesFiles(step) || !state.emergencySince.has(step.volume)) return null;
  const volume = volumeById(cluster, step.volumeId);
  if (volume === undefined || policyOf(state, step.volume).mode === 'off') return null;
  // A rebalance frees space, so it may wait for the search.
  const why = step.kind === 'rebalance' ? describeHalfMoved(volume) : whyHalfMoved(volume);
  return why === null
    ? null
    : { kind: 'fail', sentence: `given up because ${step.volume} needs space now; ${why}` };
}
