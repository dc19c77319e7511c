// The clients of a share as texts: addresses and networks, checked and in canonical notation. PURE.
import { sortedByText } from '../../lib/compare-text.ts';
import {
  formatNetwork,
  isWithinNetwork,
  type Network,
  networkAround,
  parseNetwork,
} from '../../lib/ip-network.ts';

/** Returns the clients sorted and in canonical notation. They must be valid. */
export function sortedClients(allow: readonly string[]): string[] {
  const networks = allow.flatMap((text) => parseNetwork(text) ?? []);
  return sortedByText(new Set(networks.map(formatNetwork)), (text) => text);
}

/** Returns why a share cannot have these clients, with the index of each problem. Empty if it can. */
export function clientProblems(allow: readonly string[]): { index: number; sentence: string }[] {
  const networks = allow.map(parseNetwork);
  return allow.flatMap((text, index) => {
    const sentence = whyNoNetwork(text) ?? whyNotInGluster(text) ?? whyCovered(index, allow, networks);
    return sentence === null ? [] : [{ index, sentence }];
  });
}

/** Returns why `text` is not an address or a network, in one sentence. Null if it is. */
export function whyNoNetwork(text: string): string | null {
  if (parseNetwork(text) !== null) return null;
  const [address = '', length = '', ...rest] = text.split('/');
  const alone = parseNetwork(address);
  const bits = /^\d+$/.test(length) ? Number(length) : Number.NaN;
  if (alone === null || rest.length > 0 || Number.isNaN(bits) || bits > alone.length)
    return `${text} is neither an address nor a network, such as 10.0.5.0/24`;
  return `${text} has bits beyond its prefix; the network is ${formatNetwork(networkAround(alone, bits))}`;
}

function whyNotInGluster(text: string): string | null {
  return text.includes(':') && text.includes('/')
    ? `${text}: GlusterFS does not accept IPv6 networks; list the addresses`
    : null;
}

function whyCovered(
  index: number,
  allow: readonly string[],
  networks: readonly (Network | null)[],
): string | null {
  const [text, network = null] = [allow[index], networks[index]];
  const other = allow.find((_, at) => {
    const outer = networks[at] ?? null;
    if (at === index || network === null || outer === null || !isWithinNetwork(network, outer)) return false;
    // Of two equal ones, the second is reported.
    return !isWithinNetwork(outer, network) || at < index;
  });
  if (other === undefined) return null;
  return text === other ? `${text} is listed twice` : `${text} is part of ${other}: leave one of the two out`;
}

/** Whether `allow` admits every address of `client`. */
export function coversClient(allow: readonly string[], client: string): boolean {
  const inner = parseNetwork(client);
  return allow.map(parseNetwork).some((outer) => inner && outer && isWithinNetwork(inner, outer));
}

/** Whether `client`, in canonical notation, is the address that no host has. */
export function isUnspecified(client: string): boolean {
  return client === '0.0.0.0' || client === '::';
}

/** Returns the clients in the notation of NFS-Ganesha. It takes `0.0.0.0` for all hosts, and drops an export with a prefix length of 0. */
export function clientsForGanesha(allow: readonly string[]): string[] {
  return allow
    .filter((client) => !isUnspecified(client))
    .flatMap((client) => (client === '0.0.0.0/0' ? ['0.0.0.0/1', '128.0.0.0/1'] : client));
}

/**
 * Returns the client in the notation of auth.allow. GlusterFS 10 accepts networks there but compares them incorrectly: 10.0.0.3/32 also lets
 * 10.0.0.4 in. Only whole addresses and `*` for whole numbers work, so other networks become up to 128 patterns.
 */
export function patternsOf(client: string): string[] {
  const network = parseNetwork(client);
  if (network === null || network.family === 6) return [client];
  const numbers = Math.ceil(network.length / 8);
  if (numbers === 0) return ['*'];
  const step = 1n << BigInt(32 - 8 * numbers);
  const count = 2 ** (8 * numbers - network.length);
  return Array.from({ length: count }, (_, at) => {
    const address = formatNetwork({ family: 4, first: network.first + BigInt(at) * step, length: 32 });
    return numbers === 4 ? address : `${address.split('.').slice(0, numbers).join('.')}.*`;
  });
}
