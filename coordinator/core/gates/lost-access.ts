// Finds the files that clients could not read or write without one server: too few bricks would be up, the remaining ones cannot be
// reached, or GlusterFS would stop them.

import type { PeerUuid } from '../../../shared/model/names.ts';
import { lacksInodes } from '../../../shared/model/report/filesystem.ts';
import { missedBricks } from '../clients/cut-off-clients.ts';
import {
  brickSpec,
  bricksOf,
  type Cluster,
  type ClusterBrick,
  type ClusterServer,
  type ClusterVolume,
  type Subvolume,
  subvolumesOn,
} from '../cluster/cluster.ts';
import { membersAmong } from '../cluster/members.ts';
import { listBricks, listed, listNames } from '../cluster/wording.ts';
import { missesBrick } from '../pool/mesh/probed-network.ts';
import { relevantEvidence } from '../pool/mesh/relevant-evidence.ts';
import { blockedToBrick, serversSuspecting } from '../pool/mesh/unreachable-pairs.ts';
import { doubtsOf, offlineMembers, type PoolMember, poolWith } from '../pool/pool.ts';
import { type LostQuorum, lostQuorum, needsServerQuorum } from '../pool/server-quorum.ts';
import { whyTlsFails } from '../pool/tls.ts';
import { uuidOf } from '../pool/unclaimed-peers.ts';
import { accessWith } from './count-copies.ts';

const mostCauses = 5;

/** A subvolume with bricks on the server; `up` are its bricks that are up elsewhere. */
export interface SharedSet {
  readonly volume: ClusterVolume;
  readonly set: Subvolume;
  readonly up: readonly ClusterBrick[];
}

export function setsOn({ volumes }: Cluster, { name }: ClusterServer): SharedSet[] {
  return volumes
    .filter(({ volume }) => volume.status === 'started')
    .flatMap((volume) =>
      subvolumesOn(volume, name).map((set) => {
        const up = set.bricks.filter(({ server, isUp }) => isUp && server?.name !== name);
        return { volume, set, up };
      }),
    );
}

export function whyUnavailable({ volume: { volume }, set, up }: SharedSet): string[] {
  const name = `subvolume ${set.index + 1} of ${volume.name}`;
  const others = `${up.length} of ${set.bricks.length} bricks would be up`;
  const { needed, hasFiles, canRead, canWrite } = accessWith(volume, set.bricks, up);
  if (!hasFiles) return [`the files in ${name} would become unreadable: ${others}`];
  if (canWrite) return [];
  return canRead
    ? [`${name} would become read-only: ${others}, and writing needs ${needed}`]
    : [`${name} would go offline: ${others}, and its quorum needs ${needed}`];
}

/** A brick that its partners cannot reach does not count for a quorum. */
function withoutCutOff(shared: SharedSet): SharedSet {
  return { ...shared, up: shared.up.filter(({ isCutOff }) => !isCutOff) };
}

function isAvailableWith(shared: SharedSet, up: readonly ClusterBrick[]): boolean {
  return whyUnavailable({ ...shared, up }).length === 0;
}

/** Names the remaining bricks that are up but cannot stand in for those on the server. */
export function whyImpaired(shared: SharedSet): string[] {
  const { volume, set, up } = withoutCutOff(shared);
  const isFull = ({ freeBytes, filesystem }: ClusterBrick): boolean =>
    freeBytes === 0 || (filesystem !== null && lacksInodes(filesystem, 1));
  const isWritable = isAvailableWith(
    shared,
    set.bricks.filter((member) => !isFull(member)),
  );
  const faultOf = (member: ClusterBrick): string | null => {
    // Clients that connect ask glusterd for the port of the brick.
    if (member.server?.gluster === null) return `glusterd on ${member.server.name} does not respond`;
    // A corrupt copy does not count for the quorum of its file.
    if (member.seen?.hasCorruptFiles) return `files on ${brickSpec(member.brick)} are corrupt`;
    return isWritable && isFull(member) ? `${brickSpec(member.brick)} is full` : null;
  };
  const usable = up.filter((member) => faultOf(member) === null);
  if (!isAvailableWith(shared, up) || isAvailableWith(shared, usable)) return [];
  const faults = new Set(up.flatMap((member) => faultOf(member) ?? []));
  const what = up.some(({ seen }) => seen?.hasCorruptFiles) ? 'access' : 'writes';
  return [
    `${what} to subvolume ${set.index + 1} of ${volume.volume.name} could fail: ${listed([...faults])}`,
  ];
}

/** After a restart, clients must connect to the server again, and the server to the other bricks. */
export function whyCannotReconnect({ volume: { volume }, set }: SharedSet): string[] {
  return set.bricks.flatMap(({ server }) => whyTlsFails(server, volume.name) ?? []);
}

