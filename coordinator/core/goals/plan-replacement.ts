// Writes the steps that replace one brick: its directory, the replacement, the heal. A crash between two steps leaves an empty directory,
// or a set that heals automatically. The plan continues from what the reports show.

import { formatBytes } from '../../../shared/lib/bytes.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import { type Risk, riskOf } from '../../../shared/model/plan/risk.ts';
import type { Target } from '../../../shared/model/plan/space-goals.ts';
import type { Step } from '../../../shared/model/plan/step.ts';
import { isRootSlot } from '../../../shared/model/report/slot.ts';
import { brickSpec, type ClusterSlot } from '../cluster/cluster.ts';
import { openPlans } from '../cluster/plan-index.ts';
import { inPercent, listed } from '../cluster/wording.ts';
import type { ChosenBrick } from '../placement/brick-set.ts';
import { type Placement, placeReplacement } from '../placement/place-bricks.ts';
import { type PlacementInput, type Reservation, requestReplacement } from '../placement/placement-request.ts';
import { reservationsFor } from '../placement/reservations.ts';
import { sharesFilesystem } from '../plans/checks/check-place.ts';
import type { VolumeContext } from '../plans/policy-of.ts';
import { reserveFor } from '../plans/root-steps.ts';
import { sessionNote } from '../plans/session-steps.ts';
import { newBrick, placeSteps } from '../plans/write-plan.ts';
import { brickHost } from '../pool/brick-host.ts';
import { type BrickInSet, filledHoleBytes, livenessOf } from '../redundancy/brick-in-set.ts';

export interface ReplacementInput extends VolumeContext {
  readonly found: BrickInSet;
  /** The place that an operator has named. */
  readonly onto?: Target | null;
  /** A server that gets no bricks because it is being retired. */
  readonly leaving?: ServerName;
  /** What earlier moves of the same plan will bring. */
  readonly taken?: readonly Reservation[];
}

export interface Move {
  /** Null if there is no place; `missing` gives the reason. */
  readonly steps: Step[] | null;
  readonly missing: string | null;
  readonly reasons: readonly string[];
  /** The risks that only the placement knows. */
  readonly risks?: readonly Risk[];
  /** Missing if the move needs no new bricks. */
  readonly placement?: Placement;
}

export type Replacement = Move & { readonly placement: Placement };

/** Finds another place for the brick, and the steps that move it there. */
export function planReplacement(input: ReplacementInput): Replacement {
  const { cluster, volume, found } = input;
  const holeBytes = filledHoleBytes(volume, found.others);
  const { placement, expectedBytes, hasRoomForHoles } = placeWithHoles(input, holeBytes);
  const [chosen] = placement.sets.flatMap((set) => set.bricks);
  const liveness = livenessOf(cluster, volume, found.member);
  const why =
    liveness.kind === 'dead'
      ? liveness.sentence
      : `${brickSpec(found.member.brick)} moves to another server or slot`;
  const steps = chosen === undefined ? null : stepsFor(input, chosen, expectedBytes);
  const naming = chosen === undefined ? null : brickHost(cluster, volume.volume, chosen.server).note;
  const amount = `${found.others.some(sharesFilesystem) ? 'at most ' : ''}${formatBytes(expectedBytes)}`;
  const healed = found.member.brick.isArbiter ? 'the file names and attributes' : amount;
  const overflow = hasRoomForHoles || chosen === undefined ? null : warnOfOverflow(chosen, holeBytes);
  const reasons = [
    why,
    `${healed} of ${volume.volume.name} will be healed to the new brick`,
    overflow === null ? noteOnHoles(input, holeBytes) : null,
    warnOfFill(input),
    naming,
    ...sessionNote(volume),
  ].filter((reason) => reason !== null);
  const missing =
    placement.missing && holeBytes > 0
      ? `${placement.missing}; ${describeHoles(holeBytes)}`
      : placement.missing;
  return { steps, reasons, risks: riskOf('heal-fills-disk', overflow), missing, placement };
}

/**
 * A brick that is down also gets a disk without room for the holes, because the sparse files may have been deleted since the scan. It never
 * gets such a root slot: heals ignore storage.reserve.
 */
