// The names and addresses by which GlusterFS reaches each server. They can differ from the name of its agent: bare addresses, or names in
// a storage network.
import { compareText } from '../../../shared/lib/compare-text.ts';
import { memoize } from '../../../shared/lib/memoize.ts';
import type { HostName, PeerUuid, ServerName } from '../../../shared/model/names.ts';
import { isHost } from '../../../shared/model/plan/brick-name.ts';
import type { ClusterServer } from '../cluster/cluster.ts';
import { allMembersAmong } from '../cluster/members.ts';
import { type MergedVolume, mergeVolumes } from '../cluster/volume-reports.ts';
import { namesByPeer } from './known-names.ts';
import { addressesOfHost, resolvedNames } from './resolved-names.ts';
import { uuidOf } from './unclaimed-peers.ts';

/** The main host of each server is first. Servers without peers and bricks have no entry. */
export type GlusterHosts = ReadonlyMap<ServerName, readonly HostName[]>;

/** The hosts of each server's bricks, the most frequent first; then the one that its peers connect to, if that has another address. */
export const glusterHosts = memoize((servers: readonly ClusterServer[]): GlusterHosts => {
  const resolved = resolvedNames({ servers });
  const leadsElsewhere = (host: string, others: readonly string[]): boolean =>
    addressesOfHost(resolved, host).some((address) =>
      others.every((other) => !addressesOfHost(resolved, other).includes(address)),
    );
  const hostsOf = (server: ClusterServer, uuid: PeerUuid): readonly HostName[] => {
    const ofBricks = brickHostsOf(servers, uuid);
    const ofPeers = [...(namesByPeer(allMembersAmong(servers)).get(uuid) ?? [])].filter(isHost);
    const [primary] = ofPeers;
    if (primary === undefined) return ofBricks;
    if (ofBricks.length > 0) return leadsElsewhere(primary, ofBricks) ? [...ofBricks, primary] : ofBricks;
    // The first server of a pool gets its primary name by a reverse lookup, which need not work on all hosts.
    return ofPeers.includes(server.name) && !leadsElsewhere(primary, [server.name])
      ? [server.name]
      : [primary];
  };
  return new Map(
    servers.flatMap((server) => {
      const uuid = uuidOf(servers, server);
      const hosts = uuid === undefined ? [] : hostsOf(server, uuid);
      return hosts.length === 0 ? [] : [[server.name, hosts]];
    }),
  );
});

/** The hosts of the bricks of a peer, the most frequent first. */
export function brickHostsOf(servers: readonly ClusterServer[], uuid: PeerUuid): readonly HostName[] {
  return brickHostsIn(mergeVolumes(servers)).get(uuid) ?? [];
}

const brickHostsIn = memoize(
  (volumes: readonly MergedVolume[]): ReadonlyMap<PeerUuid, readonly HostName[]> => {
    const byPeer = Map.groupBy(
      volumes.flatMap(({ volume }) => volume.bricks),
      ({ peer }) => peer,
    );
    return new Map(
      [...byPeer].map(([peer, bricks]) => [
        peer,
        [...Map.groupBy(bricks, ({ host }) => host)]
          .sort(([a, ofA], [b, ofB]) => ofB.length - ofA.length || compareText(a, b))
          .map(([host]) => host),
      ]),
    );
  },
);
