// Finds the bricks and sets in the volfile of a client by the type of each translator. PURE. Options put other translators between them,
// and the name of a volume can look like that of any translator.
import type { VolumeInfo } from './parse-volume-info.ts';

export interface GraphBrick {
  /** The names of its translator, and of that of its set. On a distributed volume, both are the same. */
  readonly client: string;
  readonly subvolume: string;
  /** HOST:PATH */
  readonly spec: string;
  readonly isArbiter: boolean;
  /** Set while a removal moves the files of its subvolume away. */
  readonly isLeaving?: true;
}

export interface ClientGraph {
  /** The translator that clients use, and the one that joins the subvolumes, which also shows shards. */
  readonly top: string;
  readonly distribute: string;
  /** In the order of the volume. */
  readonly bricks: readonly GraphBrick[];
}

const setTypes: readonly string[] = ['cluster/replicate', 'cluster/disperse'];
const distributeTypes: readonly string[] = ['cluster/distribute', 'cluster/nufa', 'cluster/switch'];

export function parseGraph(volfile: string): ClientGraph {
  const translators = volfile.split(/^end-volume$/m).flatMap((paragraph) => {
    const field = (key: string): string => new RegExp(`^\\s*${key} (.+)$`, 'm').exec(paragraph)?.[1] ?? '';
    const name = field('volume');
    return name === ''
      ? []
      : [{ name, type: field('type'), children: field('subvolumes').split(' '), field }];
  });
  const setOf = new Map(
    translators.flatMap((set) =>
      setTypes.includes(set.type) ? set.children.map((child) => [child, set]) : [],
    ),
  );
  const leaving = new Set(
    translators.flatMap(({ field }) => field('option decommissioned-bricks').split(/[ ,]/)),
  );
  // A volfile has each translator after its children.
  for (const { name, children } of translators.toReversed())
    if (leaving.has(name)) for (const child of children) leaving.add(child);
  const bricks = translators.flatMap(({ name, type, field }): GraphBrick[] => {
    const path = field('option remote-subvolume');
    // The snapshot daemon has no path.
    if (type !== 'protocol/client' || !path.startsWith('/')) return [];
    const set = setOf.get(name);
    const isLast = set?.children.at(-1) === name;
    if (isLast && set?.field('option thin-arbiter')) return [];
    const isArbiter = isLast && set?.field('option arbiter-count') === '1';
    return [
      {
        client: name,
        subvolume: set?.name ?? name,
        spec: `${field('option remote-host')}:${path}`,
        isArbiter,
        ...(leaving.has(name) && { isLeaving: true }),
      },
    ];
  });
  const top = translators.at(-1)?.name ?? '';
  return {
    top,
    distribute: translators.find(({ type }) => distributeTypes.includes(type))?.name ?? top,
    bricks,
  };
}

export function isGraphOf({ bricks }: ClientGraph, volume: VolumeInfo): boolean {
  const setSize = volume.disperseCount || volume.replicaCount;
  const sets = subvolumesIn({ bricks });
  return (
    bricks.length === volume.bricks.length &&
    volume.bricks.every(({ host, path, isArbiter }, at) => {
      const brick = bricks[at];
      const isInSet = brick?.subvolume === sets[Math.floor(at / setSize)];
      return isInSet && brick?.spec === `${host}:${path}` && brick.isArbiter === isArbiter;
    })
  );
}

export function subvolumesIn({ bricks }: Pick<ClientGraph, 'bricks'>): string[] {
  return [...new Set(bricks.map(({ subvolume }) => subvolume))];
}

/** The other bricks of the set of `own`, with its arbiter. */
export function partnersOf({ bricks }: Pick<ClientGraph, 'bricks'>, own: GraphBrick): GraphBrick[] {
  return bricks.filter(({ client, subvolume }) => subvolume === own.subvolume && client !== own.client);
}
