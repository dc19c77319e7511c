// Deletes saved copies that an operator has named, with their parts on all servers.
import { formatBytes } from '../../../shared/lib/bytes.ts';
import { describeGoal, volumesOf } from '../../../shared/model/plan/goal.ts';
import type { Step } from '../../../shared/model/plan/step.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { type JoinedCopy, keyOf, savedCopies } from '../cluster/saved-copies.ts';
import type { State } from '../cluster/state.ts';
import { answerWithPlan } from '../plans/answer-preview.ts';
import { checkSteps } from '../plans/checks/check-steps.ts';
import { brokenIf, type Violation } from '../plans/checks/violation.ts';
import type { GoalRule, PlanFor } from '../plans/goal-rule.ts';
import { proposedBefore, runningPlans } from '../plans/stored-plans.ts';
import { writePlan } from '../plans/write-plan.ts';
import { noSuchCopy } from './restore-saved-goal.ts';
import { gatesOfDisks } from './rule-parts.ts';

export const deleteSavedGoal: GoalRule<'delete-saved'> = {
  preview(state, cluster, request) {
    const goal = { kind: request.kind, copies: [...new Set(request.copies)].sort() };
    const copies = copiesOf(goal, cluster);
    const unknown = goal.copies.find((wanted) => !copies.some(({ id }) => id === wanted));
    if (unknown !== undefined) return { notFound: noSuchCopy(unknown) };
    const all = copies.flatMap(({ parts }) => parts);
    const steps = [...Map.groupBy(all, ({ server }) => server)].map(
      ([server, parts]): Step => ({
        kind: 'delete-saved',
        server,
        parts: parts.map(({ folder, name }) => ({ folder, name })),
      }),
    );
    const reasons = [`this frees ${formatBytes(all.reduce((sum, { storedBytes }) => sum + storedBytes, 0))}`];
    const plan = proposedBefore(state, writePlan(state, cluster, goal, steps, { reasons }));
    const what = describeGoal(goal);
    return answerWithPlan(
      plan,
      `Mortar can ${what}`,
      `cannot ${what}`,
      obstaclesOf(copies, state, cluster),
      checkDeletion(plan, cluster),
    );
  },
  whyNotNow: (state, cluster, { plan }) =>
    obstaclesOf(copiesOf(plan.goal, cluster), state, cluster)[0] ?? null,
  check: checkDeletion,
};

function copiesOf({ copies }: { readonly copies: readonly string[] }, cluster: Cluster): JoinedCopy[] {
  return savedCopies(cluster).filter(({ id }) => copies.includes(id));
}

/** A repair in progress relies on what it has saved, and a restore reads it. */
function obstaclesOf(copies: readonly JoinedCopy[], state: State, cluster: Cluster): string[] {
  const folders = new Set(copies.map(({ folder }) => folder));
  const users = runningPlans(state).filter(
    ({ plan: { goal } }) =>
      (goal.kind === 'repair' || goal.kind === 'restore-saved') &&
      (folders.has('glusterd') || volumesOf(goal).some(({ volume }) => folders.has(volume))),
  );
  return [
    ...users.map(({ plan }) => `${plan.id} is in progress, and may need them`),
    ...gatesOfDisks(state, cluster),
  ];
}

/** A copy that has lost only some parts would look complete. */
function checkDeletion(plan: PlanFor<'delete-saved'>, cluster: Cluster): Violation[] {
  const wanted = copiesOf(plan.goal, cluster).flatMap(({ parts }) => parts.map(keyOf));
  const deleted = plan.steps.flatMap((step) =>
    step.kind === 'delete-saved' ? step.parts.map((part) => keyOf({ ...part, server: step.server })) : [],
  );
  const isSame = wanted.sort().join() === deleted.sort().join();
  return [...checkSteps(plan, cluster), ...brokenIf(!isSame, 6, 'the saved copies have other parts now')];
}
