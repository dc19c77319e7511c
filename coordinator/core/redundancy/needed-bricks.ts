// The client quorum of a subvolume.
import { dataBricksPerSubvolume, type Volume } from '../../../shared/model/volume/volume.ts';

/**
 * How many bricks of a set must be up for writes. With three or more copies, the default of cluster.quorum-type is `auto`: a majority, or
 * half of them if `isFirstUp`, the first brick of the set, is among them. With two copies the default is one.
 */
export function neededBricks(volume: Volume, isFirstUp: boolean): number {
  const { replicaCount, options } = volume;
  if (volume.disperseCount > 0) {
    return Math.max(dataBricksPerSubvolume(volume), countIn(options['disperse.quorum-count']));
  }
  const quorum = options['cluster.quorum-type'] ?? (replicaCount > 2 ? 'auto' : 'none');
  if (quorum === 'fixed') return Math.max(1, countIn(options['cluster.quorum-count']));
  if (quorum !== 'auto') return 1;
  return isFirstUp ? Math.ceil(replicaCount / 2) : Math.floor(replicaCount / 2) + 1;
}

/** 0 if the option is not set. */
function countIn(value: string | undefined): number {
  return Number.parseInt(value ?? '0', 10) || 0;
}
