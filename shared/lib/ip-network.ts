// Networks as texts, PURE: a single address, or an address with a prefix length (10.0.0.0/24). Each network has exactly one text, so texts
// can be compared and safely passed to other programs.
import { normalizeAddress } from './ip-address.ts';

export interface Network {
  readonly family: 4 | 6;
  /** The first address as a number. */
  readonly first: bigint;
  /** The prefix length in bits. */
  readonly length: number;
}

const bitsOf = { 4: 32, 6: 128 } as const;

/** Parses `text`. Returns null if it is invalid or has bits beyond its prefix (10.0.0.7/24). */
export function parseNetwork(text: string): Network | null {
  const [addressText = '', lengthText, ...rest] = text.split('/');
  const address = parseAddress(addressText);
  if (address === null || rest.length > 0) return null;
  const { family } = address;
  if (lengthText === undefined) return { ...address, length: bitsOf[family] };
  if (!/^(0|[1-9]\d{0,2})$/.test(lengthText) || Number(lengthText) > bitsOf[family]) return null;
  const length = Number(lengthText);
  return firstOf(address.first, family, length) === address.first ? { ...address, length } : null;
}

/** Returns the only text of `network`. A single address has no prefix. */
export function formatNetwork({ family, first, length }: Network): string {
  const address = family === 4 ? formatIpv4(first) : formatIpv6(first);
  return length === bitsOf[family] ? address : `${address}/${length}`;
}

/** Returns the network with a prefix of `length` bits that contains `inner`. */
export function networkAround(inner: Network, length: number): Network {
  return { family: inner.family, first: firstOf(inner.first, inner.family, length), length };
}

/** Returns the last address of a network as a number. */
export function lastOf({ family, first, length }: Network): bigint {
  return first + (1n << BigInt(bitsOf[family] - length)) - 1n;
}

/** Whether `outer` contains all of `inner`. */
export function isWithinNetwork(inner: Network, outer: Network): boolean {
  return (
    inner.family === outer.family &&
    inner.length >= outer.length &&
    networkAround(inner, outer.length).first === outer.first
  );
}

/** Returns the first of `addresses` that shares the most leading bytes of a network with `target`. Null if none is of its family. */
export function nearestAddress(addresses: readonly string[], target: string): string | null {
  const wanted = parseAddress(target);
  let nearest: { address: string; distance: number } | null = null;
  for (const address of addresses) {
    const own = parseAddress(address);
    if (own === null || own.family !== wanted?.family) continue;
    const distance = Math.ceil((own.first ^ wanted.first).toString(16).length / 2);
    if (nearest === null || distance < nearest.distance) nearest = { address, distance };
  }
  return nearest?.address ?? null;
}

/** Returns the key for limits per caller. For IPv6 it is the /64 network, because one host can use all addresses in it. */
export function callerNetwork(address: string): string {
  // Sockets for both address families report IPv4 addresses in this form.
  const network = parseNetwork(address.replace(/^::ffff:(?=\d+\.)/, ''));
  if (network === null) return address;
  return formatNetwork(network.family === 6 ? networkAround(network, 64) : network);
}

function parseAddress(text: string): Omit<Network, 'length'> | null {
  const normal = normalizeAddress(text);
  if (normal === null) return null;
  if (normal.includes(':')) return { family: 6, first: parseIpv6(normal) };
  const first = normal.split('.').reduce((sum, part) => sum * 256n + BigInt(part), 0n);
  return { family: 4, first };
}

/** Expects a normalised text, which has at most one `::` and no dots. */
function parseIpv6(normal: string): bigint {
  const [head = [], tail = []] = normal.split('::').map((half) => half.match(/[^:]+/g) ?? []);
  const parts = [...head, ...Array<string>(8 - head.length - tail.length).fill('0'), ...tail];
  return parts.reduce((sum, part) => sum * 65_536n + BigInt(`0x${part}`), 0n);
}

function firstOf(address: bigint, family: 4 | 6, length: number): bigint {
  const rest = BigInt(bitsOf[family] - length);
  return (address >> rest) << rest;
}

function formatIpv4(value: bigint): string {
  return [24n, 16n, 8n, 0n].map((shift) => String((value >> shift) & 255n)).join('.');
}

function formatIpv6(value: bigint): string {
  const parts = Array.from({ length: 8 }, (_, index) =>
    ((value >> BigInt(112 - 16 * index)) & 65_535n).toString(16),
  );
  return normalizeAddress(parts.join(':')) ?? parts.join(':');
}
