// Chooses the host name of a new brick in Gluster. Clients receive the names of all bricks and resolve them themselves. A new brick is
// named like the others of its volume, so clients that reach those can reach it too.
import { normalizeAddress } from '../../../shared/lib/ip-address.ts';
import { networkAround, parseNetwork } from '../../../shared/lib/ip-network.ts';
import { memoize } from '../../../shared/lib/memoize.ts';
import type { HostName, ServerName } from '../../../shared/model/names.ts';
import { isHost, type NewBrick, placeOf } from '../../../shared/model/plan/brick-name.ts';
import type { Volume } from '../../../shared/model/volume/volume.ts';
import { brickSpec, type Cluster, serverNamed } from '../cluster/cluster.ts';
import { needsHostName } from './ipv6.ts';
import { knownNames, namesOfBricks } from './known-names.ts';
import { addressesOfHost, resolvedNames } from './resolved-names.ts';

export interface BrickHost {
  readonly host: HostName;
  /** Why clients that know the volume's other names may not know this one, in one sentence; null if they should. */
  readonly note: string | null;
}

/** The name of `server` in `volume`: its existing one, else the one most like those of the other servers. */
export function brickHost(cluster: Cluster, { name: volume, bricks }: Volume, server: ServerName): BrickHost {
  const found = serverNamed(cluster, server);
  const uuid = found?.gluster?.uuid;
  const own = bricks.find(({ peer }) => peer === uuid);
  if (own !== undefined) return { host: own.host, note: null };
  const { form, others } = usualNamesOf(bricks);
  const rank = (name: string): number => (formOf([name]) === form ? rankOf(name, others) : unfit);
  const isOwnNameUsual = bricks.some(({ host, peer }) => serverNamed(cluster, host)?.gluster?.uuid === peer);
  if (form === null || rank(server) === 0 || (rank(server) < unfit && isOwnNameUsual))
    return { host: server, note: null };
  const inOtherVolumes = uuid === undefined ? [] : namesOfBricks(cluster, uuid);
  const names = found === undefined ? [] : [...inOtherVolumes, ...knownNames(cluster, found)];
  const addressesOf = (host: string): string[] => addressesOfHost(resolvedNames(cluster), host);
  // Names that look alike can be in different networks.
  const remoteness = (name: string): number =>
    Math.min(unfit, ...addressesOf(name).map((address) => distance(address, others.flatMap(addressesOf))));
  const [best] = names
    .filter(isHost)
    .filter((name) => rank(name) < unfit && !needsHostName(name, found))
    .sort((a, b) => rank(a) - rank(b) || remoteness(a) - remoteness(b));
  if (best !== undefined && best !== (server as string)) return { host: best, note: null };
  const note = `the bricks of ${volume} are named like ${others[0]}, and no such name of ${server} is known: its brick is named ${server}, which every client must be able to resolve`;
  return { host: server, note };
}

/** Why `bricks` are not named as new bricks of `volume` should be, in one sentence; null if they are. */
export function whyMisnamed(cluster: Cluster, volume: Volume, bricks: readonly NewBrick[]): string | null {
  for (const brick of bricks) {
    const { host } = brickHost(cluster, volume, placeOf(brick).host);
    if (host !== brick.host) {
      return `${brickSpec(brick)} would be named otherwise than the bricks of ${volume.name} are: ${host}:${brick.path}`;
    }
  }
  return null;
}

/** The usual form of the host names, and those that have it. Cached, because one plan can add hundreds of bricks. */
const usualNamesOf = memoize((bricks: Volume['bricks']) => {
  const hosts = [...new Set<string>(bricks.map(({ host }) => host))];
  const form = formOf(hosts);
  return { form, others: hosts.filter((host) => formOf([host]) === form) };
});

type Form = 'address' | 'fully qualified name' | 'short name';

/** The form of most names; addresses only if there are no names. Null if there are no bricks. */
function formOf(hosts: readonly string[]): Form | null {
  const names = hosts.filter((host) => !isAddress(host));
  if (names.length === 0) return hosts.length === 0 ? null : 'address';
  const full = names.filter((name) => name.includes('.'));
  return 2 * full.length > names.length ? 'fully qualified name' : 'short name';
}

const unfit = 9;

/** How well `name` matches `others`, which have the same form; 0 is best. */
function rankOf(name: string, others: readonly string[]): number {
  if (isAddress(name)) return distance(name, others);
  if (others.some((other) => isOfSeries(name, other))) return 0;
  return others.some((other) => domainOf(other) === domainOf(name)) ? 1 : 2;
}

/** Whether the names differ in one number at most, as g1.net2.lan and g4.net2.lan do. */
function isOfSeries(name: string, other: string): boolean {
  const partsOf = (host: string): string[] => host.toLowerCase().split(/(\d+)/);
  const [parts, others] = [partsOf(name), partsOf(other)];
  const different = parts.flatMap((part, at) => (part === others[at] ? [] : at));
  // Every second part is a number.
  return parts.length === others.length && different.length <= 1 && different.every((at) => at % 2 === 1);
}

/** A server may have addresses in several networks; the one in the network of the other bricks is best. */
function distance(address: string, others: readonly string[]): number {
  const own = parseNetwork(address);
  if (own === null) return unfit;
  const lengths = own.family === 4 ? [24, 16, 8, 0] : [64, 48, 32, 0];
  const rank = lengths.findIndex((length) =>
    others.some((other) => {
      const network = parseNetwork(other);
      const isSame = network?.family === own.family;
      return isSame && networkAround(network, length).first === networkAround(own, length).first;
    }),
  );
  return rank < 0 ? unfit : rank;
}

function isAddress(name: string): boolean {
  return normalizeAddress(name) !== null;
}

function domainOf(name: string): string {
  return name.includes('.') ? name.slice(name.indexOf('.')).toLowerCase() : '';
}
