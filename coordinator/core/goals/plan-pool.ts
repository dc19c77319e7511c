// Decides how the declared servers become one pool: which server probes the others, what prevents it, and the steps. Gluster offers only
// probes: a member probes a new server, and probing a member by another name adds that name.

import { storageHosts } from '../../../shared/model/declared/storage-network.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import type { Step } from '../../../shared/model/plan/step.ts';
import type { Report } from '../../../shared/model/report/report.ts';
import { seen } from '../../../shared/model/report/section.ts';
import { type Cluster, type ClusterServer, onlineServers, serverNamed } from '../cluster/cluster.ts';
import type { State } from '../cluster/state.ts';
import { listed } from '../cluster/wording.ts';
import { findClones } from '../pool/find-clones.ts';
import { brickHostsOf } from '../pool/gluster-hosts.ts';
import { whyTooNewToJoin } from '../pool/mixed-versions.ts';
import { findMisnamed, type Misnamed, type PoolServer } from '../pool/peer-names.ts';
import { hasPeer } from '../pool/pool.ts';

export interface PoolObstacle {
  readonly server: ServerName;
  readonly sentence: string;
}

interface PoolChanges {
  /** Obstacles that do not go away by waiting. */
  readonly obstacles: readonly PoolObstacle[];
  /** What differs from one pool, one sentence each; empty if the servers are one pool. */
  readonly differences: readonly string[];
  readonly steps: readonly Step[];
}

export interface PoolToForm extends PoolChanges {
  /** The declared servers that are online, without those that were retired since; sorted by name. */
  readonly servers: readonly ClusterServer[];
  /** The declared servers that are offline. */
  readonly silent: readonly ServerName[];
}

/** What is needed to make one pool of the servers that `state` declares; `cluster` is its view. */
export function poolToForm(state: State, cluster: Cluster): PoolToForm {
  const names = membersToBe(state);
  return {
    servers: cluster.servers.filter(({ name, isFresh }) => isFresh && names.has(name)),
    silent: [...names].filter((name) => serverNamed(cluster, name)?.isFresh !== true),
    ...poolChanges(state, cluster),
  };
}

/** The part of `poolToForm` that every activation needs. */
export function poolChanges(state: State, cluster: Cluster): PoolChanges {
  const names = membersToBe(state);
  const online = onlineServers(cluster).filter(({ name }) => names.has(name));
  const [newcomer] = online;
  // GlusterFS cannot merge two pools, and only declared servers are known to resolve each other's names.
  const isApart = newcomer && !cluster.servers.some((server) => names.has(server.name) && isInPool(server));
  const pool = isApart ? namesOf(largestPool(state, cluster)) : [];
  if (isApart && pool.length > 0) {
    const sentence = `${newcomer.name} cannot join the existing pool, because none of its servers is declared: add ${listed(pool, 8)}, as mortar export writes them`;
    return { obstacles: [{ server: newcomer.name, sentence }], differences: [], steps: [] };
  }
  return changesAmong(
    online.map(({ name, gluster, state: { report } }) => {
      const host = (state.declaration && storageHosts(state.declaration.cluster).get(name)) ?? name;
      const isHostInUse = gluster !== null && brickHostsOf(cluster.servers, gluster.uuid).includes(host);
      return { name, host, gluster, isHostInUse, isUnread: isUnread(report) };
    }),
  );
}

interface OnlineServer extends PoolServer {
  readonly isUnread: boolean;
  /** Whether it has bricks under its `host`. Then all members recognise that host, whatever they call the peer. */
  readonly isHostInUse: boolean;
}

/** A glusterd that has never answered, does not hang and has no bricks is that of a new server. */
function isUnread(report: Report): boolean {
  const { gluster } = report.sections;
  return (
    gluster.kind === 'failed' &&
    (gluster.lastSeenAt !== null || gluster.code === 'command-timed-out' || hasBricks(report))
  );
}

/** Bricks are reported without a running glusterd. */
export function hasBricks({ sections }: Report): boolean {
  return (seen(sections.bricks)?.length ?? 0) > 0;
}

function changesAmong(servers: readonly OnlineServer[]): PoolChanges {
  const first = firstOf(servers);
  if (first === undefined || servers.length < 2) return { obstacles: [], differences: [], steps: [] };
  const others = servers.filter((server) => server !== first);
  const joining = outsidePoolOf(first, others);
  const members = servers.filter((server) => !joining.includes(server));
  const renamed = misnamed(first, members, joining);
  const obstacles = [
    ...findClones(servers).flatMap(({ sentence, servers: clones }) => {
      const server = clones.at(-1);
      const what = `${sentence}: on the clone, if it holds no brick, stop glusterd, remove /var/lib/glusterd/glusterd.info and start it again`;
      return server === undefined ? [] : [{ server, sentence: what }];
    }),
    ...joining.flatMap((server) => {
      const sentence = whyNotTaken(server, first) ?? whyTooNewToJoin(server, first);
      return sentence === null ? [] : [{ server: server.name, sentence }];
    }),
  ];
  const names = namesOf(joining);
  const starting =
    joining.length === 0 ? [] : servers.filter((server) => [first, ...joining].includes(server));
  const outside = starting.some((server) => server === first && server.isUnread)
    ? `the pool of ${first.name} is unknown, because its glusterd cannot be read`
    : `${listed(names)} ${names.length === 1 ? 'is' : 'are'} not in the pool of ${first.name}`;
  return {
    obstacles,
    differences:
      names.length === 0
        ? renamed.map(
            ({ by, of }) =>
              `${by.name} does not know ${of.name} ${of.host === of.name ? 'by that name' : `as ${of.host}`}`,
          )
        : [outside],
    steps: [
      ...starting.map(({ name }): Step => ({ kind: 'start-glusterd', server: name })),
      ...joining.map((server) => probeStep(first, server)),
      ...renamed.map(({ by, of }) => probeStep(by, of)),
    ],
  };
}

