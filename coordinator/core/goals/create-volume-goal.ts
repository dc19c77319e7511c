// Creates a volume that is declared but does not exist yet. Before the servers form a pool, it is placed as if they did, so the result of a
// declaration can be previewed as a whole.
import type { DeclaredVolume } from '../../../shared/model/declared-volumes.ts';
import type { ServerName, VolumeName } from '../../../shared/model/names.ts';
import { whyNotWithoutQuota } from '../../../shared/model/unsettable-options.ts';
import type { Cluster, ClusterVolume } from '../cluster/cluster.ts';
import { declaredOptions } from '../cluster/declared-options.ts';
import type { State } from '../cluster/state.ts';
import { unreadOn } from '../cluster/unread.ts';
import { ongoing } from '../execution/concurrent-plans.ts';
import { closedGatesOfPoolItself } from '../gates/pool-gates.ts';
import { allowOption, joinAllowLists } from '../membership/allow-list.ts';
import { poolOf } from '../membership/pool.ts';
import { pooled } from '../membership/pooled.ts';
import { answerWithoutPlan, answerWithPlan } from '../plans/answer-preview.ts';
import { checkAllowed } from '../plans/check-allowed.ts';
import type { GoalRule, PlanFor } from '../plans/goal-rule.ts';
import { policyOf } from '../plans/policy-of.ts';
import { newestProposal } from '../plans/stored-plans.ts';
import { checkCreation } from './check-creation.ts';
import { unsettledSlots } from './disks-to-prepare.ts';
import {
  creationOf,
  describeDeclared,
  placeCreation,
  planCreation,
  stepsAfterCreation,
} from './plan-creation.ts';
import { poolToForm } from './plan-pool.ts';
import { volumeToBe } from './volume-to-be.ts';

export const createVolumeGoal: GoalRule<'create-volume'> = {
  preview(state, cluster, { volume: name }) {
    const declared = declaredVolume(state, name);
    if (declared === undefined) return { notFound: `no volume ${name} is declared` };
    if (exists(cluster, name)) {
      return answerWithoutPlan({ volume: name, kind: 'nothing-to-do', what: `there is a volume ${name}` });
    }
    const pool = poolToForm(state, cluster);
    const names = pool.servers.map((server) => server.name);
    const [server] = names;
    if (server === undefined) {
      const reasons = ['no declared server is online'];
      return answerWithoutPlan({ volume: name, kind: 'blocked', what: `${name} cannot be created`, reasons });
    }
    const isWhole = pool.steps.length === 0 && pool.obstacles.length === 0;
    const whole = isWhole ? cluster : pooled(cluster, names);
    const volume = volumeToBe(name, creationOf(declared), server, optionsOf(state, declared));
    const found = keptPlan(state, whole, declared) ?? newCreation(state, whole, server, declared);
    const unsettled = unsettledSlots(state, cluster);
    const isToCome = unsettled.sentences.length > 0 && !('missing' in found && unsettled.areSeen);
    if (isToCome) {
      const what = `the slots of ${name} are chosen later`;
      return answerWithoutPlan({ volume: name, kind: 'blocked', what, reasons: unsettled.sentences });
    }
    if ('missing' in found) {
      const what = `there is no room for ${name}, which is declared as ${describeDeclared(creationOf(declared))}`;
      const { missing, candidates } = found;
      return answerWithoutPlan({ volume: name, kind: 'no-room', what, reasons: [missing], candidates });
    }
    const first = isWhole
      ? []
      : [`the pool comes first: ${pool.differences[0] ?? pool.obstacles[0]?.sentence}`];
    const gates = [...first, ...gatesNow(state, whole, volume)];
    const violations = checkCreation(found, whole, policyOf(state, name));
    const may = `${name} can be created`;
    return answerWithPlan(found, may, `${name} cannot be created now`, gates, violations);
  },

  whyNotNow(state, cluster, { plan }) {
    const { volume: name } = plan.goal;
    const declared = declaredVolume(state, name);
    if (declared === undefined || !isAsDeclared(state, cluster, plan, declared)) {
      return `${name} is no longer declared like this`;
    }
    const pool = poolToForm(state, cluster);
    const [server] = pool.servers;
    if (server === undefined || pool.steps.length > 0) return 'the servers are not one pool yet';
    return gatesNow(state, cluster, volumeToBe(name, plan.goal, server.name))[0] ?? null;
  },

  check: (plan, cluster, policyOf) => checkCreation(plan, cluster, policyOf(plan.goal.volume)),

  whyObsolete(state, cluster, plan) {
    const { goal } = plan;
    if (exists(cluster, goal.volume)) return `there is a volume ${goal.volume} by now`;
    const declared = declaredVolume(state, goal.volume);
    return declared === undefined || !isAsDeclared(state, cluster, plan, declared)
      ? `${goal.volume} is no longer declared like this`
      : null;
  },
};

