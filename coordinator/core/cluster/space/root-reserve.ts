// The space that a root filesystem keeps for the system. Only storage.reserve makes a brick refuse writes, and it applies to all bricks of a
// volume. Arbiters store no content, so they need none.

import { defaultKeepFreePercent } from '../../../../shared/model/declared/root-slot.ts';
import { slotPathOf } from '../../../../shared/model/plan/brick-name.ts';
import type { Filesystem } from '../../../../shared/model/report/filesystem.ts';
import { seen } from '../../../../shared/model/report/section.ts';
import { isRootSlot, type Slot } from '../../../../shared/model/report/slot.ts';
import type { Volume } from '../../../../shared/model/volume/volume.ts';
import { brickSpec, type ClusterBrick, type ClusterServer, type ClusterSlot } from '../cluster.ts';
import { brickSpace } from './brick-space.ts';

export const reserveOption = 'storage.reserve';

/** With less free space than this, a brick is about to make mkdir fail in its whole volume. */
export const leastUsablePercent = 1;

type WithOptions = Pick<Volume, 'options'>;

function rootSlotOf(server: ClusterServer | null): Slot | undefined {
  return seen(server?.state.report.sections.slots)?.find(isRootSlot);
}

/** The percentage of its root slot, or the default for bricks that were created by hand. */
export function keptPercentOn(server: ClusterServer): number {
  return rootSlotOf(server)?.keepFreePercent ?? defaultKeepFreePercent;
}

/** Whether a member of `set` is on a root filesystem on purpose. Among bricks on disks, it may have been reset below an unmounted one. */
export function belongsOnRoot(
  { brick, server, filesystem }: ClusterBrick,
  set: readonly ClusterBrick[],
): boolean {
  return (
    (filesystem !== null && slotPathOf(brick.path) === rootSlotOf(server)?.path) ||
    set.every(({ filesystem }) => filesystem?.isRoot)
  );
}

/** Includes the blocks that only root may use, as storage.reserve does. */
export function unusedPercent({ sizeBytes, freeBytes, rootFreeBytes = 0 }: Filesystem): number {
  return (100 * (freeBytes + rootFreeBytes)) / sizeBytes;
}

/** Whether the reserve of `volume` keeps `percent` of `filesystem` free. */
export function keepsFree(volume: WithOptions, { sizeBytes }: Filesystem, percent: number): boolean {
  const reservedBytes = brickSpace(volume, { sizeBytes, freeBytes: sizeBytes })?.reservedBytes ?? 0;
  return reservedBytes >= Math.floor((sizeBytes * percent) / 100);
}

/** The reserve in percent that `volume` must get before it has a data brick on the slot; null if it needs no other. */
export function missingReserve(volume: WithOptions, { slot, filesystem }: ClusterSlot): number | null {
  const percent = slot.keepFreePercent;
  return percent === undefined || filesystem === null || keepsFree(volume, filesystem, percent)
    ? null
    : percent;
}

/** What clients could write to a brick of `volume` on the slot; 0 if unknown. */
export function freeFor(volume: WithOptions, slot: ClusterSlot): number {
  const percent = missingReserve(volume, slot);
  const reserving = percent === null ? volume : { options: { [reserveOption]: `${percent}` } };
  return (slot.filesystem && brickSpace(reserving, slot.filesystem)?.freeBytes) ?? 0;
}

/** The first of `bricks` that would be full with a reserve of `percent`. */
export function fullWithReserve(bricks: readonly ClusterBrick[], percent: number): ClusterBrick | undefined {
  return bricks.find(
    ({ filesystem }) => filesystem && unusedPercent(filesystem) < percent + leastUsablePercent,
  );
}

/**
 * Whether a volume with `bricks` is expanded onto the slot without its reserve. The reserve would stop the writes to a root that the volume
 * is filling already, and only the expansion can relieve that root. brick-on-root asks for the reserve afterwards.
 */
export function postponesReserve(
  volume: WithOptions,
  bricks: readonly ClusterBrick[],
  slot: ClusterSlot,
): boolean {
  const percent = missingReserve(volume, slot);
  if (percent === null || volume.options[reserveOption] !== undefined) return false;
  const onRoots = bricks.filter(({ brick, filesystem }) => filesystem?.isRoot && !brick.isArbiter);
  return fullWithReserve(onRoots, percent) !== undefined;
}

/** Why a volume with `bricks` cannot get the reserve that the slot needs; null if it can, or has it. A reserve that is set is never changed. */
export function whyNoReserve(
  volume: WithOptions,
  bricks: readonly ClusterBrick[],
  slot: ClusterSlot,
): string | null {
  const percent = missingReserve(volume, slot);
  if (percent === null) return null;
  const needs = `it keeps ${percent}% free for the system`;
  const present = volume.options[reserveOption];
  if (present !== undefined)
    return `${needs}, but ${reserveOption} of the volume is ${present}: raise that option, or lower keep_free_percent`;
  const full = fullWithReserve(bricks, percent);
  return full === undefined
    ? null
    : `${needs}, and with that ${reserveOption} the brick ${brickSpec(full.brick)} would be full: free space there, or lower keep_free_percent`;
}
