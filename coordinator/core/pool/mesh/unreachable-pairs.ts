// Lists servers that cannot reach each other, and those that have not tried, for checks before a change.

import { sortedByText } from '../../../../shared/lib/compare-text.ts';
import { hostInUrl } from '../../../../shared/lib/ip-address.ts';
import { memoize } from '../../../../shared/lib/memoize.ts';
import { glusterdPort, mostInFullMesh } from '../../../../shared/model/mesh/roster.ts';
import type { HostName, ServerName } from '../../../../shared/model/names.ts';
import type { Cluster, ClusterBrick, ClusterServer } from '../../cluster/cluster.ts';
import { probedHost, type SeenView } from '../../cluster/seen-view.ts';
import { listed, listNames } from '../../cluster/wording.ts';
import { gatherEvidence, isCurrent } from './evidence.ts';
import { closedPorts } from './find-closed-bricks.ts';
import { relevantEvidence } from './relevant-evidence.ts';

export interface UnreachablePair {
  readonly from: ServerName;
  readonly to: ServerName;
  readonly port: number;
  /** The probed host, if that is not the name of the server. */
  readonly host?: HostName | undefined;
  /** The name whose lookup has failed, if that is the cause. */
  readonly unresolved?: HostName;
}

/**
 * All blocked connections between two of `servers` (including to their own addresses) in the newest views, sorted by name. Pairs that were
 * not probed recently are missing: in a large cluster most pairs are probed only every 15 minutes.
 */
export function unreachablePairs(cluster: Cluster, servers: ReadonlySet<ServerName>): UnreachablePair[] {
  return allUnreachable(cluster).filter(({ from, to }) => servers.has(from) && servers.has(to));
}

/** One sentence for each port that cannot be reached. */
export function describeUnreachable(pairs: readonly UnreachablePair[]): string[] {
  const byFailure = Map.groupBy(pairs, ({ to, host = to, port, unresolved }) =>
    unresolved === undefined ? `reach ${hostInUrl(host)}:${port}` : `resolve ${unresolved}`,
  );
  return [...byFailure].map(
    ([failure, alike]) => `${listed(alike.map(({ from }) => from))} cannot ${failure}`,
  );
}

/** The blocked connections to a brick, or to the glusterd that tells clients its port. */
export function blockedToBrick(cluster: Cluster, { server, seen }: ClusterBrick): UnreachablePair[] {
  const pairs = (server && unreachableByTarget(cluster).get(server.name)) ?? [];
  return pairs.filter(({ port }) => port === glusterdPort || port === seen?.port);
}

/**
 * The servers that suspect `server`, once a connection from or to it is known to be blocked. After a split, each agent confirms its
 * suspicion at another time. A suspicion alone is often only a late probe.
 */
export function serversSuspecting(cluster: Cluster, server: ServerName): ServerName[] {
  if (!blockedServers(cluster).has(server)) return [];
  // `relevantEvidence` may lack the views that have only suspicions.
  const witnesses = gatherEvidence(cluster).about.get(server) ?? [];
  return witnesses.filter(({ reading }) => reading.reach === 'suspect').map(({ observer }) => observer);
}

/** The targets of confirmed failures, and their observers if the target answers others. A dead server says nothing about its observers. */
const blockedServers = memoize((cluster: Cluster): ReadonlySet<ServerName> => {
  const names = [...(relevantEvidence(cluster)?.about ?? [])].flatMap(([target, witnesses]) => {
    const { unreachable, answers } = Object.groupBy(witnesses, ({ reading }) => reading.reach);
    if (unreachable === undefined) return [];
    return answers === undefined ? [target] : [target, ...unreachable.map(({ observer }) => observer)];
  });
  return new Set(names);
});

const unreachableByTarget = memoize(
  (cluster: Cluster): ReadonlyMap<ServerName, UnreachablePair[]> =>
    Map.groupBy(allUnreachable(cluster), ({ to }) => to),
);

/** Cached, because it reads all bricks of the cluster, and the gates of each volume ask for it. */
const allUnreachable = memoize((cluster: Cluster): readonly UnreachablePair[] => {
  const evidence = relevantEvidence(cluster);
  if (evidence === null) return [];
  const toGlusterd = [...evidence.about]
    .flatMap(([to, witnesses]) => witnesses.map(({ observer, reading }) => ({ from: observer, to, reading })))
    .concat([...evidence.own].map(([server, reading]) => ({ from: server, to: server, reading })))
    .filter(({ reading }) => reading.reach === 'unreachable')
    .map(({ from, to, reading }) => ({ from, to, port: glusterdPort, host: reading.host }));
  const toNames = evidence.unresolved.map(({ observer, reading }) => ({
    from: observer,
    to: reading.server,
    port: glusterdPort,
    unresolved: probedHost(reading),
  }));
  const toBricks = closedPorts(cluster, evidence).flatMap(({ host, port, closedTo }) =>
    closedTo.map((from) => ({ from, to: host, port })),
  );
  return sortedByText(
    [...toGlusterd, ...toNames, ...toBricks],
    ({ from, to, port }) => `${to} ${from} ${port}`,
  );
});

/**
 * Why it is unknown whether `servers` of `cluster`, all of them online, reach each other; null if it is known. An agent has just started, or
 * is still investigating a failure. In a large cluster every agent reports only on the servers that it watches.
 */
export function whyReachUnknown(cluster: Cluster, servers: readonly ClusterServer[]): string | null {
  const reachedBy = ({ view }: ClusterServer): ReadonlySet<ServerName> =>
    view !== null && isCurrent(view.heardAt, cluster.now) ? reachedIn(view) : new Set();
  const blind = servers.filter((server) => reachedBy(server).size === 0);
  const [first] = blind;
  if (first !== undefined) {
    return `${listNames(blind)} ${blind.length === 1 ? 'has' : 'have'} not sent probe results yet; if this persists, run "mortar-agent doctor" on ${first.name}`;
  }
  const isFull = cluster.servers.filter(({ role }) => role === 'server').length <= mostInFullMesh;
  for (const server of isFull ? servers : []) {
    const { name } = server;
    const untried = servers.filter((other) => !reachedBy(server).has(other.name));
    if (untried.length > 0)
      return `${name} has not yet probed ${listNames(untried)}; if this persists, run "mortar-agent doctor" on ${name}`;
  }
  return null;
}

/** The servers for which a view has a conclusive probe result. */
const reachedIn = memoize(({ readings }: SeenView): ReadonlySet<ServerName> => {
  const known = [...readings.values()].filter(
    ({ reach, answeredAt }) => reach !== 'suspect' || answeredAt !== null,
  );
  return new Set(known.map(({ server }) => server));
});