/** Names the hosts that depend on the bricks of `server`, because they cannot reach enough of the others. */
export function whyCutOff(cluster: Cluster, server: ClusterServer, shared: SharedSet): string[] {
  const { volume, set, up } = shared;
  if (!isAvailableWith(shared, up)) return [];
  const blocked = new Map(up.map((member) => [member, hostsWithout(cluster, volume, member)]));
  const isBlocked = (host: string, member: ClusterBrick): boolean =>
    blocked.get(member)?.includes(host) === true;
  const own = set.bricks.filter((member) => member.server?.name === server.name && member.isUp !== false);
  const hosts = new Set(up.flatMap((member) => blocked.get(member) ?? []));
  // The fault may be the reason for the shutdown. With only two servers, no third one can show on which side it is.
  if (membersAmong(cluster.servers).length > 2) hosts.delete(server.name);
  const dependent = [...hosts].filter(
    (host) =>
      own.some((member) => !hasLost(cluster, volume, host, member)) &&
      !isAvailableWith(
        shared,
        up.filter((member) => !isBlocked(host, member)),
      ),
  );
  if (dependent.length === 0) return whyUnavailable(withoutCutOff(shared));
  const byMissed = Map.groupBy(dependent.toSorted(), (host) =>
    listBricks(up.filter((member) => isBlocked(host, member))),
  );
  const causes = [...byMissed]
    .slice(0, mostCauses)
    .map(([missed, alike]) => `${listed(alike)} cannot reach ${missed}`);
  return [
    `clients would lose access to subvolume ${set.index + 1} of ${volume.volume.name}: ${causes.join('; ')}`,
  ];
}

/** Whether `host` certainly does without the brick already. Its connection survives a failed lookup, and a fault in another network. */
function hasLost(cluster: Cluster, volume: ClusterVolume, host: string, member: ClusterBrick): boolean {
  const witnesses = (member.server && relevantEvidence(cluster)?.about.get(member.server.name)) ?? [];
  return (
    witnesses.some(({ observer, reading }) => observer === host && missesBrick(cluster, reading, member)) ||
    clientsWithout(cluster, volume, member).includes(host)
  );
}

function clientsWithout(cluster: Cluster, volume: ClusterVolume, { brick }: ClusterBrick): string[] {
  return [...missedBricks(cluster, volume)].flatMap(([client, bricks]) =>
    bricks.includes(brick) ? client : [],
  );
}

/** The hosts whose probes of the brick fail, the peers that have lost its server, and the clients that are not connected to it. */
function hostsWithout(cluster: Cluster, volume: ClusterVolume, member: ClusterBrick): string[] {
  const peers = member.server?.gluster
    ? membersAmong(cluster.servers).filter(
        ({ gluster }) => doubtsOf(gluster).get(member.brick.peer)?.isConnected === false,
      )
    : [];
  return [
    ...blockedToBrick(cluster, member).map(({ from }) => from),
    ...(member.server === null ? [] : serversSuspecting(cluster, member.server.name)),
    ...peers.map(({ name }) => name),
    ...clientsWithout(cluster, volume, member),
  ];
}

export function whyQuorumLost(cluster: Cluster, server: ClusterServer): string[] {
  const volumes = cluster.volumes.filter(({ volume }) => needsServerQuorum(volume));
  const uuid = uuidOf(cluster.servers, server);
  if (uuid === undefined || volumes.length === 0) return [];
  const quorums = quorumsLostWithout(poolWith(cluster, uuid), uuid);
  if (quorums.size === 0) return [];
  const stopped = volumes.flatMap((volume) =>
    bricksOf(volume).flatMap(({ brick, server: host, isUp }) => {
      const quorum = quorums.get(brick.peer);
      return quorum && isUp !== false
        ? [{ volume: volume.volume, host: host?.name ?? brick.host, quorum }]
        : [];
    }),
  );
  const byCount = Map.groupBy(
    stopped,
    ({ quorum: { connected, poolSize, needed } }) =>
      `${connected} of ${poolSize} servers would be connected, and the server quorum needs ${needed}`,
  );
  return [...byCount].map(([count, alike]) => {
    const names = listNames([...new Set(alike.map(({ volume }) => volume))]);
    const hosts = listed([...new Set(alike.map(({ host }) => host))]);
    return `GlusterFS would stop the bricks of ${names} on ${hosts}: ${count}`;
  });
}

/** By the UUID of each member that would lose its quorum. For one whose glusterd cannot be read, the view of another one counts. */
function quorumsLostWithout(pool: readonly PoolMember[], uuid: PeerUuid): Map<PeerUuid, LostQuorum> {
  const viewOf = ({ server }: PoolMember) => (server?.isFresh === true ? server.gluster : null);
  const views = pool.flatMap((member) => viewOf(member) ?? []);
  // The ratio applies to the whole pool.
  const percent = views.find(({ quorumPercent }) => quorumPercent !== undefined)?.quorumPercent;
  // A glusterd takes up to a minute to notice that a peer is offline.
  const leaving = [...new Set([uuid, ...offlineMembers(pool).map((member) => member.uuid)])];
  const quorums = new Map<PeerUuid, LostQuorum>();
  for (const member of pool) {
    const view = viewOf(member) ?? views[0];
    if (view === undefined || member.uuid === uuid || doubtsOf(view).has(uuid)) continue;
    const quorum = lostQuorum(view, percent, leaving);
    if (quorum !== null) quorums.set(member.uuid, quorum);
  }
  return quorums;
}
