// Keeps the declaration in step with the plans that operators request for volumes. It changes when a step is done, and is saved together
// with that step. So it never gets a value that GlusterFS has refused. Its time stays, because no other work is approved again.
import type { Declaration } from '../../../shared/model/declared/declared-cluster.ts';
import type { DeclaredVolume } from '../../../shared/model/declared/declared-volumes.ts';
import type { Goal } from '../../../shared/model/plan/goal.ts';
import type { PlanRecord } from '../../../shared/model/plan/plan.ts';
import type { Step } from '../../../shared/model/plan/step.ts';
import { allowOption } from '../clients/allow-list.ts';
import { requestedBy } from '../goals/plan-creation.ts';

/** `declaration` after the steps that a plan has finished between two of its records. The same object if they do not concern it. */
export function followSteps(
  declaration: Declaration,
  before: PlanRecord,
  { plan, steps }: PlanRecord,
): Declaration {
  return plan.steps
    .filter((_, index) => steps[index]?.status === 'done' && before.steps[index]?.status !== 'done')
    .reduce((current, step) => followStep(current, plan.goal, step), declaration);
}

function followStep(declaration: Declaration, goal: Goal, step: Step): Declaration {
  if (!('volume' in goal)) return declaration;
  const { cluster, consents } = declaration;
  const old = cluster.volumes.find(({ name }) => name === goal.volume);
  const changed = old === undefined ? createdBy(goal, step) : changedBy(old, goal, step);
  if (changed === old) return declaration;
  const at = old === undefined ? cluster.volumes.length : cluster.volumes.indexOf(old);
  return {
    ...declaration,
    cluster: { ...cluster, volumes: cluster.volumes.toSpliced(at, 1, ...(changed ? [changed] : [])) },
    ...(consents && !changed && { consents: consents.filter(({ subject }) => subject !== goal.volume) }),
  };
}

function createdBy(goal: Goal, step: Step): DeclaredVolume | undefined {
  return goal.kind === 'create-volume' && step.kind === 'start-volume' ? requestedBy(goal) : undefined;
}

function changedBy(volume: DeclaredVolume, goal: Goal, step: Step): DeclaredVolume | undefined {
  if (step.kind === 'delete-volume') return undefined;
  if (step.kind === 'stop-volume') return { ...volume, stopped: true };
  if (goal.kind === 'start-volume') {
    const { stopped: _, ...started } = volume;
    return started;
  }
  if (goal.kind !== 'change-options' || step.kind !== 'set-option') return volume;
  // A declaration cannot have both lists.
  const { allow: _, ...withoutAllow } = volume;
  const options = { ...volume.options, [step.option]: goal.options[step.option] ?? step.value };
  return { ...(step.option === allowOption ? withoutAllow : volume), options };
}
