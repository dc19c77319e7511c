// The rules of all kinds of goals. The compiler reports a new kind that is missing in this table.

import { includesBrick } from '../../../shared/model/plan/brick-name.ts';
import { type GoalKind, type PlanRequest, volumesOf } from '../../../shared/model/plan/goal.ts';
import type { Plan } from '../../../shared/model/plan/plan.ts';
import type { Step } from '../../../shared/model/plan/step.ts';
import { brickSpec, type Cluster, type ClusterVolume, volumeById, volumeByName } from '../cluster/cluster.ts';
import type { State } from '../cluster/state.ts';
import { isPoolKnown } from '../cluster/unknown-volumes.ts';
import { whyUnsupported } from '../gates/unsupported-volume.ts';
import { answerWithoutPlan } from '../plans/answer-preview.ts';
import { leavingBricks } from '../plans/exchanges.ts';
import type { GoalRule, NotFound, Preview } from '../plans/goal-rule.ts';
import { newestProposal } from '../plans/stored-plans.ts';
import { viewCluster } from '../view/view-cluster.ts';
import { addDisksGoal } from './add-disks-goal.ts';
import { changeAccessGoal } from './change-access-goal.ts';
import { changeDiskGoal } from './change-disk-goal.ts';
import { changeOptionsGoal } from './change-options-goal.ts';
import { createVolumeGoal } from './create-volume-goal.ts';
import { deleteSavedGoal } from './delete-saved-goal.ts';
import { formPoolGoal } from './form-pool-goal.ts';
import { geoReplicateGoal } from './geo-replicate-goal.ts';
import { growGoal } from './grow-goal.ts';
import { prepareDiskGoal } from './prepare-disk-goal.ts';
import { purgeVolumeGoal } from './purge-volume-goal.ts';
import { rebalanceGoal } from './rebalance-goal.ts';
import { repairGoal } from './repairs/repair-goal.ts';
import { replaceBrickGoal } from './replace-brick-goal.ts';
import { resetOptionsGoal } from './reset-options-goal.ts';
import { restoreSavedGoal } from './restore-saved-goal.ts';
import { retireGoal } from './retire-goal.ts';
import { setOptionsGoal } from './set-options-goal.ts';
import { setSharesGoal } from './set-shares-goal.ts';
import { shrinkGoal } from './shrink-goal.ts';
import { createSnapshotGoal, deleteSnapshotGoal } from './snapshot-goals.ts';
import { volumeStatusGoal } from './volume-status-goals.ts';

const goalRules: { readonly [K in GoalKind]: GoalRule<K> } = {
  grow: growGoal,
  'replace-brick': replaceBrickGoal,
  shrink: shrinkGoal,
  rebalance: rebalanceGoal,
  retire: retireGoal,
  'form-pool': formPoolGoal,
  'prepare-disk': prepareDiskGoal,
  'add-disks': addDisksGoal,
  'change-disk': changeDiskGoal,
  'create-volume': createVolumeGoal,
  'set-options': setOptionsGoal,
  'change-options': changeOptionsGoal,
  'reset-options': resetOptionsGoal,
  'change-access': changeAccessGoal,
  'start-volume': volumeStatusGoal,
  'stop-volume': volumeStatusGoal,
  'delete-volume': volumeStatusGoal,
  'purge-volume': purgeVolumeGoal,
  'set-shares': setSharesGoal,
  'geo-replicate': geoReplicateGoal,
  'create-snapshot': createSnapshotGoal,
  'delete-snapshot': deleteSnapshotGoal,
  'restore-saved': restoreSavedGoal,
  'delete-saved': deleteSavedGoal,
  repair: repairGoal,
};

/** The rule for a goal or a request. */
export function goalRuleOf<K extends GoalKind>({ kind }: { readonly kind: K }): GoalRule<K> {
  return goalRules[kind];
}

/** The result of `request` at `now` (ms since 1970). Changes nothing; the same state gives the same preview. */
export function previewRequest(state: State, request: PlanRequest, now: number): Preview | NotFound {
  return previewIn(state, viewCluster(state, now), request);
}

/** The same for callers that already have the view of `state`. */
export function previewIn(state: State, cluster: Cluster, request: PlanRequest): Preview | NotFound {
  const found = 'volume' in request ? volumeByName(cluster, request.volume) : undefined;
  const unsupported = found === undefined ? null : whyUnsupported(found.volume);
  if (found === undefined || unsupported === null)
    return goalRuleOf(request).preview(state, cluster, request);
  // Nothing is placed and no plan is written.
  const preview = answerWithoutPlan({ volume: found.volume.name, kind: 'blocked', what: unsupported });
  return { ...preview, decision: { ...preview.decision, reasons: [unsupported] } };
}

/**
 * Why the proposal can never run, in one sentence; null if it still may. For all goals: the volume is gone, a newer proposal has the same
 * goal, a brick to be removed is gone, or the number of bricks differs from what the steps expect.
 */
export function whyObsolete(state: State, cluster: Cluster, plan: Plan): string | null {
  const { id, goal, steps } = plan;
  const volumes = volumesOf(goal);
  const gone = volumes.find(({ volumeId }) => volumeById(cluster, volumeId) === undefined);
  if (gone !== undefined) {
    const isCertain = isPoolKnown(
      state,
      cluster,
      steps.map(({ server }) => server),
    );
    return isCertain ? `the volume ${gone.volume} no longer exists` : null;
  }
  const newest = newestProposal(state, goal);
  if (newest !== undefined && newest.id !== id) return `replaced by ${newest.id}`;
  const [changed] = volumes.flatMap(({ volumeId }) => {
    const volume = volumeById(cluster, volumeId);
    // While the servers disagree, the reported bricks of the volume may still change.
    return volume?.isConsistent === true ? (whyChanged(steps, volume) ?? []) : [];
  });
  return changed ?? goalRuleOf(goal).whyObsolete?.(state, cluster, plan) ?? null;
}

function whyChanged(steps: readonly Step[], { volume }: ClusterVolume): string | null {
  const own = steps.filter((step) => 'volumeId' in step && step.volumeId === volume.id);
  const gone = leavingBricks(own).find((brick) => !includesBrick(volume.bricks, brick));
  if (gone !== undefined) return `${brickSpec(gone)} is no longer a brick of ${volume.name}`;
  const count = volume.bricks.length;
  // Later steps expect what earlier ones leave.
  const [planned] = own.flatMap((step) => countBefore(step) ?? []);
  return planned === undefined || planned === count
    ? null
    : `${volume.name} has ${count} bricks now, and the plan was written for ${planned}`;
}

function countBefore(step: Step): number | null {
  if (step.kind === 'replace-brick') return step.brickCount;
  return 'brickCountBefore' in step ? step.brickCountBefore : null;
}
