// Model of a GlusterFS cluster from the view of its administrators: the commands so far and their results. PURE: each step of a history
// creates a new model, and the next step is drawn from those that are possible in it.
import { present } from '../../../../shared/lib/assert.ts';
import type { Random } from '../../../simulation/random.ts';
import { type Shape, shapes } from '../cluster/volume.ts';
import { addressIn, glusterNetwork, nameIn } from '../host/addresses.ts';
import { serverName } from '../host/lab-record.ts';
import { hasBricksOnRoot } from '../layout.ts';
import { acceptsAddresses, type Site } from './site.ts';

/** The ways to write a server's name: `gluster1`, `g1`, `gluster1.storage.example.org`, `GLUSTER1` or `10.77.3.1`. */
export const spellings = ['name', 'short', 'long', 'upper', 'address'] as const;
export type Spelling = (typeof spellings)[number];

export interface Brick {
  /** Index of its server, from 1. */
  readonly server: number;
  /** Index of its disk on that server, from 1, or `rootDisk`. */
  readonly disk: number;
  /** As passed to Gluster. */
  readonly host: string;
  readonly path: string;
}

export interface Volume {
  readonly name: string;
  readonly shape: Shape;
  /** Common prefix of its brick directories. */
  readonly stem: string;
  /** Its subvolumes, in Gluster's order. */
  readonly sets: readonly (readonly Brick[])[];
  readonly options: Readonly<Record<string, string>>;
  /** The directory that has a quota, if any. */
  readonly quotaDirectory?: string;
  /** Index of the subvolume whose removal was started, and neither committed nor stopped. */
  readonly leaving: number | null;
}

/** Damage that exists until it is repaired. Mortar must report it, and may refuse changes because of it. */
export interface Wound {
  /** Index of the server, from 1. */
  readonly server: number;
  /** Index of the new, empty disk; null if glusterd has lost its identity. */
  readonly disk: number | null;
}

export interface Cluster extends Site {
  readonly subnet: number;
  readonly spelling: Spelling;
  /** Whether each server is in the pool, in order. */
  readonly isMember: readonly boolean[];
  readonly volumes: readonly Volume[];
  readonly wound: Wound | null;
  /** Number of bricks created so far, which gives each one an unused directory. */
  readonly made: number;
}

/** A command that root runs on a server. */
export interface Command {
  /** Index of the server, from 1. */
  readonly on: number;
  readonly line: string;
}

export interface Step {
  readonly commands: readonly Command[];
  /** The cluster after all commands have succeeded. */
  readonly after: Cluster;
}

/** Draws a step of one kind; null if none is possible in the current cluster. */
export type DrawStep = (cluster: Cluster, random: Random) => Step | null;

export const disksPerServer = 3;
export const rootDisk = 0;

export function foundCluster(site: Site, subnet: number, random: Random): Cluster {
  const possible = spellings.filter((spelling) =>
    spelling === 'address' ? acceptsAddresses(site) : site.layout.hosts === 'names',
  );
  return {
    ...site,
    subnet,
    spelling: random.pick(possible),
    isMember: Array.from({ length: site.servers }, () => true),
    volumes: [],
    wound: null,
    made: 0,
  };
}

/** Returns the name of `server` as the site writes it, or in the given spelling. */
export function spell(cluster: Cluster, server: number, as: Spelling = cluster.spelling): string {
  const network = glusterNetwork(cluster.layout);
  const name = nameIn(network, server);
  switch (as) {
    case 'name':
      return name;
    case 'short':
      return `g${server}`;
    case 'long':
      return `${name}.storage.example.org`;
    case 'upper':
      return name.toUpperCase();
    case 'address':
      return addressIn(network, cluster, server);
  }
}

/** Returns all names that Mortar may use for a server. */
export function namesOf(cluster: Cluster, server: number): string[] {
  return [serverName(server), spell(cluster, server), spell(cluster, server, 'address')];
}

export function specOf({ host, path }: Pick<Brick, 'host' | 'path'>): string {
  return `${host}:${path}`;
}

export function bricksOf({ sets }: Volume): readonly Brick[] {
  return sets.flat();
}

export function membersOf({ isMember }: Cluster): number[] {
  return isMember.flatMap((is, at) => (is ? [at + 1] : []));
}

/** A member of the pool without damage. */
export function soundMemberOf(cluster: Cluster): number {
  return membersOf(cluster).find((server) => server !== cluster.wound?.server) ?? 1;
}

export function hasCopies({ shape }: Volume): boolean {
  return shape !== 'distribute';
}

/** Returns a random volume that satisfies `isMeant`. Null if there is none, or if the cluster is damaged, which must be repaired first. */
export function pickVolume(
  { volumes, wound }: Cluster,
  random: Random,
  isMeant: (volume: Volume) => boolean = () => true,
): Volume | null {
  const meant = wound === null ? volumes.filter(isMeant) : [];
  return meant.length === 0 ? null : random.pick(meant);
}

/**
 * Returns the cluster after adding a subvolume to `volume`, on random servers and a random disk. Subvolumes may share a disk, as on small
 * sites.
 */
export function withSet(cluster: Cluster, volume: Volume, random: Random): Cluster {
  const disk = random.between(1, disksPerServer);
  const servers = random.shuffled(membersOf(cluster)).slice(0, shapes[volume.shape].bricks);
  const set = servers.map((server, at) =>
    brickOn(cluster, { server, disk }, `${volume.stem}${cluster.made + at}`),
  );
  return withVolume(
    { ...cluster, made: cluster.made + set.length },
    { ...volume, sets: [...volume.sets, set] },
  );
}

/** Returns a brick on the given disk, unless the layout has the bricks of that server on its root. */
export function brickOn(cluster: Cluster, place: Pick<Brick, 'server' | 'disk'>, directory: string): Brick {
  const host = spell(cluster, place.server);
  return hasBricksOnRoot(cluster.layout, place.server)
    ? { ...place, disk: rootDisk, host, path: `/srv/${directory}` }
    : { ...place, host, path: `/bricks/b${place.disk}/${directory}` };
}

export function volumeNamed({ volumes }: Cluster, name: string): Volume {
  return present(
    volumes.find((volume) => volume.name === name),
    `the volume ${name}`,
  );
}

/** Returns the cluster after replacing the volume with the name of `changed`. */
export function withVolume(cluster: Cluster, changed: Volume): Cluster {
  const volumes = cluster.volumes.map((volume) => (volume.name === changed.name ? changed : volume));
  return { ...cluster, volumes };
}
