// Checks Mortar's reasons for refusing a change against the model of the cluster. PURE. A reason that is not in this table counts as
// untrue, so that a developer looks at it.
import { shapes } from '../cluster/volume.ts';
import {
  bricksOf,
  type Cluster,
  disksPerServer,
  hasCopies,
  membersOf,
  namesOf,
  rootDisk,
  type Volume,
} from './cluster-model.ts';

export const goals = ['grow', 'replace-brick', 'shrink'] as const;
export type Goal = (typeof goals)[number];

interface Truth {
  readonly words: RegExp;
  readonly isTrue: (volume: Volume, cluster: Cluster, isHealing: boolean) => boolean;
}

const truths: readonly Truth[] = [
  { words: /ha(s|ve) pending heals/, isTrue: (_, __, isHealing) => isHealing },
  { words: /^the removal of .* was started/, isTrue: ({ leaving }) => leaving !== null },
  { words: /is a distribute volume/, isTrue: (volume) => !hasCopies(volume) },
  {
    words: /is up, and .* has too few copies/,
    isTrue: ({ shape }) => shape !== 'replica 3' && shape !== 'distribute',
  },
  // An arbiter has no content, and fragments alone are no file.
  {
    words: /^the other bricks .* do not have all files of/,
    isTrue: ({ shape }, { wound }) => wound !== null && shape !== 'replica 3',
  },
  { words: /is sharded/, isTrue: ({ options }) => options['features.shard'] === 'on' },
  {
    words: /^its quota of .* more bricks do not help/,
    isTrue: ({ quotaDirectory }) => quotaDirectory === '/',
  },
  // The lists of the histories have only addresses, and no names of servers.
  { words: /^auth\.allow of .* does not list all servers/, isTrue: ({ options }) => 'auth.allow' in options },
  { words: /has only this subvolume$/, isTrue: ({ sets }) => sets.length === 1 },
  {
    words: /slot/,
    isTrue: (volume, cluster) => serversWithRoom(volume, cluster) < shapes[volume.shape].bricks,
  },
];

/**
 * Returns the reasons that are not true of `volume`, or a problem if there are no reasons at all. `isHealing` is whether Gluster itself
 * lists files to heal.
 */
export function findUntrue(
  reasons: readonly string[],
  volume: Volume,
  cluster: Cluster,
  isHealing: boolean,
): string[] {
  if (reasons.length === 0) return ['(no reason)'];
  return reasons.filter((reason) => {
    if (speaksOfWound(reason, cluster)) return false;
    const known = truths.filter(({ words }) => words.test(reason));
    return !known.some(({ isTrue }) => isTrue(volume, cluster, isHealing));
  });
}

function speaksOfWound(reason: string, cluster: Cluster): boolean {
  const { wound } = cluster;
  return wound !== null && namesOf(cluster, wound.server).some((name) => reason.includes(name));
}

/** Returns the number of members that have a disk without a brick of the volume. */
function serversWithRoom(volume: Volume, cluster: Cluster): number {
  return membersOf(cluster).filter((server) => {
    const taken = bricksOf(volume).filter((brick) => brick.server === server && brick.disk !== rootDisk);
    return new Set(taken.map(({ disk }) => disk)).size < disksPerServer;
  }).length;
}
