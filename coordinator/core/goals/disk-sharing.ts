// Explains that a new volume shares its disks with other volumes, and which blank disks would avoid that.
import { counted } from '../../../shared/lib/counted.ts';
import { shellWord } from '../../../shared/lib/shell-word.ts';
import type { AbsolutePath, VolumeName } from '../../../shared/model/names.ts';
import type { Plan } from '../../../shared/model/plan/plan.ts';
import type { Cluster, ClusterSlot } from '../cluster/cluster.ts';
import { slotsOfServer } from '../cluster/cluster-index.ts';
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
  const sharing = describeShared(
    volume,
    bricks.map(({ slot }) => slot),
  );
  if (sharing === null) return [];
  const blank = blankDisksFor(cluster, place).map(shellWord).join(' ');
  const advice = `to give ${volume} its own disks, run before you create it: mortar disk add ${blank}`;
  return blank === '' ? [sharing] : [sharing, advice];
}

/** The first of these sentences for a finished plan; null if it creates no volume, or shares nothing. */
export function describeSharedBy(cluster: Cluster, { goal, steps }: Plan): string | null {
  if (goal.kind !== 'create-volume') return null;
  const slots = steps.flatMap((step) =>
    step.kind === 'make-brick-directory'
      ? (slotsOfServer(cluster, step.server).find(({ slot }) => slot.mountPoint === step.mountPoint) ?? [])
      : [],
  );
  return describeShared(goal.volume, slots);
}

function describeShared(volume: VolumeName, slots: readonly ClusterSlot[]): string | null {
  const shared = slots.filter(isUsed);
  if (shared.length === 0) return null;
  const others = [...new Set(shared.flatMap(({ bricks }) => bricks.map((brick) => brick.volume)))].sort();
  const places = [...new Set(shared.map(({ server, slot }) => `${server}:${slot.mountPoint}`))];
  return `${volume} shares ${counted(places.length, 'disk')} with ${listed(others)} (${listed(places)}): they fill the same space, and the files of each count as used in the other`;
}

function isUsed({ bricks }: ClusterSlot): boolean {
  return bricks.length > 0;
}

/** The volume is placed as if the disks were slots, so they are named only if it would then share nothing. */
function blankDisksFor(cluster: Cluster, place: Place): string[] {
  // Among equal slots, the first by name is chosen. The real mount points are unknown, so these come last.
  const disks = advisableDisks(cluster).map((disk) => ({
    ...disk,
    mountPoint: `/~${disk.device}` as AbsolutePath,
  }));
  for (const offered of offersOf(disks, cluster)) {
    const bricks = place(asEmpty(withDisks(cluster, offered), cluster));
    if (bricks.length === 0 || bricks.some(({ slot }) => isUsed(slot))) continue;
    const used = new Set(bricks.map(({ server, slot }) => `${server}:${slot.slot.mountPoint}`));
    return offered
      .filter(({ server, mountPoint }) => used.has(`${server}:${mountPoint}`))
      .map(({ server, device }) => `${server}:${device}`);
  }
  return [];
}

/** The cautious estimate of a new filesystem would lose against a used disk of the same size that is still almost empty. */
function asEmpty(after: Cluster, before: Cluster): Cluster {
  const known = new Set(before.slots);
  const slots = after.slots.map((each) =>
    known.has(each) || each.filesystem === null
      ? each
      : { ...each, filesystem: { ...each.filesystem, freeBytes: each.filesystem.sizeBytes } },
  );
  return { ...after, slots };
}
