// Builds the roster of servers that agents may probe, from all reports: their names, the ports of their bricks, and which servers share
// sets or volumes. Clients probe servers too, which reveals blocked connections on their side. Clients themselves have no ports to probe.
import { canonicalJson } from '../../../../shared/lib/canonical-json.ts';
import { sha256Hex } from '../../../../shared/lib/hash.ts';
import { dayMs } from '../../../../shared/lib/time.ts';
import {
  mostRosterPorts,
  mostRosterServers,
  mostRosterShares,
  type Roster,
  type RosterServer,
} from '../../../../shared/model/mesh/roster.ts';
import type { ServerName } from '../../../../shared/model/names.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import { heardAt } from './evidence.ts';

const forgottenMs = 7 * dayMs;

/** The roster of `cluster`; it has the same generation if servers, ports and shares are the same. */
export function makeRoster(cluster: Cluster, epoch: number): Roster {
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
        ports: numbersOf(ports, name).slice(0, mostRosterPorts),
        sets: numbersOf(sets, name).slice(0, mostRosterShares),
        volumes: numbersOf(volumes, name).slice(0, mostRosterShares),
      }),
    );
  return { epoch, generation: sha256Hex(canonicalJson(servers)).slice(0, 16), servers };
}

function addTo(groups: Map<ServerName, Set<number>>, name: ServerName, value: number): void {
  groups.set(name, (groups.get(name) ?? new Set<number>()).add(value));
}

function numbersOf(groups: ReadonlyMap<ServerName, ReadonlySet<number>>, name: ServerName): number[] {
  return [...(groups.get(name) ?? [])].sort((a, b) => a - b);
}