function namesOf(servers: readonly Pick<ClusterServer, 'name'>[]): ServerName[] {
  return servers.map(({ name }) => name);
}

function membersToBe(state: State): ReadonlySet<ServerName> {
  if (state.declaration === null) return new Set();
  return new Set(namesOf(state.declaration.cluster.servers)).difference(retiredSince(state));
}

/** The members of the pool that new servers join, online or not; none if there is no pool yet. */
export function largestPool(state: State, { servers }: Cluster): ClusterServer[] {
  const retired = retiredSince(state);
  const pooled = servers.filter((server) => !retired.has(server.name) && isInPool(server));
  const first = firstOf(pooled);
  return pooled.filter(
    (server) => server === first || (first && server.gluster && hasPeer(first, server.gluster.uuid)),
  );
}

export function isInPool(server: ClusterServer): boolean {
  return weightOf(server) > 0 || hasBricks(server.state.report);
}

/** The servers that are being retired, or were since the declaration. They join again only if they are declared again. */
export function retiredSince({ declaration, plans }: State): ReadonlySet<ServerName> {
  const retired = [...plans.values()].flatMap(({ plan: { goal }, status, startedAt, endedAt }) => {
    const isGoing = status !== 'proposed' && status !== 'cancelled' && status !== 'failed';
    const isNewer = Math.max(startedAt ?? 0, endedAt ?? 0) >= (declaration?.changedAt ?? 0);
    return goal.kind === 'retire' && isGoing && isNewer ? [goal.server] : [];
  });
  return new Set(retired);
}

/** The server that probes the others: from the largest existing pool, else the first with a glusterd, else the first. */
function firstOf<S extends Pick<PoolServer, 'gluster'>>(servers: readonly S[]): S | undefined {
  return servers.toSorted((a, b) => weightOf(b) - weightOf(a))[0];
}

function weightOf({ gluster }: Pick<PoolServer, 'gluster'>): number {
  return gluster === null ? -1 : 2 * gluster.peers.length + (gluster.volumes.length > 0 ? 1 : 0);
}

/** If the glusterd of a member does not respond, the member is identified by its name alone. */
function outsidePoolOf(first: PoolServer, others: readonly PoolServer[]): PoolServer[] {
  const peers = first.gluster?.peers ?? [];
  const uuids = new Set(peers.map(({ uuid }) => uuid));
  const names = new Set(peers.flatMap(({ hostNames }) => hostNames));
  return others.filter(
    ({ name, host, gluster }) =>
      !(gluster === null ? names.has(name) || names.has(host) : uuids.has(gluster.uuid)),
  );
}

function whyNotTaken({ name, gluster }: PoolServer, first: PoolServer): string | null {
  const peers = gluster?.peers.filter(({ uuid }) => uuid !== first.gluster?.uuid) ?? [];
  if (peers.length > 0) {
    const names = listed(peers.map(({ hostNames, uuid }) => hostNames[0] ?? uuid));
    return `${name} is in another pool than ${first.name} already, with ${names}: detach it there first, or do not declare both`;
  }
  const unread = (gluster?.unread ?? []).filter(({ kind }) => kind === 'volume');
  const volumes = [...(gluster?.volumes ?? []), ...unread].map(
    (volume) => volume.name ?? 'one without a name',
  );
  return volumes.length === 0
    ? null
    : `${name} has volumes of its own (${listed(volumes)}), and Gluster takes no server with volumes into a pool`;
}

/**
 * The members that need another probe. A probed server learns the name of the probing one by reverse lookup at best, so the first server of
 * a new pool must always be probed back.
 */
function misnamed(
  first: PoolServer,
  members: readonly OnlineServer[],
  joining: readonly PoolServer[],
): Misnamed[] {
  const found = findMisnamed(members).filter(({ of }) =>
    members.some((member) => member === of && !member.isHostInUse),
  );
  const [newcomer] = joining;
  const isKnown = members.length > 1 || newcomer === undefined;
  return isKnown ? found : [...found, { by: newcomer, of: first }];
}

function probeStep({ name: server }: PoolServer, { name, host, gluster }: PoolServer): Step {
  return {
    kind: 'probe-peer',
    server,
    name: host,
    ...(host !== name && { member: name }),
    peer: gluster?.uuid ?? null,
  };
}
