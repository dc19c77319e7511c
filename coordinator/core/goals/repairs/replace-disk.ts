// The repair of a dead disk. Mortar proposes it, and starts it only onto spare slots, and only if the policies of all its volumes allow that.
import { isSameJson } from '../../../../shared/lib/same-json.ts';
import { repairsFinding } from '../../../../shared/model/plan/goal.ts';
import type { RiskCode } from '../../../../shared/model/plan/risk.ts';
import type { Step } from '../../../../shared/model/plan/step.ts';
import { brickBySpec } from '../../cluster/brick-by-spec.ts';
import { brickSpec, type ClusterVolume, volumeById } from '../../cluster/cluster.ts';
import { lostDisks } from '../../cluster/disks/lost-disks.ts';
import { openPlans } from '../../cluster/plan-index.ts';
import { checkSteps } from '../../plans/checks/check-steps.ts';
import type { PlanFor } from '../../plans/goal-rule.ts';
import { policiesOf, policyOf } from '../../plans/policy-of.ts';
import { currentRisks } from '../../plans/risks/find-risks.ts';
import { newestOpen } from '../../plans/stored-plans.ts';
import { checkDiskReplacement } from './check-disk-replacement.ts';
import { planDiskReplacement } from './plan-disk-replacement.ts';
import type { Repair, RepairContext } from './repair.ts';

/** Declaring a spare disk is the consent to format it. */
const unattendedRisks: readonly RiskCode[] = ['disk-formatted'];

export const replaceDisk: Repair = {
  summary: 'Replace the disk',
  choices: ['device', 'onto'],
  steps: ['release-disk', 'format-disk', 'make-brick-directory', 'replace-brick', 'heal'],
  draft: planDiskReplacement,
  holds,
  check: checkDiskReplacement,
  isPartial: ({ steps }) => !steps.some(({ kind }) => kind === 'release-disk'),

  whyNotEnded({ steps }, cluster) {
    const specs = steps.flatMap((step) => (step.kind === 'replace-brick' ? brickSpec(step.new) : []));
    const down = specs.find((spec) => brickBySpec(cluster, spec)?.member.isUp !== true);
    return down === undefined ? null : `${down} is not reported as up`;
  },

  unattended(context) {
    const { state, cluster, finding } = context;
    const bricks = lostDisks(cluster).get(finding.subject)?.bricks ?? [];
    if (bricks.every(({ volume }) => policyOf(state, volume.volume.name).mode === 'off')) return null;
    const proposal = newestOpen(openPlans(state).filter(({ plan }) => repairsFinding(plan.goal, finding)));
    return proposal !== undefined && mayStart(proposal.plan as PlanFor<'repair'>, context)
      ? 'start'
      : 'propose';
  },
};

/** Under a writer, each draft expects other amounts of data, and may prefer another slot. */
function holds(plan: PlanFor<'repair'>, context: RepairContext): boolean {
  const { state, cluster } = context;
  const draft = planDiskReplacement(context);
  if ('refusal' in draft || !isSameJson(outlineOf(plan.steps), outlineOf(draft.steps))) return false;
  return (
    checkSteps(plan, cluster, replaceDisk.steps).length === 0 &&
    checkDiskReplacement(plan, cluster, policiesOf(state)).length === 0
  );
}

/** What leaves, in which order. */
function outlineOf(steps: readonly Step[]): string[] {
  return steps.flatMap((step) => {
    if (step.kind === 'replace-brick') return brickSpec(step.old);
    return step.kind === 'release-disk' ? step.mountPoint : [];
  });
}

/** Any doubt about the remaining copies is a loss (plans/brick-stakes.ts) or closes a gate. */
function mayStart(plan: PlanFor<'repair'>, context: RepairContext): boolean {
  const { state, cluster } = context;
  const isDue = plan.goal.volumes.every(({ volume }) => {
    const { mode, replace } = policyOf(state, volume);
    return (
      mode !== 'off' && replace.auto === 'on' && cluster.now - plan.writtenAt >= replace.holdSeconds * 1000
    );
  });
  return (
    isDue &&
    plan.steps[0]?.kind !== 'release-disk' &&
    plan.goal.volumes.every(({ volumeId }) => hasWitness(volumeById(cluster, volumeId))) &&
    currentRisks(plan, cluster, state).every(({ code }) => unattendedRisks.includes(code)) &&
    holds(plan, context)
  );
}

/** What a brick lacks is marked only on its partners. With two copies, those marks were lost with the disk. */
function hasWitness(volume: ClusterVolume | undefined): boolean {
  return volume?.subvolumes.every(({ bricks }) => bricks.length > 2) === true;
}
