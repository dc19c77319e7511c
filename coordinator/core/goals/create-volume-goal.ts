// Creates a volume that is declared or requested, but does not exist yet. Before the servers form a pool, it is placed as if they did, so the result of a
// declaration can be previewed as a whole.

import { formatBytes } from '../../../shared/lib/bytes.ts';
import { mostVolumes } from '../../../shared/model/declared/declared-volumes.ts';
import type { ServerName, VolumeName } from '../../../shared/model/names.ts';
import { placeOf } from '../../../shared/model/plan/brick-name.ts';
import type { GoalOf } from '../../../shared/model/plan/goal.ts';
import { whyNoClients } from '../clients/describe-access.ts';
import { type Cluster, serverNamed } from '../cluster/cluster.ts';
import { declaredVolume } from '../cluster/declared-options.ts';
import { reserveOption } from '../cluster/space/root-reserve.ts';
import type { State } from '../cluster/state.ts';
import { unreadOn } from '../cluster/unread.ts';
import { ongoing } from '../execution/concurrent-plans.ts';
import { closedCreationGates } from '../gates/pool-gates.ts';
import { isSlotAwaited } from '../placement/awaited-servers.ts';
import { answerWithoutPlan, answerWithPlan } from '../plans/answer-preview.ts';
import { checkAllowed } from '../plans/checks/check-allowed.ts';
import type { GoalRule, PlanFor } from '../plans/goal-rule.ts';
import { policyOf } from '../plans/policy-of.ts';
import { validProposal } from '../plans/stored-plans.ts';
import { needsHostName } from '../pool/ipv6.ts';
import { poolOf } from '../pool/pool.ts';
import { pooled } from '../pool/pooled.ts';
import { checkCreation } from './check-creation.ts';
import { unsettledSlots } from './disks-to-prepare.ts';
import {
  creationOf,
  describeDeclared,
  largestSizeOf,
  optionsOf,
  planCreation,
  requestedBy,
  stepsAfterCreation,
  whyNotWithOptions,
  withStorageHost,
} from './plan-creation.ts';
import { type PoolToForm, poolToForm } from './plan-pool.ts';
import { volumeToBe } from './volume-to-be.ts';

export const createVolumeGoal: GoalRule<'create-volume'> = {
  preview(state, cluster, { volume: name, requested }) {
    const declared = requested ?? declaredVolume(state, name);
    if (declared === undefined) return { notFound: `no volume ${name} is declared` };
    if (exists(cluster, name)) {
      const kind = requested ? 'blocked' : 'nothing-to-do';
      return answerWithoutPlan({ volume: name, kind, what: `there is a volume ${name} already` });
    }
    const refusal =
      (requested && (whyNotRequestable(state, name) ?? whyNoClients(state, requested.allow))) ??
      whyNotWithOptions(state, cluster, declared);
    if (refusal) return answerWithoutPlan({ volume: name, kind: 'blocked', what: refusal });
    const pool = poolFor(state, cluster);
    const names = pool.servers.map((server) => server.name);
    const [server] = names;
    if (server === undefined) {
      const reasons = [`no ${state.declaration === null ? 'glusterd' : 'declared server'} is online`];
      return answerWithoutPlan({ volume: name, kind: 'blocked', what: `${name} cannot be created`, reasons });
    }
    const isWhole = pool.steps.length === 0 && pool.obstacles.length === 0;
    const whole = isWhole ? cluster : pooled(cluster, names);
    const goal = creationOf(declared, requested !== undefined);
    const check = (plan: PlanFor<'create-volume'>) => checkCreation(plan, whole, policyOf(state, name));
    const holds = (open: PlanFor<'create-volume'>) =>
      whyOutdated(state, whole, open) === null && check(open).length === 0;
    const found = validProposal(state, goal, holds) ?? planCreation(state, whole, server, declared, goal);
    const unsettled = unsettledSlots(state, cluster, name);
    const isToCome = unsettled.sentences.length > 0 && !('missing' in found && unsettled.areSeen);
    if (isToCome) {
      const what = `the slots of ${name} are chosen later`;
      return answerWithoutPlan({ volume: name, kind: 'blocked', what, reasons: unsettled.sentences });
    }
    if ('missing' in found) {
      const what = `there is no room for ${name}, which is ${requested ? 'requested' : 'declared'} as ${describeDeclared(goal)}`;
      const { candidates } = found;
      // It takes several searches, so a declared volume, which is tried all the time, does without.
      const most = requested && goal.sizeBytes ? largestSizeOf(state, whole, server, declared) : 0;
      const missing =
        most === 0 ? found.missing : `the usable slots have room for about ${formatBytes(most)}`;
      return answerWithoutPlan({ volume: name, kind: 'no-room', what, reasons: [missing], candidates });
    }
    const first = isWhole
      ? []
      : [`the pool comes first: ${pool.differences[0] ?? pool.obstacles[0]?.sentence}`];
    const gates = [...whyNameless(cluster, found), ...first, ...gatesNow(state, whole, goal, server)];
    const may = `${name} can be created`;
    return answerWithPlan(found, may, `${name} cannot be created now`, gates, check(found));
  },

  whyNotNow(state, cluster, { plan }) {
    const outdated = whyOutdated(state, cluster, plan);
    if (outdated !== null) return outdated;
    const pool = poolFor(state, cluster);
    const [server] = pool.servers;
    if (server === undefined || pool.steps.length > 0) return 'the servers are not one pool yet';
    return whyNameless(cluster, plan)[0] ?? gatesNow(state, cluster, plan.goal, server.name)[0] ?? null;
  },

  check: (plan, cluster, policyOf) => checkCreation(plan, cluster, policyOf(plan.goal.volume)),

  whyObsolete(state, cluster, plan) {
    const { volume } = plan.goal;
    return exists(cluster, volume) ? `there is a volume ${volume} by now` : whyOutdated(state, cluster, plan);
  },
};

