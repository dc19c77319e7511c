// Finds machines whose declared address is not among the interfaces that they report: a typing error, two machines that were mixed up, or
// an address that was removed. All other machines would use the wrong address.

import { normalizeAddress } from '../../../shared/lib/ip-address.ts';
import { memoize } from '../../../shared/lib/memoize.ts';
import type { DeclaredCluster } from '../../../shared/model/declared/declared-cluster.ts';
import { declaredAddressesOf } from '../../../shared/model/declared/storage-network.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import { seen } from '../../../shared/model/report/section.ts';
import { type Cluster, type ClusterServer, serverNamed } from '../cluster/cluster.ts';
import { listed } from '../cluster/wording.ts';

export interface UndeclaredAddress {
  readonly machine: ServerName;
  readonly address: string;
  /** A JSON pointer into the declaration. */
  readonly pointer: string;
  readonly sentence: string;
}

/** The wrong addresses of `declared`. Machines that are offline or do not report addresses are skipped. */
export function undeclaredAddresses(
  declared: DeclaredCluster,
  cluster: Cluster,
): readonly UndeclaredAddress[] {
  return (['servers', 'clients'] as const).flatMap((list) =>
    declared[list].flatMap((machine, index) =>
      declaredAddressesOf(machine).flatMap((address): UndeclaredAddress[] => {
        const { name } = machine;
        const own = addressesOf(serverNamed(cluster, name));
        if (own === null || hasAddress(own, address)) return [];
        const owner = ownersByAddress(cluster).get(normalizeAddress(address));
        // A client may be behind a router and use its address; glusterd needs an address of its own.
        if (list === 'clients' && owner === undefined) return [];
        const whose = owner === undefined ? '' : `, which is that of ${owner}`;
        const sentence = `${name} does not have the address ${address}${whose}; it has ${listed(own, 8) || 'none'}`;
        const key = address === machine.address ? 'address' : 'storage_address';
        return [{ machine: name, address, pointer: `/${list}/${index}/${key}`, sentence }];
      }),
    ),
  );
}

function addressesOf(server: ClusterServer | undefined): readonly string[] | null {
  return server?.isFresh ? seen(server.state.report.sections.addresses) : null;
}

/** The first machine with each address. */
const ownersByAddress = memoize(({ servers }: Cluster): ReadonlyMap<string | null, ServerName> => {
  const pairs = servers.flatMap((server) =>
    (addressesOf(server) ?? []).map((address) => [normalizeAddress(address), server.name] as const),
  );
  return new Map(pairs.reverse());
});

function hasAddress(own: readonly string[], address: string): boolean {
  const wanted = normalizeAddress(address);
  return own.some((each) => normalizeAddress(each) === wanted);
}
