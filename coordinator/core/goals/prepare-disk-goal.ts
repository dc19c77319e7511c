// Formats and mounts one disk of a server before it is needed, or mounts it again if Mortar has formatted it and its mount is lost.
// Declaring a disk requests this. Only blank disks and those that Mortar began to format are touched.

import { misspeltFor } from '../../../shared/lib/did-you-mean.ts';
import type { DiskState } from '../../../shared/model/report/disk.ts';
import { type Cluster, serverNamed } from '../cluster/cluster.ts';
import { slotAt, slotsOfServer } from '../cluster/cluster-index.ts';
import { noSuchServer } from '../cluster/unknown-names.ts';
import { whyStepsAwaitUpgrade } from '../execution/release-hold.ts';
import { answerWithoutPlan, answerWithPlan } from '../plans/answer-preview.ts';
import { checkDisk } from '../plans/checks/check-disks.ts';
import { checkSteps } from '../plans/checks/check-steps.ts';
import { broken, type Violation } from '../plans/checks/violation.ts';
import type { GoalRule, PlanFor } from '../plans/goal-rule.ts';
import { proposedBefore } from '../plans/stored-plans.ts';
import { formatStep, writePlan } from '../plans/write-plan.ts';
import { gatesOfDisks } from './rule-parts.ts';

export const prepareDiskGoal: GoalRule<'prepare-disk'> = {
  preview(state, cluster, { server, mountPoint }) {
    const where = `${server}:${mountPoint}`;
    const slot = slotAt(cluster, server, mountPoint)?.slot;
    if (serverNamed(cluster, server) === undefined)
      return { notFound: noSuchServer({ cluster, state }, server) };
    if (slot?.disk == null) {
      const disks = slotsOfServer(cluster, server).filter((each) => each.slot.disk != null);
      const known = disks.map((each) => each.slot.path);
      const meant = misspeltFor(mountPoint, known);
      const hint = meant === null ? `see: mortar slots --server ${server}` : `did you mean ${meant}?`;
      return { notFound: `${server} reports no declared disk for ${mountPoint}; ${hint}` };
    }
    const { disk } = slot;
    if (disk.state === 'mounted') {
      const what = `the disk of ${where} is formatted and mounted`;
      return answerWithoutPlan({ kind: 'nothing-to-do', what });
    }
    const step = preparable.includes(disk.state) ? formatStep(server, slot) : null;
    if (step === null) {
      const what = `the disk of ${where} is not formatted`;
      return answerWithoutPlan({ kind: 'blocked', what, reasons: [disk.sentence] });
    }
    const goal = { kind: 'prepare-disk', server, mountPoint } as const;
    const reasons = [`${where} is declared: ${disk.sentence}`];
    const plan = proposedBefore(state, writePlan(state, cluster, goal, [step], { reasons }));
    const may = `the disk of ${where} can be prepared`;
    const mustNot = `the disk of ${where} cannot be prepared now`;
    return answerWithPlan(
      plan,
      may,
      mustNot,
      [...gatesOfDisks(state, cluster), whyStepsAwaitUpgrade(cluster, plan.steps) ?? []].flat(),
      checkPreparation(plan, cluster),
    );
  },

  whyNotNow: (state, cluster) => gatesOfDisks(state, cluster)[0] ?? null,

  check: checkPreparation,

  whyObsolete(_, cluster, { goal }) {
    if (serverNamed(cluster, goal.server)?.isFresh !== true) return null;
    const disk = slotAt(cluster, goal.server, goal.mountPoint)?.slot.disk;
    return disk?.state === 'mounted' ? `its disk is mounted on ${goal.mountPoint}` : null;
  },
};

/** The only states in which a disk may be formatted or mounted: blank, or formatted by Mortar according to the UUID in its mount unit. */
const preparable: readonly DiskState[] = ['blank', 'begun', 'unmounted'];

/**
 * Every violation of a law by `plan`, which is law 4 without a growth: one step for the goal's own disk, which its server reports as blank and
 * unused, or as formatted by Mortar.
 */
function checkPreparation(plan: PlanFor<'prepare-disk'>, cluster: Cluster): Violation[] {
  const { server, mountPoint } = plan.goal;
  const violations = checkSteps(plan, cluster);
  const [step, ...others] = plan.steps;
  const isOwn =
    step?.kind === 'format-disk' &&
    step.server === server &&
    step.mountPoint === mountPoint &&
    others.length === 0;
  if (!isOwn) return [...violations, broken('form', `one step formats the disk of ${server}:${mountPoint}`)];
  return [...violations, ...checkDisk(step, cluster, preparable)];
}
