// Chooses the hosts of an installation, and says how ssh reaches them, PURE.
import { MortarError } from '../../../shared/lib/errors.ts';
import type { ServerView } from '../../api/views/server-view.ts';

export type KnownServer = Pick<ServerView, 'name' | 'agentVersion'> &
  Partial<Pick<ServerView, 'peerUuid' | 'peerList'>>;

/** Returns the members of pools that have no agent, by the names that their peers use. */
export function peersWithoutAgent(servers: readonly KnownServer[]): string[] {
  // A server whose glusterd is down reports no UUID.
  const known = new Set<unknown>(servers.flatMap(({ name, peerUuid }) => [name, peerUuid]));
  const peers = new Map(servers.flatMap(({ peerList }) => peerList ?? []).map((peer) => [peer.uuid, peer]));
  return [...peers.values()]
    .filter(({ uuid, hostNames }) => ![uuid, ...hostNames].some((each) => known.has(each)))
    .flatMap(({ hostNames }) => hostNames.slice(0, 1))
    .sort();
}

/** Returns the hosts whose agent is not `version`. In a pool of addresses, the names of servers may not resolve. */
export function outdatedHosts(servers: readonly KnownServer[], version: string, ownName: string): string[] {
  const peers = servers.flatMap(({ peerList }) => peerList ?? []);
  return servers
    .filter(({ agentVersion }) => agentVersion !== version)
    .map(({ name, peerUuid }) => {
      const hostNames = peers.flatMap((peer) => (peer.uuid === peerUuid ? peer.hostNames : []));
      return name === ownName || hostNames.includes(name) ? name : (hostNames[0] ?? name);
    });
}

/** Returns those `hosts` that are no known server, by its own name or one that its peers use. */
export function withoutJoined(hosts: readonly string[], servers: readonly KnownServer[]): string[] {
  const uuids = new Set(servers.map(({ peerUuid }) => peerUuid));
  const peers = servers.flatMap(({ peerList }) => peerList ?? []).filter(({ uuid }) => uuids.has(uuid));
  const names = new Set<string>([
    ...servers.map(({ name }) => name),
    ...peers.flatMap(({ hostNames }) => hostNames),
  ]);
  return hosts.filter((host) => !names.has(host.replace(/^.*@/, '').toLowerCase()));
}

/** Returns the argument for ssh. Throws MortarError('bad-input') for anything that ssh or a shell could take for more than a name. */
export function destinationOf(host: string, user?: string): string {
  const destination = user === undefined || host.includes('@') ? host : `${user}@${host}`;
  if (/^(\w[\w.-]*@)?(\w[\w.-]*|[\da-f]*:[\da-f]*:[\da-f:.]*)$/i.test(destination)) return destination;
  throw new MortarError(
    'bad-input',
    `invalid host "${destination}": expected HOST or USER@HOST; set ports and keys in ~/.ssh/config`,
  );
}
