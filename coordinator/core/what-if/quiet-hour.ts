// An hour in which a synthetic pool only fills: no plan is open, and its hardware and bricks are as the core saw them last. Most decisions
// then need only the new space of the volumes, and not a new view of all servers, which takes most of the time in a large cluster.
import type { Cluster, ClusterVolume } from '../cluster/cluster.ts';
import type { GrowthConclusion } from '../cluster/conclusion.ts';
import { fullestOf, spaceOf } from '../cluster/space/volume-space.ts';
import type { State } from '../cluster/state.ts';
import { decideAlone } from '../decisions/decide-growth.ts';
import { leastFree } from './sample-pool.ts';
import type { SyntheticPool, SyntheticVolume } from './synthetic-pool.ts';
import type { Memory } from './synthetic-state.ts';

/** What the core saw when the pool had this revision. */
export interface Seen {
  readonly revision: number;
  readonly state: State;
  readonly cluster: Cluster;
}

/** The conclusions of the core about each volume of `pool` at `now` (ms since 1970); null if they need a new view of the cluster. */
export function concludeQuietly(
  pool: SyntheticPool,
  { revision, state, cluster }: Seen,
  memory: Memory,
  now: number,
): GrowthConclusion[] | null {
  if (pool.revision !== revision || !isQuiet(pool, memory)) return null;
  const current = { ...state, ...memory };
  const conclusions: GrowthConclusion[] = [];
  for (const [index, volume] of pool.volumes.entries()) {
    const seen = cluster.volumes[index];
    const conclusion =
      seen === undefined ? null : decideAlone(current, cluster, withSpace(seen, volume), now);
    if (conclusion === null) return null;
    conclusions.push(conclusion);
  }
  return conclusions;
}

/** Whether nothing but the space of the volumes can change a decision. The use of shares is only in the reports. */
function isQuiet({ servers, volumes }: SyntheticPool, { plans }: Memory): boolean {
  return (
    servers.every(({ silent }) => silent === null) &&
    volumes.every(({ shares }) => shares.length === 0) &&
    plans.values().every(({ status }) => status === 'done' || status === 'cancelled')
  );
}

/** `seen` with the present space of `volume`. */
function withSpace(seen: ClusterVolume, { shape, subvolumes: filled }: SyntheticVolume): ClusterVolume {
  const { volume } = seen;
  const subvolumes = seen.subvolumes.map((subvolume, index) => {
    const own = filled[index];
    const free = own === undefined ? 0 : (leastFree(own) ?? 0);
    const size = (subvolume.sizeBytes ?? 0) / shape.dataBricks;
    return { ...subvolume, freeBytes: free * shape.dataBricks, freePercent: (100 * free) / size };
  });
  return { ...seen, subvolumes, fullest: fullestOf(subvolumes), space: spaceOf(volume, subvolumes) };
}
