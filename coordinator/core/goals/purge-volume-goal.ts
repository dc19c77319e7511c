// Destroys the bricks of a volume that Mortar has deleted. Those of offline servers are left for a later plan.
import { atTime } from '../../../shared/lib/time.ts';
import { describeGoal } from '../../../shared/model/plan/goal.ts';
import type { Step } from '../../../shared/model/plan/step.ts';
import { type Cluster, serverNamed, volumeById, volumeByName } from '../cluster/cluster.ts';
import { deletedVolumes } from '../cluster/deleted-volumes.ts';
import { answerWithoutPlan, answerWithPlan } from '../plans/answer-preview.ts';
import { checkSteps } from '../plans/checks/check-steps.ts';
import { brokenIf, type Violation } from '../plans/checks/violation.ts';
import type { GoalRule, PlanFor } from '../plans/goal-rule.ts';
import { proposedBefore } from '../plans/stored-plans.ts';
import { writePlan } from '../plans/write-plan.ts';
import { gatesOfDisks } from './rule-parts.ts';

export const purgeVolumeGoal: GoalRule<'purge-volume'> = {
  preview(state, cluster, { kind, volume, formerId }) {
    const all = deletedVolumes(state, cluster).filter(
      ({ name, id }) => name === volume && id === (formerId ?? id),
    );
    const [deleted] = all;
    if (deleted === undefined) {
      const hint =
        volumeByName(cluster, volume) === undefined
          ? 'see mortar volume deleted'
          : 'the volume of that name is not deleted';
      return { notFound: `no deleted volume ${volume} has bricks left; ${hint}` };
    }
    const goal = { kind, volume, formerId: deleted.id };
    const what = describeGoal(goal);
    const refuse = (reasons: string[]) =>
      answerWithoutPlan({ volume, kind: 'blocked', what: `cannot ${what}`, reasons });
    if (all.length > 1)
      return refuse([
        'several had this name: choose one with --id',
        ...all.map(({ id, deletedAt }) => `${id} was deleted at ${atTime(deletedAt)}`),
      ]);
    const { online = [], offline = [] } = Object.groupBy(deleted.bricks, ({ server }) =>
      serverNamed(cluster, server)?.isFresh ? 'online' : 'offline',
    );
    const left = offline.map(({ server, path }) => `${server} is offline, and keeps ${path}`);
    if (online.length === 0) return refuse(left);
    const steps = online.map((brick): Step => ({ ...goal, ...brick, kind: 'purge-brick' }));
    const reasons = [`${volume} was deleted at ${atTime(deleted.deletedAt)}`, ...left];
    const plan = proposedBefore(state, writePlan(state, cluster, goal, steps, { reasons }));
    return answerWithPlan(
      plan,
      `Mortar can ${what}`,
      `cannot ${what}`,
      gatesOfDisks(state, cluster),
      checkPurge(plan, cluster),
    );
  },
  whyNotNow: (state, cluster) => gatesOfDisks(state, cluster)[0] ?? null,
  check: checkPurge,
};

/** Each server also checks its directory itself. */
function checkPurge(plan: PlanFor<'purge-volume'>, cluster: Cluster): Violation[] {
  const { volume, formerId } = plan.goal;
  const isOwn = plan.steps.every((step) => step.kind === 'purge-brick' && step.formerId === formerId);
  return [
    ...checkSteps(plan, cluster),
    ...brokenIf(!isOwn, 'form', 'a step purges a brick of another volume'),
    ...brokenIf(volumeById(cluster, formerId) !== undefined, 6, `the volume ${volume} exists again`),
  ];
}
