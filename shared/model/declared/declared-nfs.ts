// Checks the NFS gateways in cluster.toml beyond their schema. They export shares to clients without GlusterFS.

import { didYouMean } from '../../lib/did-you-mean.ts';
import { hostInUrl, whyUnreachable } from '../../lib/ip-address.ts';
import { formatNetwork, networkAround, parseNetwork } from '../../lib/ip-network.ts';
import { type PlacedProblem, problemAt } from '../../lib/json-pointer.ts';
import { shellWord } from '../../lib/shell-word.ts';
import type { ServerName } from '../names.ts';
import type { Share } from '../share/share.ts';
import { lockMountPoint } from '../volume/lock-mount-point.ts';
import type { DeclaredCluster } from './declared-cluster.ts';
import type { DeclaredNfs } from './declared-gateways.ts';

export const nfsPort = 2049;

/** Returns `10.0.5.100` for `10.0.5.100/24`. */
export function floatingHost(address: string): string {
  return address.replace(/\/.*/, '');
}

type Declared = Pick<DeclaredCluster, 'servers' | 'clients' | 'nfs'>;

/** Returns all problems of the table [nfs]. Empty if it can be applied. */
export function nfsProblems(cluster: Declared): PlacedProblem[] {
  const { nfs } = cluster;
  if (nfs === undefined) return [];
  const gateways = nfs.gateways.flatMap((name, index) => {
    const sentence =
      nfs.gateways.indexOf(name) === index ? whyNoGateway(name, cluster) : `${name} is named twice`;
    return problemAt(`/nfs/gateways/${index}`, sentence);
  });
  const sentence = nfs.address === undefined ? null : whyNotFloating(nfs.address, nfs, cluster);
  return [...gateways, ...problemAt('/nfs/address', sentence)];
}

/** Returns why the machine `name` cannot export shares, as a part of a sentence. Null if it can. */
export function whyNoGateway(
  name: ServerName,
  { servers, clients }: Pick<DeclaredCluster, 'servers' | 'clients'>,
): string | null {
  if (servers.some((server) => server.name === name)) return null;
  const whose = servers.find(({ aliases }) => aliases.includes(name));
  if (whose !== undefined) return `${name} is an alias: the server is ${whose.name}`;
  if (clients.some((client) => client.name === name))
    return `${name} is a client, and a gateway needs glusterd: choose one of the servers`;
  const names = servers.map((server) => server.name);
  return `no server ${name} is declared${didYouMean(name, names)}`;
}

function whyNotFloating(text: string, { gateways }: DeclaredNfs, cluster: Declared): string | null {
  const [address = '', length = ''] = text.split('/');
  const host = parseNetwork(address);
  if (host === null || Number(length) < 1 || Number(length) > 32)
    return `${text} is not an IPv4 address with the length of its network, such as 10.0.5.100/24`;
  const unreachable = whyUnreachable(address);
  if (unreachable !== null) return unreachable;
  const network = networkAround(host, Number(length));
  const last = network.first + (1n << BigInt(32 - network.length)) - 1n;
  if (host.first === network.first || host.first === last)
    return `${address} is the first or last address of the network ${formatNetwork(network)}, which no host can have`;
  const owner = [...cluster.servers, ...cluster.clients].find((machine) => machine.address === address);
  if (owner !== undefined)
    return `${address} is the address of ${owner.name}: choose an unused one, because it moves between the gateways`;
  if (gateways.length < 2) return 'an address that moves needs at least two gateways';
  const other = cluster.servers.find(
    (server) => gateways.includes(server.name) && server.address.includes(':'),
  );
  return other === undefined
    ? null
    : `the gateway ${other.name} has an IPv6 address, and the address can only move between gateways with IPv4 addresses`;
}

/**
 * Returns how a client mounts a share over NFS, from the common address or else from the first gateway: the command for its shell, as root,
 * and the line for its /etc/fstab. The client needs the package nfs-common. Null without gateways.
 */
export function nfsMount(
  { nfs, servers }: Pick<DeclaredCluster, 'servers' | 'nfs'>,
  { name }: Pick<Share, 'name'>,
): { readonly protocol: 'nfs'; readonly command: string; readonly fstab: string } | null {
  const floating = nfs?.address && floatingHost(nfs.address);
  const address = floating ?? servers.find((server) => server.name === nfs?.gateways[0])?.address;
  if (address === undefined) return null;
  const [source, place] = [`${hostInUrl(address)}:/${name}`, `/mnt/${name}`];
  return {
    protocol: 'nfs',
    command: `mkdir -p ${place} && ${lockMountPoint(place)} && mount -t nfs4 ${shellWord(source)} ${place}`,
    fstab: `${source} ${place} nfs4 defaults,_netdev,X-mount.mkdir 0 0`,
  };
}
