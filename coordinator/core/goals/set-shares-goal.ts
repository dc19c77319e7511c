// Gives the shares of a volume their directories, limits and clients, as operators requested them. Clients are admitted after their share has
// its limit, and refused before the limit of a deleted share is removed.

import type { Step } from '../../../shared/model/plan/step.ts';
import type { Share } from '../../../shared/model/share/share.ts';
import { lookupOption } from '../../../shared/model/volume/volume.ts';
import { allowOption } from '../clients/allow-list.ts';
import { type AccessSituation, optionsForClients, setsAccess } from '../clients/kept-access.ts';
import { accessToSet } from '../clients/share-access.ts';
import type { Cluster, ClusterVolume } from '../cluster/cluster.ts';
import type { WantedOption } from '../cluster/declared-options.ts';
import { sharesIn, shareUseOf } from '../cluster/space/share-use.ts';
import type { State } from '../cluster/state.ts';
import { gatesWithoutShares } from '../execution/rules/set-share-rule.ts';
import { closedGates } from '../gates/volume-gates.ts';
import { answerWithoutPlan, answerWithPlan } from '../plans/answer-preview.ts';
import { turnsLookupOptimizeOff } from '../plans/checks/check-move.ts';
import { checkSteps } from '../plans/checks/check-steps.ts';
import { brokenIf, type Violation } from '../plans/checks/violation.ts';
import type { GoalRule, PlanFor, Preview } from '../plans/goal-rule.ts';
import type { VolumeContext } from '../plans/policy-of.ts';
import { proposedBefore } from '../plans/stored-plans.ts';
import { serverFor, spaceNow, writePlan } from '../plans/write-plan.ts';
import { gateInputOf, obstacleOfVolume, previewOfVolume, whyAmbiguous } from './rule-parts.ts';
import { shareAttempts } from './share-attempts.ts';
import { lookupSteps, stepsToStopMerging } from './share-options.ts';

export const setSharesGoal: GoalRule<'set-shares'> = {
  preview: previewOfVolume((context) => whyAmbiguous(context) ?? preview(context)),
  whyNotNow: obstacleOfVolume((context) => gatesNow(context)[0]),
  check: checkShares,
};

function preview(context: VolumeContext): Preview {
  const { state, cluster, volume } = context;
  const { name, id } = volume.volume;
  const steps = dueShareSteps(state, cluster, volume);
  if (steps.length === 0) {
    const what = `the shares of ${name} are up to date`;
    return answerWithoutPlan({ volume: name, kind: 'nothing-to-do', what });
  }
  const goal = { kind: 'set-shares', volume: name, volumeId: id } as const;
  const reasons = [`changes to the shares of ${name} are not applied yet`];
  const plan = proposedBefore(
    state,
    writePlan(state, cluster, goal, steps, { reasons, before: spaceNow(volume) }),
  );
  const may = `the shares of ${name} can be updated`;
  const mustNot = `the shares of ${name} cannot be updated now`;
  return answerWithPlan(plan, may, mustNot, gatesNow(context), checkShares(plan, cluster));
}

/** The steps that the shares of the volume need; empty if all is as requested. */
export function shareSteps(state: State, cluster: Cluster, volume: ClusterVolume): Step[] {
  return stepsFor(state, cluster, volume, () => true);
}

/** The steps that may be tried now. What failed before comes last, because it could prevent the others again. */
export function dueShareSteps(state: State, cluster: Cluster, volume: ClusterVolume): Step[] {
  const attemptsAt = shareAttempts(state, volume.volume.name, cluster.now);
  const untried = stepsFor(state, cluster, volume, (step) => attemptsAt(step) === undefined);
  if (untried.length > 0) return untried;
  return stepsFor(state, cluster, volume, (step) => {
    const { nextAt } = attemptsAt(step) ?? { nextAt: 0 };
    return nextAt !== null && nextAt <= cluster.now;
  });
}