/** A requested volume is added to the declaration afterwards. */
function whyNotRequestable(state: State, name: VolumeName): string | null {
  if (declaredVolume(state, name) !== undefined)
    return `${name} is declared already: to create it, apply the declaration again`;
  const isFull = (state.declaration?.cluster.volumes.length ?? 0) >= mostVolumes;
  return isFull ? `${mostVolumes} volumes are declared, which is the maximum` : null;
}

/** Without declared servers, the largest pool takes the volume. */
function poolFor(state: State, cluster: Cluster): PoolToForm {
  const pool = poolToForm(state, cluster);
  if (state.declaration?.cluster.servers.length) return pool;
  const servers = cluster.servers
    .filter(({ isFresh, gluster, role }) => isFresh && gluster !== null && role === 'server')
    .sort((a, b) => (b.gluster?.peers.length ?? 0) - (a.gluster?.peers.length ?? 0));
  return { ...pool, servers };
}

function exists(cluster: Cluster, name: VolumeName): boolean {
  return (
    cluster.volumes.some(({ volume }) => volume.name === name) ||
    unreadOn(cluster.servers, 'volume').some(({ entry }) => entry.name === name)
  );
}

/** Why the plan is outdated; null if it gives the volume the declared shape, size and options, on slots with the declared tags. */
function whyOutdated(state: State, cluster: Cluster, plan: PlanFor<'create-volume'>): string | null {
  const sentence = `${plan.goal.volume} is no longer declared like this`;
  const requested = requestedBy(plan.goal);
  const refusal = requested && whyNotRequestable(state, requested.name);
  if (refusal) return refusal;
  const declared = requested ?? declaredVolume(state, plan.goal.volume);
  const at = plan.steps.findIndex(({ kind }) => kind === 'create-volume');
  const [step, ...rest] = plan.steps.slice(at);
  if (declared === undefined || step === undefined) return sentence;
  const wanted = stepsAfterCreation(
    step.server,
    declared.name,
    optionsOf(state, cluster, step.server, declared),
  );
  // The reserve for root slots is not declared. The check of the plan covers it.
  const addsReserve = 'isForced' in step && declared.options[reserveOption] === undefined;
  const planned = rest.filter(
    (each) => !(addsReserve && each.kind === 'set-option' && each.option === reserveOption),
  );
  const policy = policyOf(state, declared.name);
  const placement = { ...policy.placement, allowTags: declared.tags };
  const bricks = step.kind === 'create-volume' ? step.bricks : [];
  // An unknown slot has not lost its tags. The plan waits for it.
  const onKnownSlots = bricks
    .map(placeOf)
    .filter((brick) => declared.tags.length > 0 && !isSlotAwaited(cluster, brick));
  const isAsDeclared =
    bricks.every((brick) => withStorageHost(state, cluster, brick).host === brick.host) &&
    checkAllowed(onKnownSlots, { cluster, policy: { ...policy, placement } }).length === 0 &&
    (requested !== undefined || JSON.stringify(plan.goal) === JSON.stringify(creationOf(declared))) &&
    JSON.stringify(planned) === JSON.stringify(wanted);
  return isAsDeclared ? null : sentence;
}

function whyNameless(cluster: Cluster, { steps }: PlanFor<'create-volume'>): string[] {
  return steps
    .flatMap((step) => (step.kind === 'create-volume' ? step.bricks : []))
    .filter((brick) => needsHostName(brick.host, serverNamed(cluster, placeOf(brick).host)))
    .map(
      ({ host, server }) =>
        `GlusterFS 11 cannot start bricks on the bare IPv6 address ${host}: set storage_name for ${server}`,
    );
}

function gatesNow(
  state: State,
  cluster: Cluster,
  goal: GoalOf<'create-volume'>,
  server: ServerName,
): string[] {
  const members = poolOf(cluster, volumeToBe(goal.volume, goal, server));
  const names = members.map(({ name }) => name);
  return closedCreationGates({ cluster, members, names, ...ongoing(state, cluster, null) });
}
