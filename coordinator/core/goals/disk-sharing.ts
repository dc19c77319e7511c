// Explains that a new volume shares its disks with other volumes, and which blank disks would avoid that.
import { counted } from '../../../shared/lib/counted.ts';
import { shellWord } from '../../../shared/lib/shell-word.ts';
import type { AbsolutePath, VolumeName } from '../../../shared/model/names.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { listed } from '../cluster/wording.ts';
import { offersOf } from '../growth/choose-disks.ts';
import { withDisks } from '../growth/disks-to-be.ts';
import { advisableDisks } from '../growth/offer-blank-disks.ts';
import type { ChosenBrick } from '../placement/brick-set.ts';

/** Returns the bricks that the volume would get in a cluster; none if it does not fit. */
type Place = (cluster: Cluster) => readonly ChosenBrick[];

/** Sentences for the plan that creates `volume` with `bricks`; none if it has its disks to itself. */
export function describeDiskSharing(
  cluster: Cluster,
  volume: VolumeName,
  bricks: readonly ChosenBrick[],
  place: Place,
): string[] {
  const shared = bricks.filter(isShared);
  if (shared.length === 0) return [];
  const others = [...new Set(shared.flatMap(({ slot }) => slot.bricks.map((brick) => brick.volume)))].sort();
  const places = shared.map(({ server, slot }) => `${server}:${slot.slot.mountPoint}`);
  const blank = blankDisksFor(cluster, place);
  return [
    `${volume} shares ${counted(places.length, 'disk')} with ${listed(others)} (${listed(places)}): they fill the same space, and the files of each count as used in the other`,
    ...(blank.length === 0
      ? []
      : [
          `to give ${volume} its own disks, run before you create it: mortar disk add ${blank.map(shellWord).join(' ')}`,
        ]),
  ];
}

function isShared({ slot }: ChosenBrick): boolean {
  return slot.bricks.length > 0;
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
    if (bricks.length === 0 || bricks.some(isShared)) continue;
    const used = new Set(bricks.map(({ server, slot }) => `${server}:${slot.slot.mountPoint}`));
    return offered
      .filter(({ server, mountPoint }) => used.has(`${server}:${mountPoint}`))
      .map(({ server, device }) => `${server}:${device}`);
  }
  return [];
}
