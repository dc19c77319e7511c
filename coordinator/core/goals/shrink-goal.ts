// Shrinks a volume by a whole subvolume. Its files move to the others, each of its bricks is checked for remaining files, and the removal is
// committed. Until then it can be stopped, and a crash loses nothing.
import { formatBytes } from '../../../shared/lib/bytes.ts';
import { counted } from '../../../shared/lib/counted.ts';
import type { BrickName } from '../../../shared/model/plan/brick-name.ts';
import type { GoalOf } from '../../../shared/model/plan/goal.ts';
import type { Space } from '../../../shared/model/plan/plan.ts';
import type { ClusterVolume, Subvolume } from '../cluster/cluster.ts';
import { closedShrinkGates } from '../gates/shrink-gates.ts';
import { coversShares, describePromised } from '../growth/promised-space.ts';
import { assess } from '../hazards/assess.ts';
import { answerWithoutPlan, answerWithPlan } from '../plans/answer-preview.ts';
import type { GoalRule, PlanFor } from '../plans/goal-rule.ts';
import { removalSteps } from '../plans/move-steps.ts';
import type { VolumeContext } from '../plans/policy-of.ts';
import { settingNotes } from '../plans/risks/step-hazards.ts';
import { sessionNote } from '../plans/session-steps.ts';
import { completeProposal } from '../plans/stored-plans.ts';
import { serverFor, writePlan } from '../plans/write-plan.ts';
import { checkShrink } from './check-shrink.ts';
import { checkOfVolume, gateInputOf, obstacleOfVolume, previewOfVolume } from './rule-parts.ts';

export const shrinkGoal: GoalRule<'shrink'> = {
  preview: previewOfVolume((context, { volume: name, subvolume, takesBusy }) => {
    const { state, volume } = context;
    const leaving = subvolume === null ? emptiest(volume) : volume.subvolumes[subvolume];
    if (leaving === undefined) {
      const all = counted(volume.subvolumes.length, 'subvolume');
      return { notFound: `${name} has no subvolume ${(subvolume ?? 0) + 1}, only ${all}` };
    }
    const goal = { ...goalOf(volume, leaving), ...(takesBusy && { takesBusy }) };
    const what = `subvolume ${leaving.index + 1} of ${name}`;
    const gates = gatesNow(context, goal.bricks);
    // No steps can empty the only subvolume.
    if (volume.subvolumes.length === 1) {
      const refused = { kind: 'blocked', what: `${what} cannot be removed` } as const;
      return answerWithoutPlan({ volume: name, ...refused, reasons: gates });
    }
    const plan =
      completeProposal(state, context.cluster, goal, (open) => checkShrink(open, context).length === 0) ??
      planShrink(context, goal, leaving);
    const may = `${what} can be removed`;
    return answerWithPlan(plan, may, `${what} cannot be removed now`, gates, checkShrink(plan, context));
  }),

  whyNotNow: obstacleOfVolume((context, { plan }) => gatesNow(context, plan.goal.bricks)[0]),

  check: checkOfVolume(checkShrink),
};

/** The plan that removes the subvolume `leaving` from the volume, dated `cluster.now`. */
function planShrink(context: VolumeContext, goal: GoalOf<'shrink'>, leaving: Subvolume): PlanFor<'shrink'> {
  const { volume, subvolumes } = context.volume;
  const rest = subvolumes.filter((subvolume) => subvolume !== leaving);
  const after = spaceOf(rest);
  const server = serverFor(context.volume);
  const steps = (server && removalSteps(leaving, context, volume.bricks.length, server, goal)) ?? [];
  return writePlan(context.state, context.cluster, goal, steps, {
    reasons: [
      `the files of subvolume ${leaving.index + 1} first move to ${counted(rest.length, 'other subvolume')}`,
      ...(goal.takesBusy ? [] : ['the plan waits for files that are being written, and names them']),
      'its bricks are removed only when no file is left on them; their disks are not wiped',
      ...settingNotes(steps, 'remove'),
      ...sessionNote(context.volume),
    ],
    before: spaceOf(subvolumes),
    after: { ...after, freeBytes: Math.max(0, after.freeBytes - Math.max(0, leaving.heldBytes ?? 0)) },
  });
}

/** Unknown sizes count as 0. */
function spaceOf(subvolumes: readonly Subvolume[]): Space {
  const sumOf = (of: (subvolume: Subvolume) => number | null): number =>
    subvolumes.reduce((sum, subvolume) => sum + (of(subvolume) ?? 0), 0);
  return {
    subvolumes: subvolumes.length,
    bricks: sumOf(({ bricks }) => bricks.length),
    sizeBytes: sumOf(({ sizeBytes }) => sizeBytes),
    freeBytes: sumOf(({ freeBytes }) => freeBytes),
  };
}

/** The subvolume with the least data to move. If several are equal, the last one, which was added last. */
function emptiest({ subvolumes }: ClusterVolume): Subvolume | undefined {
  const moving = ({ heldBytes }: Subvolume): number => heldBytes ?? Number.POSITIVE_INFINITY;
  return [...subvolumes].sort((a, b) => moving(a) - moving(b) || b.index - a.index)[0];
}

function goalOf({ volume }: ClusterVolume, { bricks }: Subvolume): GoalOf<'shrink'> {
  const names = bricks.map(({ brick: { host, path } }) => ({ host, path }));
  return { kind: 'shrink', volume: volume.name, volumeId: volume.id, bricks: names };
}

function gatesNow(context: VolumeContext, bricks: readonly BrickName[]): string[] {
  const gates = closedShrinkGates(gateInputOf(context), bricks, context.policy.level);
  const closed = assess({ ...context, leaving: bricks }).obstacles(['remove', 'commit'], gates);
  const promised = whyPromised(context, bricks);
  return promised === null ? closed : [promised, ...closed];
}

/** Why the shares need the space of the subvolume, in one sentence; null if they do not. Otherwise the volume would grow again at once. */
function whyPromised({ volume, policy }: VolumeContext, bricks: readonly BrickName[]): string | null {
  const { space, subvolumes, promised } = volume;
  const leaving = subvolumes.find((subvolume) =>
    subvolume.bricks.some(({ brick }) => brick.host === bricks[0]?.host && brick.path === bricks[0].path),
  );
  // Its files fill as much of the others as it frees.
  const freeBytes = Math.max(0, (space?.freeBytes ?? 0) - (leaving?.sizeBytes ?? 0));
  if (space === null || promised === undefined || coversShares(volume, { freeBytes }, policy)) return null;
  return `${describePromised(promised)}, but only ${formatBytes(freeBytes)} would be free`;
}
