// Compiles the networks that may reach the ports of a machine: all declared machines and the allowed networks. Each network appears once,
// in normal form and sorted, so the same declaration gives the same bytes in any order.
import { sortedByText } from '../../../shared/lib/compare-text.ts';
import { formatNetwork, type Network, networkAround, parseNetwork } from '../../../shared/lib/ip-network.ts';
import { memoize } from '../../../shared/lib/memoize.ts';
import type { FirewallContent } from '../../../shared/model/configuration/bundle.ts';
import { type DeclaredCluster, machinesOf } from '../../../shared/model/declared/declared-cluster.ts';
import { declaredAddressesOf } from '../../../shared/model/declared/storage-network.ts';
import type { ServerName } from '../../../shared/model/names.ts';

/** The firewall of each machine; undefined if Mortar does not manage it. */
export function compileFirewall(
  cluster: DeclaredCluster,
): (machine: ServerName) => FirewallContent | undefined {
  const { firewall } = cluster;
  const allow = allowedNetworks(cluster);
  if (firewall === undefined || allow === null) return () => undefined;
  const servers = new Set<ServerName>(cluster.servers.map(({ name }) => name));
  return (machine) => {
    const gluster = servers.has(machine);
    const natsPort = firewall.nats_on.includes(machine) ? firewall.nats_port : null;
    // A client without any of these services has nothing to protect.
    return gluster || natsPort !== null ? { allow, gluster, natsPort } : undefined;
  };
}

/**
 * `cluster` with the addresses among `hosts` allowed. The usual ports between coordinators are never filtered, but they may use an external
 * NATS, or ports in the range of the bricks.
 */
export const allowingCoordinators = memoize(
  (cluster: DeclaredCluster, ...hosts: readonly string[]): DeclaredCluster => {
    const { firewall } = cluster;
    if (firewall === undefined || hosts.length === 0) return cluster;
    return { ...cluster, firewall: { ...firewall, allow: outermost([...firewall.allow, ...hosts]) } };
  },
);

/** The networks that may reach the ports of GlusterFS; null if Mortar does not manage the firewall. */
function allowedNetworks(cluster: DeclaredCluster): string[] | null {
  const { firewall } = cluster;
  if (firewall === undefined || !firewall.manage) return null;
  return outermost([...machinesOf(cluster).flatMap(declaredAddressesOf), ...firewall.allow]);
}

/** Those of `clients` that the firewall of the servers keeps from the ports of GlusterFS. */
export function blockedClients(cluster: DeclaredCluster, clients: readonly string[]): string[] {
  const isAllowed = allowedIn(cluster);
  return isAllowed === null ? [] : clients.filter((client) => !isAllowed(client));
}

const allowedIn = memoize((cluster: DeclaredCluster): ((client: string) => boolean) | null => {
  const allowed = allowedNetworks(cluster);
  if (allowed === null) return null;
  const isWithin = enclosingIn(allowed.flatMap((text) => parseNetwork(text) ?? []));
  return (client) => {
    const network = parseNetwork(client);
    return network !== null && isWithin(network, network.length);
  };
});

/** `texts` without networks that are within another, sorted: a set in nftables must not have overlapping ones. */
export function outermost(texts: readonly string[]): string[] {
  const networks = texts.flatMap((text) => parseNetwork(text) ?? []);
  const isWithin = enclosingIn(networks);
  const kept = networks.filter((network) => !isWithin(network, network.length - 1)).map(formatNetwork);
  return sortedByText(new Set(kept), (text) => text);
}

/** Returns whether one of `networks` with a prefix of at most `longest` bits contains a network. */
function enclosingIn(networks: readonly Network[]): (network: Network, longest: number) => boolean {
  const all = new Set(networks.map(formatNetwork));
  // Few prefix lengths are in use, but possibly thousands of networks.
  const lengths = [...new Set(networks.map(({ length }) => length))];
  return (network, longest) =>
    lengths.some((length) => length <= longest && all.has(formatNetwork(networkAround(network, length))));
}
