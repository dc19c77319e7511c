// Whether one glusterd may restart. When it is back, it exchanges all volumes with its peers, and GlusterFS resumes interrupted moves. So
// the whole pool must be known, and differ in nothing but the volumes that this server copies.
import type { StepOf } from '../../../shared/model/plan/step.ts';
import { type Cluster, type ClusterServer, type ClusterVolume, serverNamed } from '../cluster/cluster.ts';
import { describeUnread, isSavedByPeers } from '../cluster/unread.ts';
import { describeDisconnected } from '../pool/disconnected.ts';
import { configurationFor, configurationsIn, groupAlike } from '../pool/divergence.ts';
import { type PoolMember, poolWith } from '../pool/pool.ts';
import { needsServerQuorum } from '../pool/server-quorum.ts';
import { describeFullStores, isStoreFull } from './glusterd-store.ts';
import { type SharedSet, setsOn, whyUnavailable } from './lost-access.ts';
import { closedOutageGates, whyRebalancing } from './outage-gates.ts';

/** The sentences of all closed gates; empty if the step may run. */
export function closedRestartGates(step: StepOf<'restart-glusterd'>, cluster: Cluster): string[] {
  const pool = poolWith(cluster, step.uuid);
  const server = serverNamed(cluster, step.server);
  const unknown = whyPoolUnknown(pool, cluster.volumes);
  if (server === undefined || unknown !== null) return [unknown ?? `no recent data from ${step.server}`];
  const volumes = volumesIn(cluster, pool);
  const sentences = [
    ...(isStoreFull(server) ? [describeFullStores([server.name])] : []),
    ...pool.flatMap((member) => whyMemberUnready(member, server)),
    // The step before may still be copying volumes.
    ...(step.recounted.length > 0 ? describeDisconnected(pool) : []),
    ...volumes.flatMap(({ volume }) => whyNotAsPlanned(step, pool, volume.name) ?? []),
    ...volumes.flatMap((volume) => whyRebalancing(cluster, volume)),
    ...closedOutageGates(cluster, server, interruptedSets(step, cluster, server)),
  ];
  return [...new Set(sentences)];
}

/** The same while its glusterd is stopped. The others must be known and agree, and have the bricks that take over from its own. */
export function closedRetryGates(step: StepOf<'restart-glusterd'>, cluster: Cluster): string[] {
  const others = poolWith(cluster, step.uuid).filter(({ uuid }) => uuid !== step.uuid);
  const server = serverNamed(cluster, step.server);
  const unknown = whyPoolUnknown(others, cluster.volumes);
  if (server === undefined || unknown !== null) return [unknown ?? `no recent data from ${step.server}`];
  if (others.length === 0 && step.copied.length > 0)
    return [`no running glusterd has ${step.server} as a peer`];
  const volumes = volumesIn(cluster, others);
  const sets = interruptedSets(step, cluster, server).filter(({ volume }) =>
    step.copied.some((each) => each.volume === volume.volume.name),
  );
  return [
    ...others.flatMap(describeInterruptedMoves),
    ...volumes.flatMap(({ volume }) => whyNotAsPlanned(step, others, volume.name) ?? []),
    ...volumes.flatMap((volume) => whyRebalancing(cluster, volume)),
    ...sets.flatMap(whyUnavailable),
  ];
}

/** Why the members cannot be compared, in one sentence; null if they can. */
export function whyPoolUnknown(
  pool: readonly PoolMember[],
  volumes: readonly ClusterVolume[],
): string | null {
  for (const { name, server } of pool) {
    if (server?.isFresh !== true || server.gluster === null)
      return `the state of glusterd on ${name} is unknown`;
    const unread = server.gluster.unread?.find((entry) => !isSavedByPeers({ server, entry }, volumes));
    if (unread !== undefined) return describeUnread(server.name, unread);
    const changing = server.gluster.volumes.find(
      ({ version, checksum }) => version === null || checksum === null,
    );
    if (changing !== undefined) return `the version of ${changing.name} on ${name} is unknown`;
  }
  return null;
}

export function volumesIn({ volumes }: Cluster, pool: readonly PoolMember[]): ClusterVolume[] {
  const names = new Set(pool.map(({ name }) => name));
  return volumes.filter(({ knownBy }) => knownBy.some((name) => names.has(name)));
}

/** The subvolumes whose bricks on the server restart. A glusterd that starts lacks its server quorum until enough peers have connected. */
export function interruptedSets(
  { copied }: StepOf<'restart-glusterd'>,
  cluster: Cluster,
  server: ClusterServer,
): SharedSet[] {
  return setsOn(cluster, server).filter(
    ({ volume: { volume }, set }) =>
      (needsServerQuorum(volume) || copied.some((each) => each.volume === volume.name)) &&
      set.bricks.some((member) => member.server?.name === server.name && member.isUp !== false),
  );
}

function whyMemberUnready({ name, server }: PoolMember, restarting: ClusterServer): string[] {
  const [gluster, own] = [server?.gluster, restarting.gluster];
  if (!gluster || own === null) return [];
  const isConnected =
    gluster === own || gluster.peers.some((peer) => peer.uuid === own.uuid && peer.isConnected);
  const isAlike = gluster.version === own.version && gluster.opVersion === own.opVersion;
  return [
    ...(isConnected ? [] : [`${name} is not connected to ${restarting.name}`]),
    ...(isAlike
      ? []
      : [`${name} and ${restarting.name} have different versions or op-versions of GlusterFS`]),
    ...(gluster.tlsProblems ?? []).flatMap(({ isOfGlusterd, isUsable, sentence }) =>
      isOfGlusterd && !isUsable ? `glusterd on ${name} could not connect again: ${sentence}` : [],
    ),
    ...describeInterruptedMoves({ name, server }),
  ];
}

function describeInterruptedMoves({ name, server }: Pick<PoolMember, 'name' | 'server'>): string[] {
  return (server?.gluster?.interruptedMoves ?? []).map(
    ({ path }) =>
      `${name}:${path} may have half-moved files, and a restart of glusterd can resume their move`,
  );
}

function whyNotAsPlanned(
  { server, copied }: StepOf<'restart-glusterd'>,
  pool: readonly PoolMember[],
  name: string,
): string | null {
  const all = configurationsIn(pool, name);
  const planned = copied.find(({ volume }) => volume === name);
  if (planned === undefined)
    return groupAlike(all).length > 1 ? `the servers have different configurations of ${name}` : null;
  const source = configurationFor(server, all, name);
  if (typeof source === 'string') return source;
  const isSame = source.version === planned.version && source.checksum === planned.checksum;
  return isSame ? null : `the configuration of ${name} has changed since the plan was written`;
}
