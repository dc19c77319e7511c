// The space of a volume before and after bricks are replaced, as stated in a plan. The size of a dead brick is unknown, so the other bricks
// of its set determine the space.
import { type BrickName, placeOf, slotPathOf } from '../../../shared/model/plan/brick-name.ts';
import type { Space } from '../../../shared/model/plan/plan.ts';
import type { Step } from '../../../shared/model/plan/step.ts';
import { dataBricksPerSubvolume, type Volume } from '../../../shared/model/volume/volume.ts';
import {
  brickSpec,
  type Cluster,
  type ClusterBrick,
  type ClusterVolume,
  type Subvolume,
} from '../cluster/cluster.ts';
import { slotAt } from '../cluster/cluster-index.ts';
import { brickSpace } from '../cluster/space/brick-space.ts';
import { viewSubvolume } from '../cluster/space/volume-space.ts';
import { noSpace } from '../placement/brick-set.ts';
import { droppedAmong, exchangesOf } from '../plans/exchanges.ts';

/** The space of the volumes together, with the new bricks of `steps` in place of the old ones. */
export function spaceWith(
  cluster: Cluster,
  volumes: readonly ClusterVolume[],
  steps: readonly Step[],
): Space {
  const exchanges = exchangesOf(steps);
  const space = { ...noSpace };
  for (const { volume, subvolumes } of volumes) {
    const own = exchanges.filter(({ volumeId }) => volumeId === volume.id);
    const news = new Map(own.map((each) => [brickSpec(each.old), placeOf(each.new)]));
    const copies = steps
      .filter((step) => step.kind === 'add-copies')
      .find(({ volumeId }) => volumeId === volume.id);
    const thirds = copies?.isArbiter === false ? copies.bricks.map(placeOf) : [];
    space.bricks += copies?.bricks.length ?? 0;
    const dropped = droppedAmong(subvolumes, steps);
    space.subvolumes += subvolumes.length - dropped.length;
    space.bricks += volume.bricks.length - dropped.flatMap(({ bricks }) => bricks).length;
    for (const { heldBytes } of dropped) space.freeBytes -= heldBytes ?? 0;
    for (const subvolume of subvolumes.filter((each) => !dropped.includes(each))) {
      const { sizeBytes, freeBytes } = subvolumeWith(
        cluster,
        volume,
        subvolume,
        news,
        thirds[subvolume.index],
      );
      space.sizeBytes += sizeBytes ?? 0;
      space.freeBytes += freeBytes ?? 0;
    }
  }
  return { ...space, freeBytes: Math.max(0, space.freeBytes) };
}

/** The subvolume by its known data bricks, with `news` in place of the bricks that are their keys, and with a `third` copy. */
function subvolumeWith(
  cluster: Cluster,
  volume: Volume,
  { index, bricks }: Subvolume,
  news: ReadonlyMap<string, BrickName>,
  third: BrickName | undefined,
): Subvolume {
  const data = bricks.filter(({ brick }) => !brick.isArbiter);
  // The data of the set moves to the new brick, so its fullest members determine what stays free there.
  const heldBytes = Math.max(0, ...data.map((member) => member.heldBytes ?? 0));
  const copyAt = (member: ClusterBrick, place: BrickName | undefined): ClusterBrick => {
    if (place === undefined) return member;
    const filesystem = slotAt(cluster, place.host, slotPathOf(place.path))?.filesystem ?? null;
    const filled = filesystem && { ...filesystem, freeBytes: Math.max(0, filesystem.freeBytes - heldBytes) };
    return { ...member, sizeBytes: null, ...(filled && brickSpace(volume, filled)) };
  };
  const members = data.map((member) => copyAt(member, news.get(brickSpec(member.brick))));
  if (third && data[0]) members.push(copyAt(data[0], third));
  const known = members.filter((member) => member.sizeBytes !== null);
  return viewSubvolume(index, known, dataBricksPerSubvolume(volume));
}
