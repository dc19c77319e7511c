// Moves a whole subvolume to new bricks without ever reducing the number of copies: a new subvolume joins the volume, the files move, and
// only then the old one leaves. Replacing a live brick would drop its copy at once.
import { formatBytes } from '../../../shared/lib/bytes.ts';
import type { PlanId, ServerName } from '../../../shared/model/names.ts';
import { includesBrick, isSameBrick } from '../../../shared/model/plan/brick-name.ts';
import type { PlanRecord, Space } from '../../../shared/model/plan/plan.ts';
import type { Step } from '../../../shared/model/plan/step.ts';
import type { Volume } from '../../../shared/model/volume/volume.ts';
import { brickSpec, type ClusterVolume, type Subvolume } from '../cluster/cluster.ts';
import { type Room, whyNoRoom } from '../gates/shrink-gates.ts';
import { plansOfKind } from '../growth/past-growths.ts';
import type { BrickSet } from '../placement/brick-set.ts';
import { placeBricks } from '../placement/place-bricks.ts';
import { requestCopy } from '../placement/placement-request.ts';
import { turnsLookupOptimizeOff, withoutOptionOff } from '../plans/checks/check-move.ts';
import { type Exchange, exchangesOf } from '../plans/exchanges.ts';
import { removalSteps } from '../plans/move-steps.ts';
import { settingNotes } from '../plans/risks/step-hazards.ts';
import { sessionNote } from '../plans/session-steps.ts';
import { addSteps, layoutStep } from '../plans/write-plan.ts';
import { serversOf } from '../view/view-volumes.ts';
import { groundOf, type Move, type Replacement, type ReplacementInput } from './plan-replacement.ts';

/** The new subvolume for the one that contains `found`, and the steps that replace it. */
export function planSuccession(input: ReplacementInput): Replacement {
  const { volume, found } = input;
  const old = volume.subvolumes[found.index];
  const members = old?.bricks ?? [];
  // The content of the fullest data member must fit on a brick, because its files will move there.
  const bytes = Math.max(
    0,
    ...members.map(({ brick, heldBytes }) => (brick.isArbiter ? 0 : (heldBytes ?? 0))),
  );
  const ground = groundOf(input);
  const placement = placeBricks(ground, requestCopy(ground, members, bytes));
  const [set] = placement.sets;
  const rest = restWith(volume, old, placement.added);
  const missing =
    set === undefined || old === undefined ? placement.missing : whyNoRoom(volume.volume.name, [old], rest);
  const steps = set === undefined || old === undefined || missing !== null ? null : stepsFor(input, old, set);
  const name = `subvolume ${found.index + 1} of ${volume.volume.name}`;
  const why = `${name} (${formatBytes(old?.heldBytes ?? 0)}) moves to a new subvolume, because it would have too few copies while a single brick is replaced`;
  return {
    steps,
    reasons: reasonsFor(input, why, steps ?? []),
    missing:
      steps === null
        ? `${name} needs a new subvolume first: ${missing ?? 'no slot can take it'}${hintOf(volume, old)}`
        : null,
    placement,
  };
}

/**
 * A retirement that ends while files move leaves its new subvolume in the volume. Returns the rest of that move, instead of the `fresh`
 * one that adds another subvolume. Null if there is no such move, or if the volume needs another subvolume by now and can get it.
 */
export function resumeSuccession(input: ReplacementInput, fresh: Replacement): Move | null {
  const { volume, subvolumes } = input.volume;
  const old = subvolumes[input.found.index];
  const earlier = earlierAttempt(input);
  const server = stayingServer(input);
  if (old === undefined || earlier === undefined || server === undefined) return null;
  const rest = subvolumes.filter((one) => one !== old);
  const level = fresh.steps === null ? undefined : input.policy.level;
  if (rest.length === 0 || whyNoRoom(volume.name, [old], rest, level) !== null) return null;
  const removal = removalSteps(old, input, volume.bricks.length, server);
  // The earlier fix-layout may be incomplete, and a removal then leaves files behind.
  const steps = removal && withLayoutFirst(removal, volume, server);
  const why = `subvolume ${old.index + 1} of ${volume.name} is emptied and removed: ${earlier} has already added a subvolume for its files`;
  return steps && { steps, reasons: reasonsFor(input, why, steps), missing: null };
}

/** A removal always turns cluster.lookup-optimize off. Clients that mount a directory need that before the fix-layout. */
function withLayoutFirst(removal: readonly Step[], volume: Volume, server: ServerName): Step[] {
  return [
    ...removal.filter(turnsLookupOptimizeOff),
    layoutStep(volume, server),
    ...withoutOptionOff(removal),
  ];
}

function earlierAttempt({ state, volume: { volume }, found }: ReplacementInput): PlanId | undefined {
  const isHalfDone = (exchange: Exchange): boolean =>
    isSameBrick(exchange.old, found.member.brick) && includesBrick(volume.bricks, exchange.new);
  return plansOfKind(state, volume, 'retire').findLast((record) => begunExchanges(record).some(isHalfDone))
    ?.plan.id;
}

/** The names of bricks are no proof: an expansion may have used the places that a cancelled retirement never reached. */
function begunExchanges({ plan, steps }: PlanRecord): Exchange[] {
  return exchangesOf(
    plan.steps.filter(({ kind }, index) => kind === 'remove-brick-start' || steps[index]?.status === 'done'),
  );
}

function reasonsFor({ volume, found }: ReplacementInput, why: string, steps: readonly Step[]): string[] {
  return [
    `${brickSpec(found.member.brick)} moves to another server or slot`,
    why,
    ...settingNotes(steps, 'remove'),
    ...sessionNote(volume),
  ];
}

function stayingServer({ volume, leaving }: ReplacementInput): ServerName | undefined {
  return serversOf(volume).find((each) => each.isFresh && each.name !== leaving)?.name;
}

/** The other way: the old subvolume leaves without a new one. */
function hintOf({ volume, subvolumes }: ClusterVolume, old: Subvolume | undefined): string {
  const rest = subvolumes.filter((one) => one !== old);
  if (old === undefined || rest.length === 0 || whyNoRoom(volume.name, [old], rest) !== null) return '';
  return `. Its files also fit on the other subvolumes; to move them there: mortar volume shrink ${volume.name} --subvolume ${old.index + 1}`;
}

/** Gluster spreads the files over all remaining subvolumes, not over the new one alone. */
function restWith({ subvolumes }: ClusterVolume, old: Subvolume | undefined, added: Space): Room[] {
  return [...subvolumes.filter((one) => one !== old), { ...added, index: subvolumes.length, bricks: [] }];
}

function stepsFor(input: ReplacementInput, old: Subvolume, set: BrickSet): Step[] {
  const { volume } = input;
  const server = stayingServer(input);
  if (server === undefined) return [];
  const count = volume.volume.bricks.length + set.bricks.length;
  const removal = removalSteps(old, input, count, server);
  if (removal === null) return [];
  return [...addSteps(input, set.bricks, server), ...withLayoutFirst(removal, volume.volume, server)];
}
