// The trial of an expanded volume, as its verb sees it. The simulation replaces it.
import type { VolumeInfo } from '../../gluster/parse-volume-info.ts';
import type { HostEdges } from '../../host/host-edges.ts';
import type { Sample } from './read-sample.ts';

export interface Trial extends Sample {
  /** For each subvolume that was tried: null if it has stored the file, else its refusal. */
  readonly refusals: readonly (string | null)[];
}

/** Writes to the subvolumes of the bricks from the position `writesFrom` on. Throws if a mount fails, or misses a brick. */
export type TryVolume = (
  volume: VolumeInfo,
  writesFrom: number,
  edges: Pick<HostEdges, 'filesystem' | 'storeDirectory' | 'runCommand'>,
) => Promise<Trial>;
