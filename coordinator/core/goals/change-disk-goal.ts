// Enlarges or removes a disk that Mortar has created. Only operators request this. A disk is removed only if nothing is mounted from it and
// no brick belongs on it.
import { formatBytes } from '../../../shared/lib/bytes.ts';
import type { GoalOf } from '../../../shared/model/plan/goal.ts';
import type { ProvidedDisk } from '../../../shared/model/plan/provided-disk.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { existingDisks } from '../cluster/disks/disk-supply.ts';
import type { State } from '../cluster/state.ts';
import { whyDiskNeeded } from '../gates/unused-disk.ts';
import { type Cost, costOf } from '../growth/disk-cost.ts';
import { answerWithoutPlan, answerWithPlan } from '../plans/answer-preview.ts';
import { checkSteps } from '../plans/checks/check-steps.ts';
import { broken, type Violation } from '../plans/checks/violation.ts';
import type { GoalRule, PlanFor } from '../plans/goal-rule.ts';
import { proposedBefore } from '../plans/stored-plans.ts';
import { writePlan } from '../plans/write-plan.ts';
import { gatesOfDisks } from './rule-parts.ts';

type ChangeDisk = GoalOf<'change-disk'>;

export const changeDiskGoal: GoalRule<'change-disk'> = {
  preview(state, cluster, request) {
    const { server, mountPoint, sizeBytes } = request;
    const where = `${server}:${mountPoint}`;
    const disk = diskOf(state, request);
    if (disk === undefined) return { notFound: `Mortar has not created a disk for ${where}` };
    if (sizeBytes !== null && disk.state === 'requested') {
      const what = `the disk of ${where} was requested, but its creation has not finished; to see why: mortar plans`;
      return answerWithoutPlan({ kind: 'blocked', what });
    }
    if (sizeBytes === disk.sizeBytes) {
      const what = `the disk of ${where} already has ${formatBytes(disk.sizeBytes)}`;
      return answerWithoutPlan({ kind: 'nothing-to-do', what });
    }
    if (sizeBytes !== null && sizeBytes < disk.sizeBytes) {
      const what = `the disk of ${where} has ${formatBytes(disk.sizeBytes)}, and disks cannot shrink`;
      return answerWithoutPlan({ kind: 'blocked', what });
    }
    const goal = { kind: 'change-disk', server, mountPoint, sizeBytes } as const;
    const plan = proposedBefore(state, planChange(state, cluster, goal, disk));
    const deed = sizeBytes === null ? 'remove' : 'enlarge';
    const may = `the disk of ${where} can be ${deed}d`;
    const mustNot = `the disk of ${where} cannot be ${deed}d now`;
    return answerWithPlan(plan, may, mustNot, obstacles(state, cluster, goal), checkChange(plan, cluster));
  },

  whyNotNow: (state, cluster, { plan }) => obstacles(state, cluster, plan.goal)[0] ?? null,

  check: checkChange,

  whyObsolete: (state, _, { goal }) =>
    diskOf(state, goal) === undefined ? 'the disk no longer exists' : null,
};

function diskOf(state: State, place: Pick<ChangeDisk, 'server' | 'mountPoint'>): ProvidedDisk | undefined {
  return existingDisks(state).find(
    ({ server, mountPoint }) => server === place.server && mountPoint === place.mountPoint,
  );
}

/** The cost with the enlarged disk; null for a removal, and without a provider. */
function costAfter(state: State, { sizeBytes }: ChangeDisk, { name }: ProvidedDisk): Cost | null {
  const { diskSupply } = state;
  return diskSupply === undefined || sizeBytes === null
    ? null
    : costOf(state, diskSupply, [{ name, sizeBytes }]);
}

function planChange(
  state: State,
  cluster: Cluster,
  goal: ChangeDisk,
  disk: ProvidedDisk,
): PlanFor<'change-disk'> {
  const { server, mountPoint } = goal;
  const { name, volumeGroup, sizeBytes } = disk;
  const costs = costAfter(state, goal, disk)?.notes ?? [];
  const reasons = [`Mortar has created the disk ${name} of ${formatBytes(sizeBytes)}`, ...costs];
  const step = { kind: 'provide-disk', server, name, mountPoint, volumeGroup } as const;
  const change = goal.sizeBytes === null ? {} : ({ mustExist: true } as const);
  return writePlan(state, cluster, goal, [{ ...step, sizeBytes: goal.sizeBytes, ...change }], { reasons });
}

function obstacles(state: State, cluster: Cluster, goal: ChangeDisk): string[] {
  const gates = gatesOfDisks(state, cluster);
  const { diskSupply: supply } = state;
  const disk = diskOf(state, goal);
  if (supply === undefined) return [...gates, 'no disk provider is configured'];
  if (disk === undefined) return [...gates, 'the disk no longer exists'];
  const excess = costAfter(state, goal, disk)?.excess ?? null;
  return [
    ...gates,
    ...(supply.problem === null ? [] : [`the disk provider failed: ${supply.problem}`]),
    ...(excess === null ? [] : [excess]),
  ];
}

/** Law 10: no data is removed. */
function checkChange(plan: PlanFor<'change-disk'>, cluster: Cluster): Violation[] {
  const { server, mountPoint, sizeBytes } = plan.goal;
  const violations = checkSteps(plan, cluster);
  const [step, ...others] = plan.steps;
  const isOwn =
    step?.kind === 'provide-disk' &&
    step.server === server &&
    step.mountPoint === mountPoint &&
    step.sizeBytes === sizeBytes &&
    others.length === 0;
  if (!isOwn) return [...violations, broken('form', `one step changes the disk of ${server}:${mountPoint}`)];
  const why = sizeBytes === null ? whyDiskNeeded(cluster, plan.goal) : null;
  return why === null ? violations : [...violations, broken(10, why)];
}
