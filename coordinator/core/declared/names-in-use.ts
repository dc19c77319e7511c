// Finds names that Gluster itself uses for peers or bricks. Removing such a name from a declaration would break the volume, so it is
// refused. It is also refused while it is unknown which names are in use.
import {
  type DeclaredCluster,
  machinesOf,
  namesOf,
} from '../../../shared/model/declared/declared-cluster.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { whyVolumesUnknown } from '../cluster/unknown-volumes.ts';

/** Why `after` cannot replace `before`, one sentence for each name that Gluster still uses. */
export function namesStillInUse(
  before: DeclaredCluster | null,
  after: DeclaredCluster,
  cluster: Cluster,
): string[] {
  if (before === null) return [];
  const kept = new Set<string>(machinesOf(after).flatMap(namesOf));
  const users = usersOfNames(cluster);
  const unknown = whyUseUnknown(cluster);
  return machinesOf(before)
    .flatMap(namesOf)
    .filter((name) => !kept.has(name))
    .flatMap((name) => {
      const use = users.get(name);
      if (use !== undefined)
        return `${name} cannot be removed: ${use}; retire the server or replace its bricks first`;
      return unknown === null ? [] : `${name} cannot be removed: ${unknown}`;
    });
}

function whyUseUnknown(cluster: Cluster): string | null {
  if (!cluster.servers.some(({ isFresh, role }) => isFresh && role === 'server'))
    return 'no server is online to check whether GlusterFS uses it';
  const [why] = cluster.servers.flatMap((server) => whyVolumesUnknown(cluster, server) ?? []);
  return why === undefined ? null : `GlusterFS may use it, and ${why}`;
}

/** A use of each name, by the last report of each server; one is enough. */
function usersOfNames(cluster: Cluster): Map<string, string> {
  const users = new Map<string, string>();
  for (const { gluster } of cluster.servers) {
    for (const peer of gluster?.peers ?? []) {
      for (const name of peer.hostNames) users.set(name, 'a peer of the pool is known by it');
    }
  }
  for (const { gluster } of cluster.servers) {
    for (const volume of gluster?.volumes ?? []) {
      for (const { host, path } of volume.bricks) {
        users.set(host, `the brick ${host}:${path} of ${volume.name} was made with it`);
      }
    }
  }
  return users;
}
