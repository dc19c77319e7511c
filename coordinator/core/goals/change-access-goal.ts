// Adds, removes or replaces the clients of a whole volume at an operator's request. From then on, Mortar keeps its list current.

import { isSameJson } from '../../../shared/lib/same-json.ts';
import { describeGoal, type PlanRequestOf } from '../../../shared/model/plan/goal.ts';
import type { Step } from '../../../shared/model/plan/step.ts';
import { allowOption } from '../clients/allow-list.ts';
import { describeHosts, otherHostsOf, whyNoClients } from '../clients/describe-access.ts';
import {
  declaredIn,
  namedIn,
  optionsForClients,
  optionsSetBy,
  rootOf,
  withOptions,
} from '../clients/kept-access.ts';
import { accessOf, admitsAll, knownNames, mayMount } from '../clients/volume-access.ts';
import { entriesOfClients } from '../cluster/declared-access.ts';
import { declaredVolume } from '../cluster/declared-options.ts';
import { sharesIn } from '../cluster/space/share-use.ts';
import { listNames } from '../cluster/wording.ts';
import { closedAccessGates } from '../gates/volume-gates.ts';
import { answerWithoutPlan, answerWithPlan } from '../plans/answer-preview.ts';
import type { GoalRule, Preview } from '../plans/goal-rule.ts';
import type { VolumeContext } from '../plans/policy-of.ts';
import { cutOffBy, whyNotConsented } from '../plans/risks/access-risks.ts';
import { optionStep } from '../plans/risks/step-hazards.ts';
import { proposedBefore } from '../plans/stored-plans.ts';
import { serverFor, spaceNow, writePlan } from '../plans/write-plan.ts';
import { gateInputOf, obstacleOfVolume, previewOfVolume, whyAmbiguous } from './rule-parts.ts';
import { checkOptions } from './set-options-goal.ts';

type Change = Pick<PlanRequestOf<'change-access'>, 'change' | 'clients'>;

export const changeAccessGoal: GoalRule<'change-access'> = {
  preview: previewOfVolume((context, request) => whyAmbiguous(context) ?? previewAccess(context, request)),
  whyNotNow: obstacleOfVolume((context, { plan: { goal, steps } }) => {
    const isCurrent = isSameJson(optionsSetBy(steps), optionsSetBy(stepsFor(context, goal)));
    if (!isCurrent) return `the clients of ${goal.volume} were changed meanwhile`;
    return (
      closedAccessGates(gateInputOf(context))[0] ??
      whyNotConsented(steps, context.cluster, context.state, goal)
    );
  }),
  check: checkOptions,
};

function previewAccess(context: VolumeContext, request: PlanRequestOf<'change-access'>): Preview {
  const { state, cluster, volume } = context;
  const { name, id } = volume.volume;
  const mustNot = `cannot change the clients of ${name}`;
  const steps = stepsFor(context, request);
  const after = withOptions(context, optionsSetBy(steps));
  const refusal =
    (request.change === 'remove' ? null : whyNoClients(state, request.clients)) ??
    whyInVain(context, after, request);
  if (refusal !== null)
    return answerWithoutPlan({ volume: name, kind: 'blocked', what: mustNot, reasons: [refusal] });
  const goal = { ...request, volumeId: id, cutOff: cutOffBy(steps, cluster, state) };
  const others = otherHostsOf(after, request.clients);
  const shares = sharesIn(state.shares, name);
  const ofShares = shares.length === 0 ? '' : `, and so reach the files of ${listNames(shares)}`;
  const reasons = [`afterwards, ${describeHosts(others)} may mount ${name}${ofShares}`];
  const plan = proposedBefore(
    state,
    writePlan(state, cluster, goal, steps, { reasons, before: spaceNow(volume) }),
  );
  const withObjects = others.length === 0 ? [] : shares.filter(({ keys }) => keys !== undefined);
  const obstacles = [
    ...withObjects.map(
      (share) =>
        `the share ${share.name} has objects, which are safe only while the servers alone may mount ${name}`,
    ),
    ...closedAccessGates(gateInputOf(context)),
  ];
  return answerWithPlan(
    plan,
    `Mortar can ${describeGoal(goal)}: ${reasons[0]}`,
    mustNot,
    obstacles,
    checkOptions(plan, cluster),
  );
}

function stepsFor(context: VolumeContext, { change, clients }: Change): Step[] {
  const { state, volume } = context;
  const named = rootOf(namedIn(context));
  const typed = new Set(entriesOfClients(declaredIn(state), clients));
  const entries = { add: named.union(typed), remove: named.difference(typed), only: typed }[change];
  const server = serverFor(volume);
  return optionsForClients(context, entries).flatMap(({ option, value }) =>
    server === undefined ? [] : optionStep(volume.volume, server, option, value),
  );
}

/** Why the change would not do what its words say. A misspelt address must not pass for a removal. */
function whyInVain(before: VolumeContext, after: VolumeContext, { change, clients }: Change): string | null {
  const { state, cluster, volume } = before;
  const { name, options } = volume.volume;
  if (change === 'only') return null;
  if (admitsAll(namedIn(before)) && !(change === 'add' && clients.includes('*')))
    return `all hosts may mount ${name}; to admit only some: mortar volume allow ${name} --only CLIENT…`;
  if (change === 'add') return null;
  const known = knownNames(state.declaration?.cluster, cluster);
  const admits = (given: typeof options, client: string): boolean =>
    entriesOfClients(declaredIn(state), [client]).some(
      (entry) => rootOf(given[allowOption]).has(entry) || mayMount(accessOf(given), '/', entry, known),
    );
  const remaining = clients.find((client) => admits(after.volume.volume.options, client));
  if (remaining !== undefined)
    return `${remaining} would still be admitted: it is a server, has a declared mount, or matches another client of ${name}`;
  const unknown = clients.find((client) => !admits(options, client));
  if (unknown === undefined) return null;
  return declaredVolume(state, name)?.allow?.includes(unknown)
    ? `only the declaration admits ${unknown} to ${name}: apply a cluster.toml without it`
    : `${unknown} is not a client of ${name}`;
}
