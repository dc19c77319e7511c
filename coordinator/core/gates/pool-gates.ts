// The gates of a pool: conditions for any change in it. They apply to the remaining members, not to dead servers that are given up.

import { followUpgradeGuide } from '../../../shared/model/findings/catalogue/mixed-versions.ts';
import type { Maintenance } from '../../../shared/model/maintenance.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import { placeOf } from '../../../shared/model/plan/brick-name.ts';
import type { PlanRecord } from '../../../shared/model/plan/plan.ts';
import type { ClusterIntent } from '../../../shared/model/policy/cluster-intent.ts';
import { type ClusterServer, serverNamed } from '../cluster/cluster.ts';
import { describeUnread, hiddenVolumes, unreadOn } from '../cluster/unread.ts';
import { listed } from '../cluster/wording.ts';
import { describeDisconnected } from '../pool/disconnected.ts';
import { describePortShortage, freePortsOn } from '../pool/free-ports.ts';
import { glusterHosts } from '../pool/gluster-hosts.ts';
import { relevantEvidence } from '../pool/mesh/relevant-evidence.ts';
import { describeUnreachable, unreachablePairs } from '../pool/mesh/unreachable-pairs.ts';
import { inMixedPools } from '../pool/mixed-versions.ts';
import { findNameProblems } from '../pool/name-problems.ts';
import { whyOtherRelease } from '../pool/one-release.ts';
import type { PoolMember } from '../pool/pool.ts';
import { closedOf, type GateName, type Gates, gateTable } from './gate-table.ts';
import { describeFullStores, isStoreFull } from './glusterd-store.ts';
import type { Asked } from './observations.ts';

export interface PoolQuestion extends Asked {
  /** The plans in progress that prevent the change (concurrent-plans.ts); left out for the steps of a running plan. */
  readonly running?: readonly PlanRecord[];
  /** Left out too: a freeze holds back the orders of a running plan without closing gates. */
  readonly intent?: ClusterIntent;
}

export const poolGates: Gates<GateName<'pool'>, PoolQuestion> = {
  'not-frozen': ({ intent }) => (intent?.isFrozen === true ? describeFreeze(intent) : null),

  /** A server in maintenance may go down at any moment, and every change needs all members of the pool. */
  'no-maintenance': ({ intent, members }) => {
    const maintenance = intent?.maintenance;
    const isMember = members.some(({ name }) => name === maintenance?.server);
    return maintenance !== undefined && isMember ? describeMaintenance(maintenance) : null;
  },

  /** A running plan is held instead, so that it does not time out. */
  'one-release': ({ cluster, intent, members, names }) =>
    intent === undefined ? null : whyOtherRelease(cluster, [...members.map(({ name }) => name), ...names]),

  /** The observations of this gate already check whether the servers are online. */
  'servers-fresh': () => null,

  'stores-have-room': ({ cluster, members }) => {
    const full = members.filter(({ name }) => isStoreFull(serverNamed(cluster, name as ServerName)));
    return full.length === 0 ? null : describeFullStores(full.map(({ name }) => name));
  },

  'peers-connected': ({ members }) => {
    const unread = unreadOn(serversAmong(members), 'peer');
    const problems = new Set([
      ...describeDisconnected(members),
      ...unread.map(({ server, entry }) => describeUnread(server.name, entry)),
    ]);
    return problems.size === 0 ? null : listed([...problems]);
  },

  'ports-reachable': ({ cluster, members }) => {
    const staying = new Set(members.flatMap(({ server }) => server?.name ?? []));
    const ways = [
      ...describeUnreachable(unreachablePairs(cluster, staying)),
      // The address belongs to another machine.
      ...(relevantEvidence(cluster)?.misled ?? []).flatMap(({ observer, name, host, address }) =>
        staying.has(observer) && staying.has(name) ? [`${observer} resolves ${host} to ${address}`] : [],
      ),
    ];
    return ways.length === 0 ? null : listed(ways);
  },

  'ports-free': ({ cluster, adding = [] }) => {
    for (const [name, bricks] of Map.groupBy(adding, (brick) => placeOf(brick).host)) {
      const free = freePortsOn(cluster, name);
      if (free < bricks.length) return describePortShortage(name, free);
    }
    return null;
  },

  'names-agree': ({ cluster, names }) => {
    const problems = findNameProblems(cluster);
    if (problems.length === 0) return null;
    const hosts = glusterHosts(cluster.servers);
    // The name of a server stands for its hosts in GlusterFS.
    const asked = new Set(
      names.flatMap((name): readonly string[] => hosts.get(name as ServerName) ?? [name]),
    );
    const wrong = problems.filter(({ name }) => asked.has(name));
    return wrong.length === 0 ? null : listed(wrong.map((problem) => problem.sentence));
  },

  'same-op-version': ({ members }) => {
    const servers = members.flatMap((member) => member.server?.gluster ?? []);
    const versions = [...new Set(servers.map((gluster) => gluster.opVersion))].sort((a, b) => a - b);
    return versions.length < 2
      ? null
      : `the servers run different op-versions: ${listed(versions.map(String))}`;
  },

  'no-plan-running': ({ running = [] }) => {
    if (running.length === 0) return null;
    const [first] = running;
    const verb = running.length === 1 ? 'is' : 'are';
    const state = first?.status === 'paused' ? 'paused' : 'in progress';
    return `${listed(running.map((record) => record.plan.id))} ${verb} ${state} and must end first`;
  },
};

/**
 * The sentences of all closed gates of the pool, in the order of the table; empty if changes are allowed. If `names` is given, only those
 * gates are checked.
 */
export function closedPoolGates(question: PoolQuestion, names?: readonly GateName<'pool'>[]): string[] {
  return closedOf(gateTable.pool, poolGates, question, names);
}

/**
 * The same for changes of the pool itself (adding or removing a server, creating a volume). They also need all volumes to be readable,
 * because an unreadable one uses a name and unknown bricks.
 */
export function closedGatesOfPoolItself(question: PoolQuestion): string[] {
  return [...closedPoolGates(question), ...hiddenFrom(question)];
}

export const creationGates: Gates<GateName<'creation'>, PoolQuestion> = {
  'same-store-format': ({ cluster, members }) => {
    const mixed = inMixedPools(cluster.servers);
    return members.some(({ name }) => mixed.has(name))
      ? `the pool runs both GlusterFS 10 and 11, which store a new volume differently: to finish the upgrade first, ${followUpgradeGuide}`
      : null;
  },
};

/** The same for creating a volume. */
export function closedCreationGates(question: PoolQuestion): string[] {
  const own = closedOf(gateTable.creation, creationGates, question);
  return [...new Set([...closedGatesOfPoolItself(question), ...own])];
}

/** The volumes of the pool that cannot be read, one sentence each. */
export function hiddenFrom({ cluster, members }: Pick<PoolQuestion, 'cluster' | 'members'>): string[] {
  const hidden = hiddenVolumes(serversAmong(members), cluster);
  return hidden.map(({ server, entry }) => describeUnread(server.name, entry));
}

function serversAmong(members: readonly PoolMember[]): ClusterServer[] {
  return members.flatMap(({ server }) => server ?? []);
}

/** `gluster2 is in maintenance: new disks`. */
export function describeMaintenance({ server, reason }: Maintenance): string {
  return `${server} is in maintenance${reason === null ? '' : `: ${reason}`}`;
}

/** `the cluster is frozen: moving the rack`. */
export function describeFreeze({ freezeReason }: ClusterIntent): string {
  return `the cluster is frozen${freezeReason === null ? '' : `: ${freezeReason}`}`;
}
