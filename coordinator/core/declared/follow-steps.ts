// Keeps the declaration in step with the plans that operators request. It changes when a step is done, and is saved together
// with that step. So it never gets a value that GlusterFS has refused. Its time stays, because no other work is approved again.

import type { Declaration } from '../../../shared/model/declared/declared-cluster.ts';
import type { DeclaredVolume } from '../../../shared/model/declared/declared-volumes.ts';
import { type Goal, volumeOf } from '../../../shared/model/plan/goal.ts';
import type { Plan, PlanRecord } from '../../../shared/model/plan/plan.ts';
import type { Step } from '../../../shared/model/plan/step.ts';
import { ownHostsOption } from '../../../shared/model/volume/unsettable-options.ts';
import { allowOption } from '../clients/allow-list.ts';
import { withNamedClients } from '../clients/describe-access.ts';
import { optionsSetBy, setsAccess, withOptions } from '../clients/kept-access.ts';
import { type Cluster, volumeById } from '../cluster/cluster.ts';
import { requestedBy } from '../goals/plan-creation.ts';
import { withSwappedDisk } from './declare-disks.ts';
import { withPresentSize, withPresentType } from './export-volumes.ts';
import { withoutServer } from './without-server.ts';

/** `declaration` after the steps that a plan has finished between two of its records. The same object if they do not concern it. */
export function followSteps(
  declaration: Declaration,
  before: PlanRecord,
  { plan, steps }: PlanRecord,
  cluster: Cluster,
): Declaration {
  return plan.steps
    .filter((_, index) => steps[index]?.status === 'done' && before.steps[index]?.status !== 'done')
    .reduce((current, step) => followStep(current, plan, step, cluster), declaration);
}

function followStep(declaration: Declaration, plan: Plan, step: Step, real: Cluster): Declaration {
  const { goal } = plan;
  const { cluster, consents } = declaration;
  const withCluster = (next: typeof cluster) =>
    next === cluster ? declaration : { ...declaration, cluster: next };
  if (goal.kind === 'retire' && step.kind === 'detach-peer')
    return withCluster(withoutServer(cluster, goal.server));
  if (step.kind === 'format-disk' && step.isUndeclared)
    return withCluster(withSwappedDisk(cluster, step, real));
  const subject = 'volume' in step ? step.volume : volumeOf(goal);
  const old = cluster.volumes.find(({ name }) => name === subject);
  const changed =
    old === undefined
      ? createdBy(goal, step)
      : (withClients(old, plan, step, declaration, real) ??
        withBricks(old, plan, step, real) ??
        changedBy(old, goal, step));
  if (changed === old) return declaration;
  const at = old === undefined ? cluster.volumes.length : cluster.volumes.indexOf(old);
  return {
    ...declaration,
    cluster: { ...cluster, volumes: cluster.volumes.toSpliced(at, 1, ...(changed ? [changed] : [])) },
    ...(consents && !changed && { consents: consents.filter((each) => each.subject !== subject) }),
  };
}

function createdBy(goal: Goal, step: Step): DeclaredVolume | undefined {
  return goal.kind === 'create-volume' && step.kind === 'start-volume' ? requestedBy(goal) : undefined;
}

/** `volume` with the clients that `plan` gives it; undefined unless `step` is part of an operator's choice of them. */
function withClients(
  volume: DeclaredVolume,
  { goal, steps }: Plan,
  step: Step,
  declaration: Declaration,
  cluster: Cluster,
): DeclaredVolume | undefined {
  const options = optionsSetBy(steps);
  const isChoice =
    goal.kind === 'repair'
      ? goal.code === 'volume-open'
      : goal.kind === 'change-access' || goal.kind === 'set-shares';
  const real =
    setsAccess(step) && step.volumeId !== null && (step.option === allowOption || !(allowOption in options))
      ? volumeById(cluster, step.volumeId)
      : undefined;
  if (!isChoice || !(ownHostsOption in options) || real === undefined) return undefined;
  const typed = goal.kind === 'change-access' ? goal.clients : [];
  return withNamedClients(
    volume,
    withOptions({ state: { declaration }, cluster, volume: real }, options),
    typed,
  );
}

/** `volume` with the type and size that are left after `step`; undefined unless that adds copies or takes space away. */
function withBricks(
  volume: DeclaredVolume,
  { before, after }: Plan,
  step: Step,
  cluster: Cluster,
): DeclaredVolume | undefined {
  const isSmaller =
    step.kind === 'remove-brick-commit' || (step.kind === 'heal' && after.sizeBytes < before.sizeBytes);
  const real = (isSmaller || step.kind === 'add-copies') && volumeById(cluster, step.volumeId);
  if (!real) return undefined;
  return isSmaller ? withPresentSize(volume, real) : withPresentType(volume, real);
}

function changedBy(volume: DeclaredVolume, goal: Goal, step: Step): DeclaredVolume | undefined {
  if (step.kind === 'delete-volume') return undefined;
  if (step.kind === 'stop-volume') return { ...volume, stopped: true };
  if (goal.kind === 'start-volume') {
    const { stopped: _, ...started } = volume;
    return started;
  }
  if (step.kind === 'reset-option') {
    const { [step.option]: _, ...options } = volume.options;
    return { ...volume, options };
  }
  if (goal.kind !== 'change-options' || step.kind !== 'set-option' || step.option === ownHostsOption)
    return volume;
  // A declaration cannot have both lists.
  const { allow: _, ...withoutAllow } = volume;
  const options = { ...volume.options, [step.option]: goal.options[step.option] ?? step.value };
  return { ...(step.option === allowOption ? withoutAllow : volume), options };
}