function placeWithHoles(
  input: ReplacementInput,
  holeBytes: number,
  ground: PlacementInput = groundOf(input),
): { placement: Placement; expectedBytes: number; hasRoomForHoles: boolean } {
  const { index, member } = input.found;
  const placement = placeReplacement(ground, index, member, holeBytes);
  if (placement.sets.length === 0 && holeBytes > 0 && member.isUp === false)
    return { ...placeWithHoles(input, 0, withoutRoots(ground)), hasRoomForHoles: false };
  const { expectedBytes } = requestReplacement(ground, index, member, holeBytes);
  return { placement, expectedBytes, hasRoomForHoles: true };
}

function withoutRoots(ground: PlacementInput): PlacementInput {
  const whyUnwanted = (slot: ClusterSlot): string | null =>
    ground.whyUnwanted?.(slot) ?? (isRootSlot(slot.slot) ? 'the heal could fill the root filesystem' : null);
  return { ...ground, whyUnwanted };
}

/** Also without known holes: the last scan can be days old. */
function noteOnHoles({ volume: { volume } }: ReplacementInput, holeBytes: number): string | null {
  if (volume.kind !== 'disperse') return null;
  return holeBytes === 0
    ? 'sparse files, such as disk images, take their full size on the new brick, which this amount may not include'
    : `${describeHoles(holeBytes)}, which this amount includes`;
}

function warnOfOverflow({ slot }: ChosenBrick, holeBytes: number): string {
  const volumes = [...new Set(slot.bricks.map(({ volume }) => volume))];
  const others = volumes.length === 0 ? '' : `. Writes to ${listed(volumes)} on that disk then fail too`;
  return `${describeHoles(holeBytes)}, and no slot has room for them: unless you move these files off the volume first, the new disk fills up and the heal stops${others}`;
}

function describeHoles(bytes: number): string {
  return `the heal fills ${formatBytes(bytes)} of holes in sparse files with zeros`;
}

/** Where a brick or its whole subvolume may move. The policy's thresholds do not apply: a set that is fuller still needs all its copies. */
export function groundOf(input: Omit<ReplacementInput, 'found'>): PlacementInput {
  const { state, cluster, volume, onto = null, leaving, taken = [] } = input;
  const { placement } = input.policy;
  return {
    cluster,
    volume,
    reserved: [...reservationsFor(cluster, volume.volume, openPlans(state), undefined), ...taken],
    minFreePercent: 0,
    ...placement,
    excludeServers: [...placement.excludeServers, ...(leaving === undefined ? [] : [leaving])],
    whyUnwanted: (slot) =>
      slot.server === leaving ? `${slot.server} will be retired` : whyNotThere(slot, onto),
  };
}

/** A new brick does not reduce the use of its subvolume. */
function warnOfFill({ volume, found, policy }: ReplacementInput): string | null {
  const fills = found.others.flatMap(({ brick, sizeBytes, freeBytes }) =>
    brick.isArbiter || sizeBytes === null || freeBytes === null ? [] : [100 - (100 * freeBytes) / sizeBytes],
  );
  const fullest = Math.max(0, ...fills);
  if (100 - fullest >= policy.level.freePercent) return null;
  return `subvolume ${found.index + 1} stays ${inPercent(fullest)} full; to expand the volume: mortar volume grow ${volume.volume.name}`;
}

function whyNotThere({ server, slot }: ClusterSlot, onto: Target | null): string | null {
  if (onto === null) return null;
  const isThere = server === onto.server && (onto.slot === null || onto.slot === slot.path);
  return isThere ? null : `the brick is to go to ${onto.server}${onto.slot === null ? '' : `:${onto.slot}`}`;
}

function stepsFor(input: ReplacementInput, chosen: ChosenBrick, expectedBytes: number): Step[] {
  const { volume } = input.volume;
  const { server, slot, path } = chosen;
  const brick = newBrick(input, chosen);
  const { host, path: oldPath, peer } = input.found.member.brick;
  const of = { server, volume: volume.name, volumeId: volume.id };
  return [
    ...placeSteps([chosen]),
    {
      kind: 'replace-brick',
      ...of,
      brickCount: volume.bricks.length,
      old: { host, path: oldPath },
      oldPeer: peer,
      new: brick,
      mountPoint: slot.slot.mountPoint,
      expectedBytes,
      ...reserveFor(volume, [chosen]),
    },
    { kind: 'heal', ...of, brick: { host: brick.host, path } },
  ];
}
