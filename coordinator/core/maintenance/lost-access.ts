// Finds the files that clients could not read or write without one server: too few bricks would be up, the remaining ones cannot be
// reached, or GlusterFS would stop them.
import type { ServerName } from '../../../shared/model/names.ts';
import {
  bricksOf,
  type Cluster,
  type ClusterBrick,
  type ClusterServer,
  type ClusterVolume,
  type Subvolume,
} from '../cluster/cluster.ts';
import { membersAmong } from '../cluster/members.ts';
import { listBricks, listed, listNames } from '../cluster/wording.ts';
import { neededBricks } from '../health/volume-condition.ts';
import { toleratedLosses } from '../membership/brick-in-set.ts';
import { blockedToBrick } from '../membership/mesh/unreachable-pairs.ts';
import { isConnectedTo, offlineMembers, poolWith } from '../membership/pool.ts';
import { lostQuorum, needsServerQuorum } from '../membership/server-quorum.ts';
import { uuidOf } from '../membership/unclaimed-peers.ts';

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
      volume.subvolumes.flatMap((set) => {
        const left = set.bricks.filter(({ server }) => server?.name !== name);
        return left.length === set.bricks.length
          ? []
          : [{ volume, set, up: left.filter(({ isUp }) => isUp) }];
      }),
    );
}

export function whyLost({ volume: { volume }, set, up }: SharedSet): string[] {
  const name = `subvolume ${set.index + 1} of ${volume.name}`;
  const others = `${up.length} of ${set.bricks.length} bricks would be up`;
  if (toleratedLosses(volume, up) < 0) return [`the files in ${name} would become unreadable: ${others}`];
  const hasFirst = up.some((member) => member === set.bricks[0]);
  const needed = neededBricks(volume, hasFirst);
  if (up.length >= needed) return [];
  // Replicas without their quorum refuse reads too.
  return volume.kind === 'disperse'
    ? [`${name} would become read-only: ${others}, and writing needs ${needed}`]
    : [`${name} would go offline: ${others}, and its quorum needs ${needed}`];
}

/** Names the hosts that depend on the bricks of `server`, because they cannot reach enough of the others. */
export function whyCutOff(cluster: Cluster, server: ClusterServer, shared: SharedSet): string[] {
  const { volume, set, up } = shared;
  if (whyLost(shared).length > 0) return [];
  const isBlocked = (host: ServerName, member: ClusterBrick): boolean =>
    blockedToBrick(cluster, member).some(({ from }) => from === host);
  const own = set.bricks.filter((member) => member.server?.name === server.name && member.isUp !== false);
  const hosts = new Set(up.flatMap((member) => blockedToBrick(cluster, member).map(({ from }) => from)));
  // The fault may be the reason for the shutdown. With only two servers, no third one can show on which side it is.
  if (membersAmong(cluster.servers).length > 2) hosts.delete(server.name);
  const dependent = [...hosts].filter(
    (host) =>
      own.some((member) => !isBlocked(host, member)) &&
      whyLost({ ...shared, up: up.filter((member) => !isBlocked(host, member)) }).length > 0,
  );
  if (dependent.length === 0) return [];
  const missed = up.filter((member) => dependent.some((host) => isBlocked(host, member)));
  return [
    `clients would lose access to subvolume ${set.index + 1} of ${volume.volume.name}: ${listed(dependent)} cannot reach ${listBricks(missed)}`,
  ];
}

/** Offline members count as lost, because a glusterd notices their end only after most of a minute. */
export function whyQuorumLost(cluster: Cluster, server: ClusterServer): string[] {
  const volumes = cluster.volumes.filter(({ volume }) => needsServerQuorum(volume));
  const uuid = uuidOf(cluster.servers, server);
  if (uuid === undefined || volumes.length === 0) return [];
  const leaving = new Set([uuid, ...offlineMembers(poolWith(cluster, uuid)).map((member) => member.uuid)]);
  const losers = new Map(
    membersAmong(cluster.servers).flatMap(({ name, gluster }) => {
      const quorum = isConnectedTo(gluster, uuid) ? lostQuorum(gluster, [...leaving]) : null;
      return quorum === null ? [] : [[name, quorum] as const];
    }),
  );
  const stopped = volumes.flatMap((volume) =>
    bricksOf(volume).flatMap(({ server: host, isUp }) => {
      const quorum = host && losers.get(host.name);
      return host && quorum && isUp !== false ? [{ volume: volume.volume, host, quorum }] : [];
    }),
  );
  const byCount = Map.groupBy(
    stopped,
    ({ quorum: { connected, poolSize, needed } }) =>
      `${connected} of ${poolSize} servers would be connected, and the server quorum needs ${needed}`,
  );
  return [...byCount].map(([count, alike]) => {
    const names = listNames([...new Set(alike.map(({ volume }) => volume))]);
    const hosts = listNames([...new Set(alike.map(({ host }) => host))]);
    return `GlusterFS would stop the bricks of ${names} on ${hosts}: ${count}`;
  });
}
