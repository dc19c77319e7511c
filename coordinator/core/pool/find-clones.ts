// Finds servers whose glusterds have the same UUID, because one machine was copied from another after glusterd had run there. Gluster
// treats them as one server, so neither may be changed until one of them has a new identity.
import { compareText, sortedByText } from '../../../shared/lib/compare-text.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import type { ClusterServer } from '../cluster/cluster.ts';
import { listed } from '../cluster/wording.ts';

export interface Clones {
  /** Sorted by name; at least two. */
  readonly servers: readonly ServerName[];
  /** The one that no peer knows by its name, if the peers know all others; null if unknown. */
  readonly clone: ServerName | null;
  readonly sentence: string;
}

/** The groups of `servers` that share a UUID, by their last reports, sorted by first name. */
export function findClones(servers: readonly Pick<ClusterServer, 'name' | 'gluster'>[]): Clones[] {
  const byUuid = Map.groupBy(servers, ({ gluster }) => gluster?.uuid);
  const groups = [...byUuid].flatMap(([uuid, group]) => {
    if (uuid === undefined || group.length < 2) return [];
    const alike = group.map(({ name }) => name).sort(compareText);
    const sentence = `glusterd has the same UUID ${uuid} on ${listed(alike)}: one is a clone of the other`;
    const known = new Set(
      servers
        .flatMap(({ gluster }) => gluster?.peers ?? [])
        .flatMap((peer) => (peer.uuid === uuid ? peer.hostNames : [])),
    );
    const strangers = alike.filter((name) => !known.has(name));
    return [{ servers: alike, clone: strangers.length === 1 ? (strangers[0] ?? null) : null, sentence }];
  });
  return sortedByText(groups, (group) => group.servers.join());
}
