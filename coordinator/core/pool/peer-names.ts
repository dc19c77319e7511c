// The names by which the members of a pool know each other.

import { memoize } from '../../../shared/lib/memoize.ts';
import type { HostName, PeerUuid, ServerName } from '../../../shared/model/names.ts';
import type { Gluster } from '../../../shared/model/report/gluster.ts';
import type { ClusterServer } from '../cluster/cluster.ts';
import { stableList } from '../cluster/stable-list.ts';

/** A server without the parts that beats change. */
export interface PoolServer extends Pick<ClusterServer, 'name' | 'gluster'> {
  /** The name or address by which its peers are to know it. */
  readonly host: HostName;
}

export interface Misnamed {
  readonly by: PoolServer;
  readonly of: PoolServer;
}

/** Each member that another one does not know by its host, with the first such other one. Both need a glusterd. */
export function findMisnamed(members: readonly PoolServer[]): Misnamed[] {
  const identities = stableList(
    members.flatMap(({ name, host, gluster }) =>
      gluster === null ? [] : identityOf(gluster.peers, name, host, gluster.uuid),
    ),
  );
  const observers = new Map<ServerName, PoolServer>();
  for (const observer of members) {
    for (const { name } of observer.gluster === null ? [] : unknownTo(observer.gluster, identities)) {
      if (name !== observer.name && !observers.has(name)) observers.set(name, observer);
    }
  }
  return members.flatMap((of) => {
    const by = observers.get(of.name);
    return by === undefined ? [] : { by, of };
  });
}

interface Identity {
  readonly name: ServerName;
  readonly host: HostName;
  readonly uuid: PeerUuid;
}

const identityOf = memoize(
  (_: Gluster['peers'], name: ServerName, host: HostName, uuid: PeerUuid): Identity => ({ name, host, uuid }),
);

/** Cached, because a thousand servers each list a thousand peers. */
const unknownTo = memoize(({ peers }: Gluster, identities: readonly Identity[]): readonly Identity[] => {
  const places = placesByUuid(identities);
  const unknown: (Identity | null)[] = [...identities];
  for (const { uuid, hostNames } of peers)
    for (const [at, { host }] of places.get(uuid) ?? []) if (hostNames.includes(host)) unknown[at] = null;
  return unknown.filter((identity) => identity !== null);
});

const placesByUuid = memoize((identities: readonly Identity[]) =>
  Map.groupBy(identities.entries(), ([, { uuid }]) => uuid),
);
