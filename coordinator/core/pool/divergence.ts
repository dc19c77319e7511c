// Compares the configurations that the members of a pool have of one volume, and finds the server that has to give up its own.
import { sha256Hex } from '../../../shared/lib/hash.ts';
import { memoize } from '../../../shared/lib/memoize.ts';
import { isSharded, type Volume } from '../../../shared/model/volume/volume.ts';
import { describeVolumeType } from '../../../shared/model/volume/volume-type.ts';
import { brickSpec } from '../cluster/cluster.ts';
import type { PoolMember } from './pool.ts';

/** `volume` is undefined if the server does not have it. */
export interface Configuration {
  readonly server: string;
  readonly volume: Volume | undefined;
}

/** glusterd compares volumes by their names. */
export function configurationsIn(pool: readonly PoolMember[], name: string): Configuration[] {
  return pool.map((member) => ({
    server: member.name,
    volume: member.server?.gluster ? volumesByName(member.server.gluster.volumes).get(name) : undefined,
  }));
}

const volumesByName = memoize(
  (volumes: readonly Volume[]): ReadonlyMap<string, Volume> =>
    new Map(volumes.map((volume) => [volume.name, volume])),
);

/** Groups equal configurations, the rarest first. */
export function groupAlike(all: readonly Configuration[]): Configuration[][] {
  const groups = Map.groupBy(all, ({ volume }) => volume && generationOf(volume));
  return [...groups.values()].sort((a, b) => a.length - b.length);
}

/** Cached, because servers share equal volumes. */
const generationOf = memoize(
  ({ version, checksum, bricks }: Volume): string => `${version} ${checksum} ${hashOfBricks(bricks)}`,
);
const hashOfBricks = memoize((bricks: Volume['bricks']): string =>
  sha256Hex(bricks.map(brickSpec).join(' ')),
);

/** The only server that differs from all others, if these are at least two; null if it is unclear which is right. */
export function oddOneOf(all: readonly Configuration[]): string | null {
  const [odd = [], others = [], ...more] = groupAlike(all);
  return more.length === 0 && odd.length === 1 && others.length > 1 ? (odd[0]?.server ?? null) : null;
}

/**
 * The configuration that `server` can take from its peers, or why it must not, in one sentence. Clients that have mounted from it may
 * have written files which only its own configuration finds. An older one is no loss: glusterd replaces it at each connection.
 */
export function configurationFor(
  server: string,
  all: readonly Configuration[],
  name: string,
): Volume | string {
  const own = all.find((each) => each.server === server)?.volume;
  const [others = [], ...more] = groupAlike(all.filter((each) => each.server !== server));
  const theirs = others[0]?.volume;
  if (more.length > 0) return `the peers of ${server} have different configurations of ${name}`;
  if (theirs === undefined) return `only ${server} has ${name}, which may have been deleted or half created`;
  if (own === undefined) return theirs;
  if (own.id !== theirs.id) return `${server} has another volume called ${name} than its peers`;
  const isOlder = (own.version ?? Infinity) < (theirs.version ?? 0);
  return isOlder || structureOf(own) === structureOf(theirs)
    ? theirs
    : `${name} has other bricks, another type or another status on ${server}, so the configuration of its peers could hide files`;
}

function structureOf(volume: Volume): string {
  const bricks = volume.bricks.map(({ peer, path, isLeaving = false }) => [peer, path, isLeaving]);
  return JSON.stringify([describeVolumeType(volume), isSharded(volume), volume.status, bricks]);
}
