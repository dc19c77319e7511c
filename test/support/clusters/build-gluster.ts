// Builds the glusterd sections of a described cluster: the part of cluster-builder.ts for peers and volumes.

import type {
  AbsolutePath,
  PeerUuid,
  ServerName,
  VolumeId,
  VolumeName,
} from '../../../shared/model/names.ts';
import type { Gluster } from '../../../shared/model/report/gluster.ts';
import type { Volume } from '../../../shared/model/volume/volume.ts';
import type { ClusterSpec } from './cluster-spec.ts';

export function volumeIdOf(name: string): VolumeId {
  const digits = [...name].map((letter) => letter.charCodeAt(0).toString(16)).join('');
  return `aaaaaaaa-aaaa-4aaa-8aaa-${digits.padStart(12, '0').slice(-12)}` as VolumeId;
}

/** Returns the report of glusterd on `server`. */
export function glusterOf(cluster: ClusterSpec, server: string): Gluster {
  const pool =
    cluster.pools === undefined
      ? Object.keys(cluster.servers)
      : (cluster.pools.find((names) => names.includes(server)) ?? []);
  const others = pool.filter((name) => name !== server);
  return {
    uuid: uuidOf(cluster, server),
    version: '10.3',
    opVersion: 100_000,
    peers: others.map((name) => ({
      uuid: uuidOf(cluster, name),
      hostNames: [name],
      isConnected: true,
      isMember: true,
      state: 'Peer in Cluster',
    })),
    volumes: Object.keys(cluster.volumes)
      .map((name) => volumeOf(cluster, name))
      .filter(
        ({ bricks }) =>
          cluster.pools === undefined ||
          bricks.some(({ peer }) => [server, ...pool].some((name) => peer === uuidOf(cluster, name))),
      ),
    ...cluster.moves?.[server],
  };
}

/** Returns the volume with that name, as all servers of its pool report it. */
export function volumeOf(cluster: ClusterSpec, name: string): Volume {
  const spec = cluster.volumes[name];
  if (spec === undefined) throw new Error(`no volume ${name}`);
  const members = spec.members ?? 1;
  const isDisperse = spec.kind === 'disperse';
  return {
    id: volumeIdOf(name),
    name: name as VolumeName,
    kind: spec.kind,
    status: spec.status ?? 'started',
    replicaCount: isDisperse ? 1 : members,
    arbiterCount: spec.kind === 'arbiter' ? 1 : 0,
    disperseCount: isDisperse ? members : 0,
    redundancyCount: spec.redundancy ?? 0,
    bricks: spec.bricks.map((brick, index) => {
      const [host = '', path = ''] = brick.split(':');
      return {
        host: (spec.hosts?.[host] ?? host) as ServerName,
        path: `/bricks/${path}` as AbsolutePath,
        peer: uuidOf(cluster, host),
        isArbiter: spec.kind === 'arbiter' && index % members === members - 1,
        isLeaving: spec.leaving?.includes(brick) ?? false,
      };
    }),
    unsupported: spec.unsupported ?? [],
    options: {
      ...(spec.reserve === null ? {} : { 'storage.reserve': spec.reserve ?? '0.000000000000001' }),
      // Most tests are not about who may mount it.
      ...(spec.isUndeclaredOpen || spec.options?.['auth.allow'] ? {} : { 'user.mortar-hosts': '*' }),
      ...spec.options,
    },
    rebalance: { taskId: null, status: 'not-started', failures: 0, skipped: 0, ...spec.rebalance },
    version: 2 + spec.bricks.length,
    checksum: 1000 + spec.bricks.length,
  };
}

const uuidAt = (position: number) =>
  `00000000-0000-4000-8000-${position.toString(16).padStart(12, '0')}` as PeerUuid;

/** Cached, because each report needs the ID for each brick. */
const numberedUuids = new Map<string, PeerUuid>();

export function uuidOf({ servers }: ClusterSpec, server: string): PeerUuid {
  const known = numberedUuids.get(server);
  if (known !== undefined) return known;
  // Derived from the number in the name, so the IDs of the other servers do not change when one leaves.
  const own = /^gluster(\d+)$/.exec(server)?.[1];
  if (own === undefined) return uuidAt(1000 + Object.keys(servers).sort().indexOf(server));
  const uuid = uuidAt(Number(own));
  numberedUuids.set(server, uuid);
  return uuid;
}
