// Finds a brick and its volume by a name such as `gluster1:/bricks/b1/films`, without reading all bricks each time.
import { keepLast, memoize } from '../../../shared/lib/memoize.ts';
import { subvolumesOf, type Volume } from '../../../shared/model/volume/volume.ts';
import { brickSpec, type Cluster, type ClusterBrick, type ClusterVolume } from './cluster.ts';

export interface PlacedBrick {
  readonly volume: ClusterVolume;
  readonly member: ClusterBrick;
}

export function brickBySpec(cluster: Cluster, spec: string): PlacedBrick | undefined {
  const place = placesIn(cluster).get(spec);
  if (place === undefined) return undefined;
  const volume = cluster.volumes[place.volume];
  const member = volume?.subvolumes[place.subvolume]?.bricks[place.member];
  return volume && member && { volume, member };
}

const placesIn = memoize(({ volumes }: Cluster) => placesBySpec(...volumes.map(({ volume }) => volume)));

/** Cached with the layouts, which beats do not change. */
const placesBySpec = keepLast((...layouts: readonly Volume[]) => {
  const entries = layouts.flatMap((layout, volume) =>
    subvolumesOf(layout).flatMap((bricks, subvolume) =>
      bricks.map((brick, member) => [brickSpec(brick), { volume, subvolume, member }] as const),
    ),
  );
  return new Map(entries);
});
