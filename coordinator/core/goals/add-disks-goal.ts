// The rule of the goal that creates or enlarges disks for a volume without free slots. When to do so is decided in core/decisions, and for a
// declared volume that does not exist yet in core/declared.

import type { VolumeName } from '../../../shared/model/names.ts';
import { bricksOf, type Cluster, volumeById } from '../cluster/cluster.ts';
import { slotAt } from '../cluster/cluster-index.ts';
import { declaredVolume } from '../cluster/declared-options.ts';
import type { State } from '../cluster/state.ts';
import { noSuchVolume } from '../cluster/unknown-names.ts';
import { planDisks, planEnlargement } from '../growth/plan-disks.ts';
import { gatesOfGrowth } from '../growth/plan-growth.ts';
import { previewGrowth } from '../growth/preview-growth.ts';
import { answerWithoutPlan, answerWithPlan } from '../plans/answer-preview.ts';
import { checkSteps } from '../plans/checks/check-steps.ts';
import { broken, brokenIf, type Violation } from '../plans/checks/violation.ts';
import type { GoalRule, NotFound, PlanFor, Preview } from '../plans/goal-rule.ts';
import { poolOf } from '../pool/pool.ts';
import { whyWithdrawn } from './grow-goal.ts';
import { notOnePool, planFirstDisks } from './plan-first-disks.ts';
import { gatesOfDisks, obstacleOfVolume } from './rule-parts.ts';

export const addDisksGoal: GoalRule<'add-disks'> = {
  preview: (state, cluster, { volume }) =>
    previewGrowth(state, cluster, volume) ?? previewFirstDisks(state, cluster, volume),

  // The disks of a new volume are never proposed: applying the declaration starts their plan.
  whyNotNow: obstacleOfVolume((context, { plan }) => {
    const [gate] = gatesOfGrowth(context);
    if (gate !== undefined) return gate;
    const { space } = context.volume;
    if (space === null) return `the space of ${plan.goal.volume} is unknown`;
    const growth = { ...context, before: space, trigger: '' };
    const forPart = planEnlargement(growth);
    if (forPart?.kind === 'planned' && forPart.plan.hash === plan.hash) return null;
    const found = planDisks(growth, '');
    if (found === null) return 'no disk provider is configured';
    if (found.kind !== 'planned') return found.sentence;
    return found.plan.hash === plan.hash
      ? null
      : `other disks are needed now; to propose them: mortar volume grow ${plan.goal.volume}`;
  }),

  check: checkProvision,

  whyObsolete: whyWithdrawn,
};

function previewFirstDisks(state: State, cluster: Cluster, name: VolumeName): Preview | NotFound {
  const declared = declaredVolume(state, name);
  if (declared === undefined) return { notFound: noSuchVolume(cluster, name) };
  const found = planFirstDisks(state, cluster, declared);
  const what = `${name} fits on no slot, and no disk is created`;
  if (found.kind !== 'chosen') {
    const kind = found.kind === 'refused' ? 'no-room' : 'blocked';
    return answerWithoutPlan({ volume: name, kind, what, reasons: [found.sentence] });
  }
  const { plan } = found;
  if (plan === null) {
    return answerWithoutPlan({ volume: name, kind: 'blocked', what, reasons: [notOnePool] });
  }
  const gates = gatesOfDisks(state, cluster);
  return answerWithPlan(plan, `disks can be created for ${name}`, what, gates, checkProvision(plan, cluster));
}

/**
 * Every disk is another one, of a server in the volume's pool if it has one. A new disk is for a place without bricks, and an enlarged one has a
 * brick of the volume.
 */
function checkProvision(plan: PlanFor<'add-disks'>, cluster: Cluster): Violation[] {
  const { volumeId, isEnlarging = false } = plan.goal;
  const volume = volumeId === null ? null : volumeById(cluster, volumeId);
  if (volume === undefined) return [broken(6, `the volume ${plan.goal.volume} is unknown`)];
  const servers = volume === null ? cluster.servers : poolOf(cluster, volume).map(({ server }) => server);
  const members = new Set(servers.map((server) => server?.name));
  const bricks = volume === null ? [] : bricksOf(volume);
  const used = new Set(bricks.map(({ server, filesystem }) => `${server?.name}:${filesystem?.mountPoint}`));
  const steps = plan.steps.filter((step) => step.kind === 'provide-disk');
  const names = new Set(steps.map(({ name }) => name));
  return [
    ...checkSteps(plan, cluster),
    ...brokenIf(names.size < steps.length, 'form', 'a disk is created twice'),
    ...steps.flatMap(({ server, name, mountPoint, sizeBytes }) => {
      if (sizeBytes === null) return [broken('form', `the disk ${name} would be removed`)];
      if (!members.has(server)) return [broken(6, `${server} is not in the pool of ${plan.goal.volume}`)];
      if (isEnlarging) {
        const sentence = `no brick of ${plan.goal.volume} is on the disk ${name}`;
        return used.has(`${server}:${mountPoint}`) ? [] : [broken('form', sentence)];
      }
      const [brick] = slotAt(cluster, server, mountPoint)?.bricks ?? [];
      return brick === undefined ? [] : [broken(4, `${brick.path} is on the disk for ${mountPoint}`)];
    }),
  ];
}
