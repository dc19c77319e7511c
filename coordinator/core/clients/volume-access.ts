// Who may mount a directory of a volume, as its bricks decide by auth.allow and auth.reject. A plain list applies to every directory. A list
// with directories applies only to exactly those, so its entry for `/` admits no client to any other directory.

import { normalizeAddress } from '../../../shared/lib/ip-address.ts';
import { isWithinNetwork, networkAround, parseNetwork } from '../../../shared/lib/ip-network.ts';
import { type DeclaredCluster, machinesOf } from '../../../shared/model/declared/declared-cluster.ts';
import { hostsEntriesOf } from '../../../shared/model/declared/storage-network.ts';
import { isOptionOn, type Volume } from '../../../shared/model/volume/volume.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { resolvedNames } from '../pool/resolved-names.ts';
import { allowOption, readAllowList } from './allow-list.ts';
import { hostsAmong } from './client-connections.ts';

export const rejectOption = 'auth.reject';

interface HostList {
  readonly isPlain: boolean;
  readonly directories: ReadonlyMap<string, ReadonlySet<string>>;
}

export interface Access {
  readonly allow: HostList;
  readonly reject: HostList;
}

export function accessOf(options: Readonly<Record<string, string>>): Access {
  const read = (value: string): HostList => ({
    isPlain: !value.includes('('),
    directories: readAllowList(value),
  });
  return { allow: read(options[allowOption] || '*'), reject: read(options[rejectOption] ?? '') };
}

/** Whether this value of auth.allow lets any host mount the whole volume. `!web` admits all but one. */
export function admitsAll(value: string | undefined): boolean {
  const entries = readAllowList(value ?? '*').get('/') ?? new Set<string>();
  return entries.values().some((entry) => /^([.?]*\*[.?*]*$|!)|\/0$/.test(entry.trim()));
}

/** Whether any host can mount the volume. With TLS, bricks demand a certificate. */
export function isOpen(volume: Volume): boolean {
  return admitsAll(volume.options[allowOption]) && !isOptionOn(volume, 'server.ssl', false);
}

export function entriesFor({ isPlain, directories }: HostList, directory: string): ReadonlySet<string> {
  return directories.get(isPlain ? '/' : directory) ?? new Set();
}

/** `mayBe` decides for the names in auth.allow whose addresses are not in `known`. */
export function mayMount(
  { allow, reject }: Access,
  directory: string,
  address: string,
  known: KnownNames,
  mayBe: (name: string) => boolean = () => false,
): boolean {
  const isIn = (list: HostList, otherwise: (name: string) => boolean): boolean => {
    const entries = entriesFor(list, directory);
    return (
      entries.has(address) ||
      entries.values().some((entry) => matches(entry.trim(), address, known) ?? otherwise(entry))
    );
  };
  return isIn(allow, mayBe) && !isIn(reject, () => false);
}

/** Null for an unknown name. */
function matches(entry: string, address: string, known: KnownNames): boolean | null {
  if (entry.startsWith('!')) return matches(entry.slice(1), address, known) === false;
  if (/[*?]/.test(entry)) return matchesPattern(entry, address);
  if (entry.includes('/')) return isInNetwork(entry, address);
  const normal = normalizeAddress(entry);
  if (normal !== null) return normal === normalizeAddress(address);
  return known.get(entry.toLowerCase())?.includes(address) ?? null;
}

/** Follows all positions in the address at once. A regular expression would take too long for a pattern with many stars. */
function matchesPattern(pattern: string, address: string): boolean {
  let ends = [0];
  for (const char of pattern) {
    const [first] = ends;
    if (first === undefined) return false;
    ends =
      char === '*'
        ? Array.from({ length: address.length - first + 1 }, (_, at) => first + at)
        : ends.flatMap((at) => (at < address.length && (char === '?' || char === address[at]) ? at + 1 : []));
  }
  return ends.includes(address.length);
}

/** `network` may be a single address, and may have bits beyond its prefix. */
export function isInNetwork(network: string, address: string): boolean {
  const [first = '', length] = network.split('/');
  const [outer, inner] = [parseNetwork(first), parseNetwork(address)];
  if (outer === null || inner === null) return false;
  const bits = length === undefined ? outer.length : Number.parseInt(length, 10);
  return bits >= 0 && bits <= outer.length && isWithinNetwork(inner, networkAround(outer, bits));
}

/** The addresses of each host name. */
export type KnownNames = ReadonlyMap<string, readonly string[]>;

/** The names that are declared, that the servers resolve, or that have an agent. */
export function knownNames(declared: DeclaredCluster | undefined, cluster: Cluster): KnownNames {
  const known = new Map<string, readonly string[]>([['localhost', []]]);
  for (const { name, addresses } of hostsAmong(cluster.servers)) known.set(name, addresses);
  for (const [name, answers] of resolvedNames(cluster).distinct)
    known.set(
      name,
      answers.flatMap(({ addresses }) => addresses),
    );
  for (const { address, names } of declared === undefined ? [] : machinesOf(declared).flatMap(hostsEntriesOf))
    for (const name of names) known.set(name, [address]);
  return known;
}
