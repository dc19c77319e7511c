// The hosts that may have a file of a volume open without the knowledge of its bricks, and which of them a repair of waste can ask.
import type { ServerName } from '../../../shared/model/names.ts';
import type { GlusterMount } from '../../../shared/model/report/gluster-mount.ts';
import { seen } from '../../../shared/model/report/section.ts';
import { bricksOf, type Cluster, type ClusterServer, type ClusterVolume } from '../cluster/cluster.ts';
import { areClientsKnown, clientsOf } from './lost-clients.ts';

export interface WasteUsers {
  /** Without the servers of the bricks, whose own check includes their programs. */
  readonly asked: ServerName[];
  /** Names, addresses, or words for unknown ones. */
  readonly unchecked: string[];
}

export function wasteUsersOf(cluster: Cluster, volume: ClusterVolume): WasteUsers {
  const { name } = volume.volume;
  const holders = new Set(bricksOf(volume).map(({ server }) => server?.name));
  const mounting = cluster.servers.filter((host) => mountsOn(host, name).length > 0);
  // A program on a server of the pool can use libgfapi, and the bricks do not tell it from GlusterFS itself.
  const peers = cluster.servers.filter(
    (host) => volume.knownBy.includes(host.name) && !mounting.includes(host) && !holders.has(host.name),
  );
  const able = [...mounting, ...peers]
    .filter(
      (host) =>
        host.isFresh && (peers.includes(host) || mountsOn(host, name).some(({ openFiles }) => openFiles)),
    )
    .map((host) => host.name);
  const users = new Set([...mounting, ...peers, ...clientsOf(cluster, volume)].map((host) => host.name));
  return {
    asked: able.filter((host) => !holders.has(host)),
    unchecked: [
      ...[...users.difference(new Set(able))].sort(),
      ...(areClientsKnown(volume) ? [] : ['clients that no brick lists']),
    ],
  };
}

/** From its last report. */
export function mountsOn(host: ClusterServer | undefined, volume: string): GlusterMount[] {
  const mounts = host && seen(host.state.report.sections.mounts);
  return (mounts ?? []).filter((mount) => mount.volume === volume);
}
