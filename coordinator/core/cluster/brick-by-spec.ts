// Finds a brick and its volume by a name such as `gluster1:/bricks/b1/films`, without reading all bricks each time.

import { memoize } from '../../../shared/lib/memoize.ts';
import { brickSpec, bricksOf, type Cluster, type ClusterBrick, type ClusterVolume } from './cluster.ts';

export interface BrickOfVolume {
  readonly volume: ClusterVolume;
  readonly member: ClusterBrick;
}

export function brickBySpec(cluster: Cluster, spec: string): BrickOfVolume | undefined {
  return bricksBySpec(cluster).get(spec);
}

const bricksBySpec = memoize(
  ({ volumes }: Cluster) =>
    new Map(
      volumes.flatMap((volume) =>
        bricksOf(volume).map((member) => [brickSpec(member.brick), { volume, member }] as const),
      ),
    ),
);