/** The declared volume of that name. */
export function declaredVolume({ declaration }: State, name: VolumeName): DeclaredVolume | undefined {
  return declaration?.cluster.volumes.find((volume) => volume.name === name);
}

function exists(cluster: Cluster, name: VolumeName): boolean {
  return (
    cluster.volumes.some(({ volume }) => volume.name === name) ||
    unreadOn(cluster.servers, 'volume').some(({ entry }) => entry.name === name)
  );
}

/** The open proposal, if it matches the declaration and keeps the laws. */
function keptPlan(
  state: State,
  cluster: Cluster,
  declared: DeclaredVolume,
): PlanFor<'create-volume'> | undefined {
  const kept = newestProposal(state, creationOf(declared))?.plan;
  if (kept === undefined || !isAsDeclared(state, cluster, kept, declared)) return undefined;
  return checkCreation(kept, cluster, policyOf(state, declared.name)).length === 0 ? kept : undefined;
}

/** A new plan that creates `declared` in the pool of `server`, or why it does not fit. */
export function newCreation(
  state: State,
  cluster: Cluster,
  server: ServerName,
  declared: DeclaredVolume,
): PlanFor<'create-volume'> | { missing: string; candidates: PlanFor<'create-volume'>['candidates'] } {
  const goal = creationOf(declared);
  const volume = volumeToBe(declared.name, goal, server, optionsOf(state, declared));
  const policy = policyOf(state, declared.name);
  const sized = placeCreation(state, cluster, volume, goal, policy, declared.tags);
  const { missing, candidates } = sized.placement;
  if (missing !== null) return { missing, candidates };
  return planCreation(state, cluster, volume, goal, sized, optionsOf(state, declared));
}

/** Whether the plan gives the volume the declared shape, size and options, on slots with the declared tags. */
function isAsDeclared(
  state: State,
  cluster: Cluster,
  plan: PlanFor<'create-volume'>,
  declared: DeclaredVolume,
): boolean {
  const at = plan.steps.findIndex(({ kind }) => kind === 'create-volume');
  const [step, ...rest] = plan.steps.slice(at);
  if (step === undefined) return false;
  const wanted = stepsAfterCreation(step.server, declared.name, optionsOf(state, declared));
  const policy = policyOf(state, declared.name);
  const placement = { ...policy.placement, allowTags: declared.tags };
  const bricks = step.kind === 'create-volume' && declared.tags.length > 0 ? step.bricks : [];
  return (
    checkAllowed(bricks, cluster, { ...policy, placement }).length === 0 &&
    JSON.stringify(plan.goal) === JSON.stringify(creationOf(declared)) &&
    JSON.stringify(rest) === JSON.stringify(wanted)
  );
}

/** The declared options that a new volume accepts. */
function optionsOf({ declaration }: State, declared: DeclaredVolume) {
  if (declaration === null) return [];
  const servers = declaration.cluster.servers.map(({ name }) => name);
  return declaredOptions(declaration.cluster, declared)
    .filter(({ option }) => whyNotWithoutQuota(declared.name, option) === null)
    .map(({ option, value }) => ({
      option,
      // Otherwise no brick could be replaced.
      value: option === allowOption ? joinAllowLists([value, ...servers]) : value,
    }));
}

function gatesNow(state: State, cluster: Cluster, volume: ClusterVolume): string[] {
  const members = poolOf(cluster, volume);
  const names = members.map(({ name }) => name);
  return closedGatesOfPoolItself({ cluster, members, names, ...ongoing(state, cluster, null) });
}
