// Checks whether an earlier plan is still valid. Free space changes with every beat, so the plan is not compared with a new placement. It
// holds while it keeps the laws, its slots are usable and its size is the one that is needed. Otherwise a proposal would be replaced
// whenever two slots swap ranks.

import { counted } from '../../../shared/lib/counted.ts';
import { type BrickName, placeOf, slotPathOf } from '../../../shared/model/plan/brick-name.ts';
import type { Plan } from '../../../shared/model/plan/plan.ts';
import type { Policy } from '../../../shared/model/policy/policy.ts';
import { filesystemAt } from '../cluster/cluster.ts';
import { slotAt } from '../cluster/cluster-index.ts';
import { upToDateServer, whyBrickOutdated } from '../gates/outdated-brick.ts';
import { shapeOf } from '../placement/brick-set.ts';
import type { PlacementInput } from '../placement/placement-request.ts';
import { judgeSlots } from '../placement/slot-eligibility.ts';
import { checkGrowth } from './checks/check-growth.ts';
import type { RecordFor } from './goal-rule.ts';

/**
 * What has changed since the plan of `record` was written, in one sentence; null if it still holds. `count` is the number of subvolumes that
 * would be added now, `input` the start of a new placement. A growth in place comes here only if it would not be planned again.
 */
export function whyNoLongerHolds(
  { plan, status }: RecordFor<'grow'>,
  input: PlacementInput,
  policy: Policy,
  count: number,
): string | null {
  const { cluster, volume } = input;
  const bricks = bricksToAdd(plan);
  const isCancelled = status === 'cancelled';
  if (isCancelled && lacksData(plan, input)) return null;
  const [violation] = checkGrowth(plan, { cluster, volume, policy, isCancelled });
  if (violation !== undefined) return violation.sentence;
  if (bricks.length === 0)
    return `the filesystems of ${volume.volume.name} would no longer be expanded in place`;
  const planned = bricks.length / shapeOf(volume.volume).members;
  if (planned === count)
    return whySlotUnusable(bricks, input) ?? (isCancelled ? null : whyOtherServer(plan, input));
  return `${volume.volume.name} would now be expanded by ${counted(count, 'subvolume')}, and the plan adds ${planned}`;
}

/** Whether the content of a planned slot or the size of a planned device is unknown. That must not end an operator's refusal. */
function lacksData(plan: Plan, { cluster }: PlacementInput): boolean {
  const slots = bricksToAdd(plan).flatMap(({ host, path }) => slotAt(cluster, host, slotPathOf(path)) ?? []);
  const filesystems = plan.steps
    .filter((step) => step.kind === 'grow-filesystem')
    .flatMap(({ server, mountPoint }) => filesystemAt(cluster, server, mountPoint) ?? []);
  return (
    slots.some(({ slot }) => slot.problem === null && slot.entries === null) ||
    filesystems.some(({ deviceBytes }) => deviceBytes == null)
  );
}

/** Why a new plan would let another server add the bricks; null if the planned one may, or none. */
function whyOtherServer({ steps }: Plan, { volume }: PlacementInput): string | null {
  const step = steps.find(({ kind }) => kind === 'add-brick');
  const why = step === undefined ? null : whyBrickOutdated(volume, step.server);
  return why !== null && upToDateServer(volume) !== undefined ? why : null;
}

function whySlotUnusable(bricks: readonly BrickName[], input: PlacementInput): string | null {
  const { members, data } = shapeOf(input.volume.volume);
  const judged = judgeSlots(input, new Set(bricks.map(({ host }) => host)));
  const byServer = Map.groupBy(judged, ({ slot }): string => slot.server);
  for (const [index, brick] of bricks.entries()) {
    const directory = slotPathOf(brick.path);
    const found = byServer.get(brick.host)?.find(({ slot }) => slot.slot.path === directory);
    const where = `${brick.host}:${directory}`;
    if (found === undefined) return `the slot ${where} is no longer offered`;
    const isArbiter = index % members >= data;
    if (found.fits === 'nothing' || (found.fits === 'arbiter' && !isArbiter)) {
      return `the slot ${where} can no longer be used: ${found.reason}`;
    }
  }
  return null;
}

/** The bricks that a plan adds, in Gluster's order, with the names of their servers. */
export function bricksToAdd(plan: Plan): BrickName[] {
  return plan.steps.flatMap((step) => (step.kind === 'add-brick' ? step.bricks.map(placeOf) : []));
}
