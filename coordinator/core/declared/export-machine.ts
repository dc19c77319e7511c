// Exports the names and addresses of one host, such that a declaration of them changes nothing for GlusterFS.

import { compareText } from '../../../shared/lib/compare-text.ts';
import {
  isIpv6Address,
  isLoopbackAddress,
  normalizeAddress,
  whyUnreachable,
} from '../../../shared/lib/ip-address.ts';
import { memoize } from '../../../shared/lib/memoize.ts';
import type { DeclaredClient } from '../../../shared/model/declared/declared-cluster.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import type { NameResolution } from '../../../shared/model/report/network.ts';
import { networkOf } from '../clients/client-connections.ts';
import type { Cluster, ClusterServer } from '../cluster/cluster.ts';
import { listed } from '../cluster/wording.ts';
import { glusterHosts } from '../pool/gluster-hosts.ts';
import { namesInGluster } from '../pool/known-names.ts';
import { addressesOfHost, commonAddresses, resolvedNames } from '../pool/resolved-names.ts';
import { addressesOf } from '../reach/port-needs.ts';

/** The declaration of `server`, or a clause that says why there is none. The names in `taken` belong to other hosts. */
export function exportMachine(
  server: ClusterServer,
  cluster: Cluster,
  taken: ReadonlySet<string>,
): DeclaredClient | { why: string } {
  const { name } = server;
  const [host = name] = glusterHosts(cluster.servers).get(name) ?? [];
  const storage = normalizeAddress(host) === null ? addressOf(host, cluster) : { found: host };
  if ('why' in storage) {
    const [address, ...more] = addressesInCommonNetworks(server, cluster);
    const isNameless = host === name && addressesOfHost(resolvedNames(cluster), name).length === 0;
    return isNameless && address !== undefined && more.length === 0
      ? { name, address, aliases: [] }
      : storage;
  }
  const address = managementAddress(server, cluster, storage.found);
  const aliases = aliasesOf(server, address, cluster).filter((alias) => alias !== host && !taken.has(alias));
  if (host === name) return { name, address, aliases };
  const hasName = isName(host) && !taken.has(host);
  return {
    name,
    address,
    aliases,
    storage_address: storage.found,
    ...(hasName && { storage_name: host as ServerName }),
  };
}

/** The address of its name. If that has none, its only address in another network of the cluster, else `storage`. */
function managementAddress(server: ClusterServer, cluster: Cluster, storage: string): string {
  const named = addressOf(server.name, cluster);
  if ('found' in named) return named.found;
  const [other = storage, ...more] = addressesInCommonNetworks(server, cluster).filter(
    (address) =>
      networkOf(address) !== networkOf(storage) && isIpv6Address(address) === isIpv6Address(storage),
  );
  return more.length === 0 ? other : storage;
}

/** Leaves out bridges for containers: no other host is in their network, or others have the same address. */
function addressesInCommonNetworks(server: ClusterServer, cluster: Cluster): string[] {
  const own = addressesOf(server);
  return own.filter((address) => {
    const neighbours = addressesByNetwork(cluster).get(networkOf(address)) ?? [];
    return (
      own.length === 1 ||
      (neighbours.length > 1 && neighbours.indexOf(address) === neighbours.lastIndexOf(address))
    );
  });
}

const addressesByNetwork = memoize(({ servers }: Cluster) =>
  Map.groupBy(servers.flatMap(addressesOf), networkOf),
);

/** The address of `name` that all servers agree on, or a clause that says why there is none. */
function addressOf(name: string, cluster: Cluster): { found: string } | { why: string } {
  const { distinct, answersTo } = resolvedNames(cluster);
  const given = (distinct.get(name) ?? []).flatMap((answer) => withUsableAddresses(answer) ?? []);
  if (given.length === 0) return { why: 'no server resolves its name to an address that others could reach' };
  const common = commonAddresses(given).sort(compareText);
  const [found, ...more] = common;
  if (found === undefined) {
    const parts = answersTo(name).flatMap(({ server, answer }) => {
      const usable = withUsableAddresses(answer);
      return usable === null ? [] : `${listed(usable.addresses) || 'nothing'} on ${server}`;
    });
    return { why: `its name is ${listed(parts)}` };
  }
  return more.length > 0 ? { why: `its name has several addresses: ${listed(common)}` } : { found };
}

/** Null if a server resolves the name only to the loopback address, which does not show how others reach it. */
const withUsableAddresses = memoize((answer: NameResolution): NameResolution | null => {
  const addresses = answer.addresses.filter((address) => whyUnreachable(address) === null);
  return addresses.length === 0 && answer.addresses.some(isLoopbackAddress) ? null : { ...answer, addresses };
});

/** The other names of this server in Gluster, if they have the same address. */
function aliasesOf({ name, gluster }: ClusterServer, address: string, cluster: Cluster): ServerName[] {
  return (gluster === null ? [] : namesInGluster(cluster, gluster.uuid))
    .filter((each) => each !== name && isName(each))
    .filter((each) => {
      const found = addressOf(each, cluster);
      return 'found' in found && found.found === address;
    })
    .sort(compareText) as ServerName[];
}

/** Peers may be known by an address or a name in capitals, which cannot be declared. */
function isName(text: string): boolean {
  return /^[a-z0-9]([a-z0-9.-]*[a-z0-9])?$/.test(text) && !/^[0-9.]+$/.test(text);
}
