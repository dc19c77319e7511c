// Names the blank disks with which a new volume would not share disks with other volumes.
import { shellWord } from '../../../shared/lib/shell-word.ts';
import type { AbsolutePath, VolumeName } from '../../../shared/model/names.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { offersOf } from '../growth/choose-disks.ts';
import { withDisks } from '../growth/disks-to-be.ts';
import { advisableDisks } from '../growth/offer-blank-disks.ts';
import type { ChosenBrick } from '../placement/brick-set.ts';
import { volumesOnDisk } from '../placement/volumes-on-disk.ts';

/** Returns the bricks that the volume would get in a cluster; none if it does not fit. */
type Place = (cluster: Cluster) => readonly ChosenBrick[];

/** The advice for the plan that creates `volume` with `bricks`; none if it has its disks to itself, or if no blank disks would change that. */
export function adviseOwnDisks(
  cluster: Cluster,
  volume: VolumeName,
  bricks: readonly ChosenBrick[],
  place: Place,
): string[] {
  if (!sharesDisks(cluster, bricks)) return [];
  const blank = blankDisksFor(cluster, place).map(shellWord).join(' ');
  return blank === ''
    ? []
    : [`to give ${volume} its own disks, run before you create it: mortar disk add ${blank}`];
}

function sharesDisks(cluster: Cluster, bricks: readonly ChosenBrick[]): boolean {
  return bricks.some(({ slot }) => volumesOnDisk(cluster, slot).length > 0);
}

/** The volume is placed as if the disks were slots, so they are named only if it would then share nothing. */
function blankDisksFor(cluster: Cluster, place: Place): string[] {
  // Among equal slots, the first by name is chosen. The real mount points are unknown, so these come last.
  const disks = advisableDisks(cluster).map((disk) => ({
    ...disk,
    mountPoint: `/~${disk.device}` as AbsolutePath,
  }));
  for (const offered of offersOf(disks, cluster)) {
    const bricks = place(withDisks(cluster, offered));
    if (bricks.length === 0 || sharesDisks(cluster, bricks)) continue;
    const used = new Set(bricks.map(({ server, slot }) => `${server}:${slot.slot.mountPoint}`));
    return offered
      .filter(({ server, mountPoint }) => used.has(`${server}:${mountPoint}`))
      .map(({ server, device }) => `${server}:${device}`);
  }
  return [];
}