/** The steps that the shares of the volume need, without those that are not `possible` and what depends on them. */
function stepsFor(
  state: State,
  cluster: Cluster,
  volume: ClusterVolume,
  isPossible: (step: Step) => boolean,
): Step[] {
  const { name, id } = volume.volume;
  const shares = sharesIn(state.shares, name);
  const deleted = (state.shareChanges?.deleted ?? []).filter(
    (share) => share.volume === name && (share.volumeId ?? id) === id,
  );
  const server = serverFor(volume);
  if (shares.length + deleted.length === 0 || server === undefined) return [];
  const of = { server, volume: name, volumeId: id };
  const mayHaveFiles = new Set(state.shareChanges?.adopted);
  const limitOf = (share: Share) => shareUseOf(volume, share.name)?.limitBytes ?? null;
  const sizeStep = (share: Share): Step => {
    // A new share has no limit.
    const files = mayHaveFiles.has(share.name) || limitOf(share) !== null ? 'keep' : 'none';
    const objects = share.keys === undefined ? {} : { s3: true as const };
    const owner = files === 'none' && share.owner !== undefined ? { owner: share.owner } : {};
    return {
      kind: 'set-share',
      ...of,
      share: share.name,
      sizeBytes: share.size,
      files,
      ...objects,
      ...owner,
    };
  };
  const unlimited = shares.filter((share) => limitOf(share) !== share.size);
  const unmerging = stepsToStopMerging(state, volume.volume, server);
  // A new share must not be mounted while clients would merge writes.
  const isHeldBack = (share: Share) => limitOf(share) === null && !unmerging.every(isPossible);
  const sized = unlimited.filter((share) => isPossible(sizeStep(share)) && !isHeldBack(share));
  const limited = shares.filter((share) => limitOf(share) !== null || sized.includes(share));
  const access = accessOfShares({ state, cluster, volume }, limited, deleted).map(
    (option): Step => ({ kind: 'set-option', ...of, ...option }),
  );
  const limits = [...(limited.length > 0 ? unmerging.filter(isPossible) : []), ...sized.map(sizeStep)];
  if (!access.every(isPossible)) return limits;
  const ends = deleted.map((share): Step => {
    const files = share.deletesFiles ? 'delete' : 'keep';
    return { kind: 'set-share', ...of, share: share.name, sizeBytes: null, files };
  });
  const lookups = limited.length > 0 ? lookupSteps(state, volume.volume, server) : [];
  return [...limits, ...access, ...[...ends, ...lookups].filter(isPossible)];
}

/** An open volume is closed by the same value that admits the clients of its new share. */
function accessOfShares(
  situation: AccessSituation & { readonly state: State },
  shares: readonly Share[],
  deleted: readonly Pick<Share, 'name'>[],
): WantedOption[] {
  const { state, cluster, volume } = situation;
  const closing = state.shareChanges?.closing?.find((each) => each.volume === volume.volume.name);
  const isDue = closing !== undefined && shares.some(({ allow }) => allow.length > 0);
  const options = isDue ? optionsForClients(situation, closing.clients) : [];
  const base = options.find(({ option }) => option === allowOption)?.value;
  const value = accessToSet(cluster, volume, shares, deleted, base);
  const record = options.filter(({ option }) => option !== allowOption);
  return [...record, ...(value === null ? [] : [{ option: allowOption, value }])];
}

/** Clients are admitted once, and only to shares. */
function checkShares(plan: PlanFor<'set-shares'>, cluster: Cluster): Violation[] {
  const options = plan.steps.flatMap((step) =>
    step.kind === 'set-option' && !turnsLookupOptimizeOff(step) && !stopsMerging(step) ? [step.option] : [],
  );
  const isOther =
    options.length > plan.steps.filter(setsAccess).length || new Set(options).size < options.length;
  const sentence = `shares only set ${allowOption} once, turn ${lookupOption} off, and stop the merging of writes`;
  return [...checkSteps(plan, cluster), ...brokenIf(isOther, 'form', sentence)];
}

function stopsMerging(step: Step): boolean {
  return step.kind === 'set-option' && step.option === 'performance.aggregate-size' && step.value === '0';
}

function gatesNow(context: VolumeContext): string[] {
  return closedGates(gateInputOf(context), gatesWithoutShares);
}
