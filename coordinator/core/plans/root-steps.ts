// What a step needs for new bricks on a root filesystem: GlusterFS's override, and the reserve that keeps space for the system.
import type { Step } from '../../../shared/model/plan/step.ts';
import { isRootSlot } from '../../../shared/model/report/slot.ts';
import type { Volume } from '../../../shared/model/volume/volume.ts';
import { brickSpec, bricksOf, type ClusterVolume } from '../cluster/cluster.ts';
import { missingReserve, postponesReserve, reserveOption } from '../cluster/space/root-reserve.ts';
import { listed } from '../cluster/wording.ts';
import type { ChosenBrick } from '../placement/brick-set.ts';

export type BrickOnSlot = Pick<ChosenBrick, 'slot' | 'isArbiter'>;

export function forceFor(bricks: readonly BrickOnSlot[]): { isForced?: true } {
  return bricks.some(({ slot }) => isRootSlot(slot.slot)) ? { isForced: true } : {};
}

export function reserveFor(
  volume: Pick<Volume, 'options'>,
  bricks: readonly BrickOnSlot[],
): { reservePercent?: number } {
  const percents = bricks.flatMap(({ slot, isArbiter }) =>
    isArbiter ? [] : (missingReserve(volume, slot) ?? []),
  );
  return percents.length === 0 ? {} : { reservePercent: Math.max(...percents) };
}

/** The same for bricks that are added to `whole`. */
export function reserveForAdded(
  whole: ClusterVolume,
  bricks: readonly BrickOnSlot[],
): { reservePercent?: number } {
  const present = bricksOf(whole);
  return reserveFor(
    whole.volume,
    bricks.filter(({ slot }) => !postponesReserve(whole.volume, present, slot)),
  );
}

/** The notes of a plan with `steps` about both. */
export function rootNotes(steps: readonly Step[]): string[] {
  const specs = steps.flatMap((step) =>
    step.kind === 'make-brick-directory' && step.mountPoint === '/'
      ? brickSpec({ host: step.server, path: step.path })
      : [],
  );
  if (specs.length === 0) return [];
  const reserves = steps.flatMap((step) =>
    'reservePercent' in step
      ? `${reserveOption} of ${step.volume} is set to ${step.reservePercent}% to keep space for the system: clients lose that share of all its bricks, also of those on disks`
      : [],
  );
  return [`${listed(specs)} will be on the root filesystem, as root_slot permits`, ...new Set(reserves)];
}
