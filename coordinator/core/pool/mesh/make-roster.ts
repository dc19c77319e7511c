// Builds the roster of servers that agents may probe, from all reports: their hosts, the ports of their bricks, and which servers share
// sets or volumes. Clients probe servers too, which reveals blocked connections on their side. Clients themselves have no ports to probe.
import { canonicalJson } from '../../../../shared/lib/canonical-json.ts';
import { sha256Hex } from '../../../../shared/lib/hash.ts';
import { dayMs } from '../../../../shared/lib/time.ts';
import type { DeclaredCluster } from '../../../../shared/model/declared/declared-cluster.ts';
import { storageHosts } from '../../../../shared/model/declared/storage-network.ts';
import {
  mostRosterHosts,
  mostRosterPorts,
  mostRosterServers,
  mostRosterShares,
  type Roster,
  type RosterServer,
} from '../../../../shared/model/mesh/roster.ts';
import type { ServerName } from '../../../../shared/model/names.ts';
import { type Cluster, serverNamed } from '../../cluster/cluster.ts';
import { brickHostsOf, glusterHosts } from '../gluster-hosts.ts';
import { uuidOf } from '../unclaimed-peers.ts';
import { heardAt } from './evidence.ts';

const forgottenMs = 7 * dayMs;

/** The roster of `cluster`; it has the same generation if servers, ports and shares are the same. */
export function makeRoster(cluster: Cluster, epoch: number, declared?: DeclaredCluster): Roster {
  const sets = new Map<ServerName, Set<number>>();
  const volumes = new Map<ServerName, Set<number>>();
  const ports = new Map<ServerName, Set<number>>();
  let setsSeen = 0;
  for (const [ordinal, volume] of cluster.volumes.entries()) {
    for (const subvolume of volume.subvolumes) {
      for (const { server, seen } of subvolume.bricks) {
        if (server === null) continue;
        addTo(sets, server.name, setsSeen);
        addTo(volumes, server.name, ordinal);
        // For an offline server the last known ports are used, because the others should find out whether they respond.
        if (seen?.isUp === true && seen.port !== null) addTo(ports, server.name, seen.port);
      }
      setsSeen += 1;
    }
  }
  const servers = cluster.servers
    .filter((server) => server.role === 'server' && cluster.now - heardAt(server) < forgottenMs)
    .slice(0, mostRosterServers)
    .map(
      ({ name }): RosterServer => ({
        name,
        ...hostsToProbe(cluster, declared, name),
        ports: numbersOf(ports, name).slice(0, mostRosterPorts),
        sets: numbersOf(sets, name).slice(0, mostRosterShares),
        volumes: numbersOf(volumes, name).slice(0, mostRosterShares),
      }),
    );
  return { epoch, generation: sha256Hex(canonicalJson(servers)).slice(0, 16), servers };
}

/** A declared storage network is probed before GlusterFS uses it. */
function hostsToProbe(
  { servers }: Cluster,
  declared: DeclaredCluster | undefined,
  name: ServerName,
): Pick<RosterServer, 'hosts' | 'brickHostCount'> {
  const used = glusterHosts(servers).get(name) ?? [];
  const wanted = (declared && storageHosts(declared).get(name)) ?? name;
  const hosts = wanted === name || used.includes(wanted) ? used : [...used, wanted];
  if (hosts.every((host) => host === name)) return {};
  const server = serverNamed({ servers }, name);
  const uuid = server && uuidOf(servers, server);
  const brickHostCount = uuid === undefined ? 0 : brickHostsOf(servers, uuid).length;
  return { hosts: hosts.slice(0, mostRosterHosts), ...(brickHostCount > 1 && { brickHostCount }) };
}

function addTo(groups: Map<ServerName, Set<number>>, name: ServerName, value: number): void {
  groups.set(name, (groups.get(name) ?? new Set<number>()).add(value));
}

function numbersOf(groups: ReadonlyMap<ServerName, ReadonlySet<number>>, name: ServerName): number[] {
  return [...(groups.get(name) ?? [])].sort((a, b) => a - b);
}
