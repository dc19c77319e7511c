// The space that shares may still take on the filesystems of a volume. Volumes with bricks on the same filesystem use the same free space, so
// the shares of all of them count.

import { memoize } from '../../../../shared/lib/memoize.ts';
import { isLimitedByPool } from '../../../../shared/model/report/thin-space.ts';
import type { Share } from '../../../../shared/model/share/share.ts';
import { dataBricksPerSubvolume } from '../../../../shared/model/volume/volume.ts';
import { type ClusterVolume, dataFilesystemsOf, type Promises, type Subvolume } from '../cluster.ts';
import { poolKeyOf } from './share-pools.ts';
import { sharesIn, shareUseOf } from './share-use.ts';

export function promisesAmong(
  volumes: readonly ClusterVolume[],
  shares: readonly Share[],
): (volume: ClusterVolume) => Promises {
  const sharing = new Set(shares.map(({ volume }) => volume));
  const own = new Map(
    volumes.filter(({ volume }) => sharing.has(volume.name)).map((each) => [each, promisedIn(each, shares)]),
  );
  const onFilesystems = new Map<string, Map<ClusterVolume, number>>();
  for (const [volume, bytes] of own) {
    // GlusterFS distributes files evenly.
    const perBrick = bytes / volume.subvolumes.length / dataBricksPerSubvolume(volume.volume);
    for (const place of volume.subvolumes.flatMap((each) => sourcesOfSpace(each))) {
      const known = onFilesystems.get(place) ?? new Map<ClusterVolume, number>();
      onFilesystems.set(place, known.set(volume, (known.get(volume) ?? 0) + perBrick));
    }
  }
  return (volume) => {
    const neighbours = new Set<ClusterVolume>();
    const takenBeside = (place: string): number => {
      const others = [...(onFilesystems.get(place) ?? [])].filter(
        ([each, bytes]) => each !== volume && bytes > 0,
      );
      for (const [each] of others) neighbours.add(each);
      return others.reduce((sum, [, bytes]) => sum + bytes, 0);
    };
    const taken = volume.subvolumes.map((subvolume) =>
      Math.max(0, ...sourcesOfSpace(subvolume).map(takenBeside)),
    );
    const beside = taken.reduce((sum, bytes) => sum + bytes, 0) * dataBricksPerSubvolume(volume.volume);
    return {
      bytes: Math.round((own.get(volume) ?? 0) + beside),
      beside: [...neighbours].map((each) => each.volume.name).sort(),
    };
  };
}

/** The filesystems of a subvolume as keys, or their pools: those of ZFS, and thin ones that have less free space. */
const sourcesOfSpace = memoize(({ bricks }: Subvolume): readonly string[] =>
  bricks.flatMap((brick) =>
    brick.filesystem && (brick.filesystem.zfsPool || isLimitedByPool(brick.filesystem))
      ? (poolKeyOf(brick) ?? [])
      : dataFilesystemsOf({ bricks: [brick] }),
  ),
);

/** What the clients of all `shares` of the volume may still write. A share whose use is unknown counts as empty. */
function promisedIn(volume: ClusterVolume, shares: readonly Share[]): number {
  return sharesIn(shares, volume.volume.name).reduce(
    (sum, { name, size }) => sum + Math.max(0, size - (shareUseOf(volume, name)?.usedBytes ?? 0)),
    0,
  );
}
