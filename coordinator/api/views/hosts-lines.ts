// The lines for /etc/hosts of a client without an agent, PURE. Whichever server it mounts from, it then connects to the bricks and to the
// rest of the pool by the names that GlusterFS has for them.
import { Type } from 'typebox';
import { isLoopbackAddress, normalizeAddress } from '../../../shared/lib/ip-address.ts';
import { memoize } from '../../../shared/lib/memoize.ts';
import { hostsEntriesOf } from '../../../shared/model/declared/storage-network.ts';
import type { ClusterVolume } from '../../core/cluster/cluster.ts';
import { allMembersAmong } from '../../core/cluster/members.ts';
import { namesByPeer } from '../../core/pool/known-names.ts';
import { poolOf } from '../../core/pool/pool.ts';
import { addressesOfHost, type ResolvedNames, resolvedNames } from '../../core/pool/resolved-names.ts';
import type { Current } from '../../loop/current.ts';

export const HostsLines = Type.Optional(
  Type.Array(Type.String(), {
    description:
      'For /etc/hosts of a GlusterFS client without DNS, the hosts of bricks first. A host with an unknown address is a comment.',
  }),
);

export const hostsLinesOf = memoize(({ state, cluster }: Current, real: ClusterVolume): string[] => {
  const resolved = resolvedNames(cluster);
  const declared = new Map(
    (state.declaration?.cluster.servers ?? [])
      .flatMap(hostsEntriesOf)
      .flatMap(({ address, names }) => names.map((name): [string, string[]] => [name, [address]])),
  );
  const peers = namesByPeer(allMembersAmong(cluster.servers));
  const ofBricks = new Set<string>(real.volume.bricks.map(({ host }) => host));
  const ofPool = poolOf(cluster, real).flatMap(({ uuid }) => [...(peers.get(uuid) ?? [])]);
  const names = [...new Set([...ofBricks, ...ofPool])].filter((name) => normalizeAddress(name) === null);
  const entries = names.flatMap((name) => {
    const addresses = usualAddresses(resolved, name) ?? declared.get(name);
    const unknown = ofBricks.has(name) ? ['# address unknown:'] : [];
    return (addresses ?? unknown).map((address) => ({ address, name }));
  });
  return [...Map.groupBy(entries, ({ address }) => address)].map(([address, all]) =>
    [address, ...all.map(({ name }) => name)].join(' '),
  );
});

/** The addresses that most servers find for `name`, without the loopback; undefined if there are none. */
function usualAddresses(resolved: ResolvedNames, name: string): string[] | undefined {
  const distinct = new Set(addressesOfHost(resolved, name));
  if (distinct.size < 2) return distinct.size === 0 ? undefined : [...distinct];
  const all = resolved.answersTo(name).flatMap(({ answer }) => answer.addresses);
  const votes = Map.groupBy(
    all.filter((address) => !isLoopbackAddress(address)),
    (address) => address,
  );
  const most = Math.max(...[...votes.values()].map(({ length }) => length));
  return [...votes].filter(([, { length }]) => length === most).map(([address]) => address);
}
