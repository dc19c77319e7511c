// Checks a subvolume that moves to new bricks: the new one is complete before the old one begins to leave, each old brick is checked for
// remaining files before the commit, and the new places are allowed.
import { isSameBrick, placeOf } from '../../../shared/model/goal.ts';
import type { Step, StepOf } from '../../../shared/model/step.ts';
import { brickSpec } from '../cluster/cluster.ts';
import { livingMembers, poolOf } from '../membership/pool.ts';
import { checkAllowed, checkHostNames } from '../plans/check-allowed.ts';
import { checkSets } from '../plans/check-growth.ts';
import { areAllChecked, setsLimit } from '../plans/check-move.ts';
import { checkSlot } from '../plans/check-slot.ts';
import { broken, brokenIf, type Violation } from '../plans/violation.ts';
import { type MoveContext, mostHeld } from './check-replace-step.ts';

export interface Succession {
  readonly add: StepOf<'add-brick'>;
  readonly start: StepOf<'remove-brick-start'>;
  readonly commit: StepOf<'remove-brick-commit'>;
  readonly looks: readonly Step[];
  /** The number of its steps. */
  readonly length: number;
}

/** The succession at the start of `steps`; null if they start with something else. */
export function wholeSuccession(steps: readonly Step[]): Succession | null {
  const first = steps.findIndex(({ kind }) => kind !== 'make-brick-directory');
  const [add, layout, ...after] = steps.slice(Math.max(0, first));
  const isLowered = setsLimit(after[0], '1%');
  const [start, ...rest] = after.slice(isLowered ? 1 : 0);
  if (add?.kind !== 'add-brick' || layout?.kind !== 'fix-layout' || start?.kind !== 'remove-brick-start')
    return null;
  const looks = rest.slice(0, start.bricks.length);
  const commit = rest[start.bricks.length];
  const restored = rest[start.bricks.length + 1];
  const limits = isLowered ? [after[0], restored] : [];
  const isWhole =
    commit?.kind === 'remove-brick-commit' &&
    first === add.bricks.length &&
    [layout, start, commit, ...limits].every(
      (step) => step !== undefined && 'volumeId' in step && step.volumeId === add.volumeId,
    ) &&
    (!isLowered || setsLimit(restored, '10%')) &&
    looks.every(({ kind }) => kind === 'check-emptied') &&
    commit.bricks.map(brickSpec).join() === start.bricks.map(brickSpec).join();
  return isWhole ? { add, start, commit, looks, length: first + 4 + looks.length + limits.length } : null;
}

/** Violations by the succession in the volume as it is now. */
export function checkSuccession(
  { add, start, commit, looks }: Succession,
  context: MoveContext,
): Violation[] {
  const { cluster, volume, leaving, besides } = context;
  const { name, bricks } = volume.volume;
  const old = volume.subvolumes.find(
    (set) =>
      set.bricks.length === start.bricks.length &&
      set.bricks.every(({ brick }) => start.bricks.some((other) => isSameBrick(other, brick))),
  );
  if (old === undefined) return [broken(10, `the bricks that go are not one whole subvolume of ${name}`)];
  const count = bricks.length + add.bricks.length;
  const isCounted =
    add.brickCountBefore === bricks.length &&
    start.brickCountBefore === count &&
    commit.brickCountBefore === count;
  const isAlike = add.bricks.length === old.bricks.length;
  const isChecked = areAllChecked(looks, start.bricks, volume);
  const places = add.bricks.map(placeOf);
  const data = old.bricks.filter(({ brick }) => !brick.isArbiter);
  const wanted = {
    pool: livingMembers(poolOf(cluster, volume)),
    holdsBytes: mostHeld(data),
    likeBytes: Math.min(...data.map(({ sizeBytes }) => sizeBytes ?? 0)),
  };
  const slots = places.flatMap((brick, index) => {
    const isArbiter = old.bricks[index]?.brick.isArbiter === true;
    return checkSlot({ ...wanted, brick, isArbiter, besidesBytes: besides?.[index] }, context);
  });
  return [
    ...brokenIf(!isCounted, 6, `${name} has ${bricks.length} bricks and not ${add.brickCountBefore}`),
    ...brokenIf(!isAlike, 10, `the new subvolume of ${name} has another number of bricks`),
    ...brokenIf(!isChecked, 'form', 'each brick that goes is looked through before'),
    ...slots,
    ...checkHostNames(add.bricks, context),
    ...checkAllowed(places, context),
    ...checkSets(places, context, leaving),
  ];
}
