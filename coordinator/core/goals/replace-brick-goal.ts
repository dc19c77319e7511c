// Replaces one brick. A proposal is kept while its place is usable, even if a new placement would prefer another one.
import { misspeltFor } from '../../../shared/lib/did-you-mean.ts';
import { slotPathOf } from '../../../shared/model/plan/brick-name.ts';
import type { Plan } from '../../../shared/model/plan/plan.ts';
import type { Target } from '../../../shared/model/plan/space-goals.ts';
import { brickSpec, bricksOf, volumeById } from '../cluster/cluster.ts';
import { noSuchServer } from '../cluster/unknown-names.ts';
import { closedReplacementGates } from '../gates/replacement-gates.ts';
import { assess } from '../hazards/assess.ts';
import { answerWithoutPlan, answerWithPlan } from '../plans/answer-preview.ts';
import type { GoalRule, PlanFor } from '../plans/goal-rule.ts';
import { contextOf, type VolumeContext } from '../plans/policy-of.ts';
import { completeProposal } from '../plans/stored-plans.ts';
import { writePlan } from '../plans/write-plan.ts';
import { type BrickInSet, findBrick } from '../redundancy/brick-in-set.ts';
import { checkReplacement } from './check-replace-step.ts';
import { planReplacement, type ReplacementInput } from './plan-replacement.ts';
import { checkOfVolume, gateInputOf, previewOfVolume } from './rule-parts.ts';
import { spaceWith } from './space-with.ts';

export const replaceBrickGoal: GoalRule<'replace-brick'> = {
  preview: previewOfVolume((context, request) => {
    const { state, cluster, volume } = context;
    const found = findBrick(volume, request.brick);
    const spec = brickSpec(request.brick);
    if (found === undefined) {
      const known = bricksOf(volume).map(({ brick }) => brickSpec(brick));
      const meant = misspeltFor(spec, known);
      const hint = meant === null ? 'mortar bricks lists them' : `did you mean ${meant}?`;
      return { notFound: `${request.volume} has no brick ${spec}; ${hint}` };
    }
    const { onto } = request;
    if (onto !== null && !cluster.servers.some((server) => server.name === onto.server))
      return { notFound: noSuchServer({ cluster, state }, onto.server) };
    const { name, id } = volume.volume;
    const { steps, missing, reasons, risks, placement } = planReplacement({ ...context, found, onto });
    const gates = gatesNow(context, found);
    if (steps === null) {
      const what = `${spec} cannot be replaced`;
      const why = [missing ?? 'no slot can take it', ...gates];
      const { candidates } = placement;
      return answerWithoutPlan({ volume: name, kind: 'no-room', what, reasons: why, candidates });
    }
    const { host, path } = found.member.brick;
    const goal = { kind: 'replace-brick', volume: name, volumeId: id, brick: { host, path } } as const;
    const holds = (open: PlanFor<'replace-brick'>): boolean =>
      checkReplacement(open, context).length === 0 &&
      isOnto(open, onto) &&
      whyPlaceLost(open, { ...context, found }) === null;
    const space = { before: spaceWith(cluster, [volume], []), after: spaceWith(cluster, [volume], steps) };
    const plan =
      completeProposal(state, cluster, goal, holds) ??
      writePlan(state, cluster, goal, steps, { ...space, reasons, risks, placement });
    const may = `${spec} can be replaced`;
    return answerWithPlan(
      plan,
      may,
      `${spec} cannot be replaced now`,
      gates,
      checkReplacement(plan, context),
    );
  }),

  whyNotNow(state, cluster, { plan }) {
    const volume = volumeById(cluster, plan.goal.volumeId);
    const found = volume && findBrick(volume, plan.goal.brick);
    if (volume === undefined || found === undefined) {
      return `${brickSpec(plan.goal.brick)} is no longer a brick of ${plan.goal.volume}`;
    }
    const context = contextOf(state, cluster, volume);
    const [gate] = gatesNow(context, found);
    return gate ?? whyPlaceLost(plan, { ...context, found });
  },

  check: checkOfVolume(checkReplacement),
};

function gatesNow(context: VolumeContext, found: BrickInSet): string[] {
  return assess(context).obstacles(['replace'], closedReplacementGates(gateInputOf(context), found));
}

/** Whether the plan puts the new brick where the operator has asked for, if anywhere. */
function isOnto({ steps }: Plan, onto: Target | null): boolean {
  if (onto === null) return true;
  const step = steps.find((each) => each.kind === 'replace-brick');
  return step?.server === onto.server && (onto.slot === null || slotPathOf(step.new.path) === onto.slot);
}

function whyPlaceLost({ steps }: Plan, input: ReplacementInput): string | null {
  const step = steps.find((each) => each.kind === 'replace-brick');
  if (step === undefined) return 'the plan replaces nothing';
  const { candidates } = planReplacement(input).placement;
  const directory = slotPathOf(step.new.path);
  const seen = candidates.find(({ server, slot }) => server === step.server && slot === directory);
  if (seen === undefined) return `the slot ${step.server}:${directory} is no longer offered`;
  return seen.verdict === 'refused'
    ? `the slot ${step.server}:${directory} can no longer be used: ${seen.reason}`
    : null;
}
