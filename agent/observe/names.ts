// Reads this server's own addresses, and resolves the names of the pool with getaddrinfo, as glusterd does. A single server with a different
// hosts file makes Gluster commands fail on all servers.
import { promises as dns, type LookupAddress } from 'node:dns';
import { readFileSync } from 'node:fs';
import { describeError, systemCodeOf } from '../../shared/lib/errors.ts';
import { isLoopbackAddress, normalizeAddress, whyUnreachable } from '../../shared/lib/ip-address.ts';
import { keepLast } from '../../shared/lib/memoize.ts';
import type { ServerName } from '../../shared/model/names.ts';
import type { Gluster } from '../../shared/model/report/gluster.ts';
import type { NameResolution } from '../../shared/model/report/network.ts';
import { mostNames } from '../../shared/model/report/report.ts';
import { tryOrNull } from '../../shared/runtime/failures.ts';
import { mapAtMost } from '../../shared/runtime/map-at-most.ts';
import type { OneAtATime } from '../../shared/runtime/one-at-a-time.ts';
import type { Observer } from './observer.ts';

/** The resolver as an edge. */
export interface Resolver {
  /** Returns all addresses of `name`; throws an error with the code ENOTFOUND if the name does not exist. */
  lookup(name: string): Promise<string[]>;
  /** The addresses of this server's own interfaces. */
  localAddresses(): ReadonlySet<string>;
}

export const systemResolver: Resolver = {
  async lookup(name) {
    const found: LookupAddress[] = await dns.lookup(name, { all: true });
    return found.map(({ address }) => address);
  },
  localAddresses,
};

/** The two files are read often, and are almost always the same. */
const addressesIn = keepLast(parseLocalAddresses);

/** A slower resolver makes glusterd's own connections fail too. */
const lookupLimitMs = 5_000;
/** A lookup uses a thread of the pool that disk reads need as well. */
const maxLookups = 4;

export function observeNames(
  poolNames: () => readonly string[],
  resolver: Resolver,
  oneAtATime: OneAtATime,
): Observer<'names'> {
  return {
    // Enough for 2,000 names at 50 ms each. A resolver that hangs is abandoned sooner, see resolveAll.
    limitMs: 30_000,
    look: () => resolveAll(poolNames().slice(0, mostNames), resolver, oneAtATime),
  };
}

/** Returns all names of this server and its peers, and the `declared` names, sorted. `own` is included. */
export function namesOfPool(
  own: ServerName,
  gluster: Gluster | null,
  declared: readonly string[] = [],
): string[] {
  const names = new Set<string>([own, ...declared]);
  for (const peer of gluster?.peers ?? []) for (const name of peer.hostNames) names.add(name);
  for (const volume of gluster?.volumes ?? []) for (const brick of volume.bricks) names.add(brick.host);
  return [...names].sort();
}

async function resolveAll(
  names: readonly string[],
  resolver: Resolver,
  oneAtATime: OneAtATime,
): Promise<NameResolution[]> {
  const local = resolver.localAddresses();
  let hasHung = false;
  return mapAtMost(maxLookups, names, async (name) => {
    if (hasHung) return unresolved(name, 'not looked up, because the resolver does not respond');
    const key = `the resolver for ${name}`;
    try {
      return resolved(name, await oneAtATime.run(key, lookupLimitMs, () => resolver.lookup(name)), local);
    } catch (error) {
      if (oneAtATime.isOutstanding(key)) hasHung = true;
      return unresolved(name, systemCodeOf(error) === 'ENOTFOUND' ? null : describeError(error));
    }
  });
}

function resolved(name: string, addresses: readonly string[], local: ReadonlySet<string>): NameResolution {
  const isLoopback = addresses.some(isLoopbackAddress);
  return {
    name,
    addresses: [...new Set(addresses)].sort().slice(0, 64),
    error: null,
    isLocal: isLoopback || addresses.some((address) => local.has(address)),
    isLoopback,
  };
}

function unresolved(name: string, error: string | null): NameResolution {
  return {
    name,
    addresses: [],
    error: error === null ? null : error.slice(0, 256),
    isLocal: false,
    isLoopback: false,
  };
}

/**
 * Returns the current addresses of this machine, from /proc. Works without IPv6. Node uses netlink instead, which needs a socket type that
 * the agent is not allowed to open.
 */
export function localAddresses(): ReadonlySet<string> {
  return addressesIn(read('/proc/net/fib_trie'), read('/proc/net/if_inet6'));
}

/** As localAddresses, from the contents of /proc/net/fib_trie and /proc/net/if_inet6. */
export function parseLocalAddresses(fibTrie: string, ifInet6: string): ReadonlySet<string> {
  const ipv4 = fibTrie.matchAll(/\|-- ([\d.]+)\n\s+\/32 host LOCAL/g);
  const ipv6 = ifInet6.matchAll(/^[0-9a-f]{32}\b/gm);
  const written = [...ipv6].map(([digits]) => digits.replace(/(.{4})(?!$)/g, '$1:'));
  return new Set([...[...ipv4].map(([, address = '']) => address), ...written.map(normalize)]);
}

function normalize(address: string): string {
  return normalizeAddress(address) ?? address;
}

function read(path: string): string {
  return tryOrNull(() => readFileSync(path, 'utf8')) ?? '';
}

/** The limit of the section; a host with containers has one address per container network. */
const maxAddresses = 256;
/** The kernel responds at once. */
const addressesLimitMs = 5_000;

/** Observes the addresses at which other servers could reach this one. If a declared address is missing, two hosts were confused. */
export function observeAddresses({
  localAddresses,
}: Pick<Resolver, 'localAddresses'>): Observer<'addresses'> {
  return {
    limitMs: addressesLimitMs,
    look: async () =>
      [...localAddresses()]
        .filter((address) => whyUnreachable(address) === null)
        .sort()
        .slice(0, maxAddresses),
  };
}
