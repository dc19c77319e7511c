// Checks a subvolume that moves to new bricks: the new one is complete before the old one begins to leave, each old brick is checked for
// remaining files before the commit, and the new places are allowed.
import { includesBrick, placeOf } from '../../../shared/model/plan/brick-name.ts';
import type { Step, StepOf } from '../../../shared/model/plan/step.ts';
import { brickSpec, type ClusterVolume, type Subvolume } from '../cluster/cluster.ts';
import { whyNoRoom } from '../gates/shrink-gates.ts';
import { checkAllowed, checkHostNames } from '../plans/checks/check-allowed.ts';
import { checkSets } from '../plans/checks/check-growth.ts';
import { areAllChecked, empties } from '../plans/checks/check-move.ts';
import { mostHeld } from '../plans/checks/check-place.ts';
import { checkSlot } from '../plans/checks/check-slot.ts';
import { checkBrickCount } from '../plans/checks/check-steps.ts';
import { broken, brokenIf, type Violation } from '../plans/checks/violation.ts';
import { livingMembers, poolOf } from '../pool/pool.ts';
import type { MoveContext } from './check-replace-step.ts';

interface Removal {
  readonly start: StepOf<'remove-brick-start'>;
  readonly commit: StepOf<'remove-brick-commit'>;
  readonly move: Step | undefined;
  readonly looks: readonly Step[];
  /** The number of its steps. */
  readonly length: number;
}

export interface Succession extends Removal {
  readonly add: StepOf<'add-brick'>;
}

/** The succession at the start of `steps`; null if they start with something else. */
export function wholeSuccession(steps: readonly Step[]): Succession | null {
  const first = steps.findIndex(({ kind }) => kind !== 'make-brick-directory');
  const [add, ...after] = steps.slice(Math.max(0, first));
  const removal = wholeRemoval(after);
  if (add?.kind !== 'add-brick' || removal === null) return null;
  const isWhole = first === add.bricks.length && removal.start.volumeId === add.volumeId;
  return isWhole ? { ...removal, add, length: first + 1 + removal.length } : null;
}

/** The same for its part after the add-brick. */
export function wholeRemoval([layout, start, move, ...rest]: readonly Step[]): Removal | null {
  if (layout?.kind !== 'fix-layout' || start?.kind !== 'remove-brick-start') return null;
  const looks = rest.slice(0, start.bricks.length);
  const commit = rest[start.bricks.length];
  const isWhole =
    commit?.kind === 'remove-brick-commit' &&
    [layout, commit].every(({ volumeId }) => volumeId === start.volumeId) &&
    looks.every(({ kind }) => kind === 'check-emptied') &&
    commit.bricks.map(brickSpec).join() === start.bricks.map(brickSpec).join();
  return isWhole ? { start, move, commit, looks, length: 4 + looks.length } : null;
}

/** Violations by the removal of a subvolume whose successor is already in `volume`. */
export function checkResumed(removal: Removal, volume: ClusterVolume): Violation[] {
  const { name } = volume.volume;
  const old = leavingSet(removal, volume);
  const rest = volume.subvolumes.filter((set) => set !== old);
  const lack = old && (rest.length === 0 ? `${name} has only this subvolume` : whyNoRoom(name, [old], rest));
  return [...checkRemoval(removal, volume, 0), ...(lack == null ? [] : [broken(10, lack)])];
}

/** Violations by the succession in the volume as it is now. */
export function checkSuccession(succession: Succession, context: MoveContext): Violation[] {
  const { add } = succession;
  const { cluster, volume, leaving, besides } = context;
  const { name } = volume.volume;
  const ofRemoval = checkRemoval(succession, volume, add.bricks.length);
  const old = leavingSet(succession, volume);
  if (old === undefined) return ofRemoval;
  const isAlike = add.bricks.length === old.bricks.length;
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
    ...checkBrickCount(volume.volume, add.brickCountBefore),
    ...brokenIf(!isAlike, 10, `the new subvolume of ${name} has another number of bricks`),
    ...ofRemoval,
    ...slots,
    ...checkHostNames(add.bricks, context),
    ...checkAllowed(places, context),
    ...checkSets(places, context, leaving),
  ];
}

/** `added` is the number of bricks that join `volume` before the removal. */
function checkRemoval(removal: Removal, volume: ClusterVolume, added: number): Violation[] {
  const { start, move, commit, looks } = removal;
  if (leavingSet(removal, volume) === undefined)
    return [broken(10, `the bricks that go are not one whole subvolume of ${volume.volume.name}`)];
  return [
    ...checkBrickCount(volume.volume, start.brickCountBefore - added),
    ...brokenIf(
      commit.brickCountBefore !== start.brickCountBefore,
      6,
      'the commit expects another number of bricks than the removal',
    ),
    ...brokenIf(!empties(move, start.bricks, volume), 'form', 'the subvolume that goes is emptied before'),
    ...brokenIf(
      !areAllChecked(looks, start.bricks, volume),
      'form',
      'each brick that goes is looked through before',
    ),
  ];
}

function leavingSet({ start }: Removal, { subvolumes }: ClusterVolume): Subvolume | undefined {
  return subvolumes.find(
    ({ bricks }) =>
      bricks.length === start.bricks.length &&
      bricks.every(({ brick }) => includesBrick(start.bricks, brick)),
  );
}
