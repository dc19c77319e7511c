// The clients that operators allow to mount a whole volume: declared hosts, addresses, networks and patterns. PURE.
import { Type } from 'typebox';
import { formatNetwork, parseNetwork } from '../../lib/ip-network.ts';
import { clientProblems, patternsOf } from '../share/share-clients.ts';

export const AllowedClient = Type.String({
  minLength: 1,
  maxLength: 253,
  pattern: '^[A-Za-z0-9.:*?_/-]+$',
  'x-kind': 'client',
});
export const mostAllowedClients = 1_000;

/** Why `client` cannot be allowed, or null. glusterd accepts any name, so a misspelt one would lock out a host. */
export function whyNoClient(client: string, declaredNames: ReadonlySet<string>): string | null {
  if (client.includes('/')) return clientProblems([client])[0]?.sentence ?? null;
  const isPattern = /[*?]/.test(client);
  return isPattern || declaredNames.has(client) || parseNetwork(client) !== null
    ? null
    : `${client} is not a declared host, an address, a network, or a pattern with * or ?`;
}

/** The entries of auth.allow for an address, a network or a pattern. */
export function entriesOfClient(client: string): string[] {
  const network = parseNetwork(client);
  return network === null ? [client] : patternsOf(formatNetwork(network));
}
