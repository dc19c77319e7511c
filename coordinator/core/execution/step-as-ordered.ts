// Completes a step with what was unknown when its plan was written.

import type { PlanRecord, StepProgress } from '../../../shared/model/plan/plan.ts';
import { probedServer, type Step, type StepOf } from '../../../shared/model/plan/step.ts';
import { ownHostsOption } from '../../../shared/model/volume/unsettable-options.ts';
import { allowOption } from '../clients/allow-list.ts';
import { optionsSetBy } from '../clients/kept-access.ts';
import { withPresentAccess } from '../clients/share-access.ts';
import { type Cluster, serverNamed, volumeById } from '../cluster/cluster.ts';
import type { State } from '../cluster/state.ts';
import { withAddedBricks } from './added-bricks.ts';
import { fixingLayout } from './early-layout.ts';
import { withConsent } from './protect-clients.ts';
import { restartsHeal } from './rules/heal-rule.ts';
import { withMoveId } from './rules/move-rules.ts';
import { withSpared } from './rules/waste-rules.ts';
import { daemonsToStart } from './stopped-daemons.ts';
import { isForeignTask, taskOn } from './volume-task.ts';

/** The step `planned` of `record`, as it would be ordered now. */
export function stepAsOrdered(
  planned: Step,
  progress: StepProgress,
  record: PlanRecord,
  state: State,
  cluster: Cluster,
): Step {
  if (planned.kind === 'rebalance') return withMoveId(planned, record.plan, progress);
  if (planned.kind === 'rebalance-stop') return sparingForeignTask(planned, record, cluster);
  if (planned.kind === 'free-waste') return withSpared(planned, cluster);
  const step = withAddedBricks(withReported(planned, progress, cluster), record, state, cluster);
  if (step.kind === 'add-brick') return fixingLayout(withConsent(step, record), record.plan, state, cluster);
  return withAccess(step, state.orders.get(progress.orderId ?? '')?.step, record, cluster);
}

/**
 * Adds the UUID of the probed glusterd, the id of the new volume, or what a heal restarts. `taskIdBefore` is the task that its server
 * shows now, because an operator may have rebalanced the volume since; after the first order it is the one recorded then.
 */
function withReported(step: Step, progress: StepProgress, cluster: Cluster): Step {
  if (step.kind === 'probe-peer' && step.peer === null) {
    return { ...step, peer: serverNamed(cluster, probedServer(step))?.gluster?.uuid ?? null };
  }
  if ((step.kind === 'start-volume' || step.kind === 'set-option') && step.volumeId === null) {
    const volumes = serverNamed(cluster, step.server)?.gluster?.volumes;
    return { ...step, volumeId: volumes?.find(({ name }) => name === step.volume)?.id ?? null };
  }
  if (step.kind === 'heal') {
    const daemons = daemonsToStart(step, cluster, progress);
    return {
      ...step,
      beginsAnew: restartsHeal(step, cluster, progress),
      ...(daemons.length > 0 && { daemonsToStart: daemons }),
    };
  }
  if (!('taskIdBefore' in step)) return step;
  if (progress.attempts === 0) return { ...step, taskIdBefore: taskOn(step, cluster) };
  return { ...step, taskIdBefore: progress.taskIdBefore ?? null };
}

/** The clients of shares are part of an option with others, which may have changed since the plan was written. */
function withAccess(step: Step, sent: Step | undefined, { plan }: PlanRecord, cluster: Cluster): Step {
  if (step.kind !== 'set-option' || step.option !== allowOption || plan.goal.kind !== 'set-shares')
    return step;
  const volume = volumeById(cluster, plan.goal.volumeId);
  // A plan that closes the volume replaces the others.
  if (volume === undefined || ownHostsOption in optionsSetBy(plan.steps)) return step;
  // A server that has joined since the order is added by the next plan.
  if (sent?.kind === 'set-option' && sent.value === volume.volume.options[allowOption]) return sent;
  return { ...step, value: withPresentAccess(cluster, volume, step.value) };
}

function sparingForeignTask(step: StepOf<'rebalance-stop'>, { steps }: PlanRecord, cluster: Cluster): Step {
  const task = taskOn(step, cluster);
  const isForeign = steps.some((progress) => progress.status !== 'done' && isForeignTask(task, progress));
  return isForeign ? { ...step, sparedTaskId: task } : step;
}
