// Chooses several subvolumes in turn: each takes the best remaining slots, and its expected content counts for the next. If this gives too
// few sets (for example with two slots on one server and one each on two others), the search is repeated with the maximum possible number
// as its goal, and then with several arbiters on a slot that could hold data.

import type { Space } from '../../../shared/model/plan/plan.ts';
import { freeFor } from '../cluster/space/root-reserve.ts';
import { withArbiterDisk } from './arbiter-slots.ts';
import { addSpace, noSpace } from './brick-set.ts';
import { chooseSet, type SlotSet } from './choose-set.ts';
import { addCopyset } from './copysets.ts';
import { type Budget, expectedOn, type Search } from './partial-set.ts';
import type { PlacementRequest } from './placement-request.ts';
import type { UsableSlot } from './slot-eligibility.ts';
import { type BrickRole, capacityOf } from './slot-verdict.ts';
import { placeOf, reserve, rollBack, type TreeLeaf, type TreeNode } from './zone-tree.ts';

/** How many sets to choose. */
export interface Wanted {
  readonly count: number;
  /** The maximum capacity of all sets together, in bytes of files; unlimited by default. */
  readonly mostBytes?: number;
  /** Whether the space of the sets so far is enough although they are fewer than `count`. */
  readonly isEnough?: (added: Space) => boolean;
}

export interface Chosen {
  readonly sets: readonly SlotSet[];
  /** The space of these sets together. */
  readonly added: Space;
  /** The space of the next set, if it is too large for `mostBytes`; null if that is not what ended the search. */
  readonly beyond: Space | null;
  /** Whether the slots ran out before there were enough sets. */
  readonly isShort: boolean;
}

/** The remaining slots of each place of the parting level: those that fit data, and all. A slot counts for each arbiter that fits. */
interface Room {
  readonly data: Map<TreeNode, number>;
  readonly all: Map<TreeNode, number>;
}

/**
 * At most `count` sets, whose bytes are reserved in the tree; fewer if the slots run out or `isEnough` returns true. A larger `count` never
 * gives fewer sets.
 */
export function chooseSets(search: Search, wanted: Wanted): Chosen {
  const { tree } = search;
  const kept = tree.undo.length;
  const best = chooseMost(search, wanted);
  const sharing = best.isShort && best.sets.length > 0 ? withArbiterDisk(search) : null;
  if (sharing === null) return best;
  rollBack(tree, kept);
  const other = chooseMost(sharing, wanted);
  return other.sets.length > best.sets.length ? other : restore(search, best, kept);
}

function chooseMost(search: Search, wanted: Wanted): Chosen {
  const { tree, request } = search;
  const kept = tree.undo.length;
  let best = chooseInTurn(search, wanted, null);
  if (!best.isShort) return best;
  const room = roomByPlace(search);
  let last = best;
  // Terminates, because each iteration has a smaller goal. The first almost always succeeds; with arbiters it may miss a set that leaves
  // enough slots.
  for (let most = mostSets(room, request, wanted.count); most > best.sets.length && best.isShort; most -= 1) {
    rollBack(tree, kept);
    last = chooseInTurn(search, wanted, { room: { data: new Map(room.data), all: new Map(room.all) }, most });
    if (last.sets.length > best.sets.length || !last.isShort) best = last;
  }
  return last === best ? best : restore(search, best, kept);
}

/** Reserves the sets of `chosen` instead of all changes of the tree after the first `kept`. */
function restore(search: Search, chosen: Chosen, kept: number): Chosen {
  rollBack(search.tree, kept);
  for (const set of chosen.sets) keep(search, set);
  return chosen;
}

/** With `plan`, slots are reserved to keep `plan.most` sets possible. */
function chooseInTurn(search: Search, wanted: Wanted, plan: { room: Room; most: number } | null): Chosen {
  const { request, partingLevel } = search;
  const { data, arbiters } = request.missing;
  const { mostBytes = Number.POSITIVE_INFINITY } = wanted;
  const taken = new Set<TreeLeaf>();
  const uses = new Map<TreeLeaf, number>();
  const sets: SlotSet[] = [];
  let added = noSpace;
  for (let left = plan?.most ?? wanted.count; left > 0; left -= 1) {
    const cap = plan && {
      data: budgetFor(plan.room.data, data, left),
      all: budgetFor(plan.room.all, data + arbiters, left),
    };
    const chooseWithin = (bytes: number): SlotSet | null =>
      chooseSet({ ...search, taken, uses, cap, mostBrickBytes: bytes / request.shape.dataBricks });
    const set = chooseWithin(mostBytes - added.sizeBytes);
    if (set === null) {
      const beyond = mostBytes < Number.POSITIVE_INFINITY ? chooseWithin(Number.POSITIVE_INFINITY) : null;
      return { sets, added, beyond: beyond && spaceOf(beyond, request), isShort: beyond === null };
    }
    sets.push(set);
    added = addSpace(added, spaceOf(set, request));
    keep(search, set);
    if (wanted.isEnough?.(added) === true) return { sets, added, beyond: null, isShort: false };
    for (const pick of [...set.data, ...set.arbiters]) {
      const { leaf, fits } = pick;
      const count = (uses.get(leaf) ?? 0) + 1;
      uses.set(leaf, count);
      if (count >= capacityOf(pick)) taken.add(leaf);
      if (plan !== null) countSlot(plan.room, placeOf(leaf.server, partingLevel), fits, -1);
    }
  }
  return { sets, added, beyond: null, isShort: sets.length < wanted.count };
}

/** Reserves the expected content of the set, and counts its servers as a copyset. */
function keep({ request, tree, fixed }: Search, { data, arbiters }: SlotSet): void {
  const expect = ({ leaf }: UsableSlot, role: BrickRole): void =>
    reserve(tree, leaf, expectedOn(request, role, leaf.sizeBytes));
  for (const pick of data) expect(pick, 'data');
  for (const pick of arbiters) expect(pick, 'arbiter');
  const chosen = [...data, ...arbiters].map(({ leaf }) => leaf.server);
  const key = addCopyset(tree.copysets, [...fixed, ...chosen]);
  if (key !== null) tree.undo.push(() => tree.copysets.delete(key));
}

function countSlot({ data, all }: Room, place: TreeNode, fits: BrickRole, by: number): void {
  all.set(place, (all.get(place) ?? 0) + by);
  if (fits === 'data') data.set(place, (data.get(place) ?? 0) + by);
}

/** Limits how many members of a set may use places with fewer slots than `sets`. The others are needed for later sets. */
function budgetFor(room: ReadonlyMap<TreeNode, number>, members: number, sets: number): Budget {
  let later = 0;
  for (const slots of room.values()) later += slots >= sets ? sets - 1 : slots;
  return { isScarce: (place) => (room.get(place) ?? 0) < sets, most: later - members * (sets - 1) };
}

/**
 * The maximum number of sets, up to `count`. It is exact: n sets of m members, at most one of each place, exist if and only if the places
 * have at least m × n slots in total, counting at most n for each place. With arbiters this must hold for the data members with the slots
 * that fit data, and for all members with all slots (Hall's condition; König's edge colouring gives the sets).
 */
function mostSets({ data, all }: Room, { missing }: PlacementRequest, count: number): number {
  const hasRoom = (room: ReadonlyMap<TreeNode, number>, members: number, sets: number): boolean => {
    let usable = 0;
    for (const slots of room.values()) usable += Math.min(slots, sets);
    return usable >= members * sets;
  };
  const members = missing.data + missing.arbiters;
  const total = [...all.values()].reduce((sum, slots) => sum + slots, 0);
  let sets = Math.min(count, Math.floor(total / members));
  while (sets > 0 && !(hasRoom(data, missing.data, sets) && hasRoom(all, members, sets))) sets -= 1;
  return sets;
}

/** The slots of each place, without places that already have a remaining member. */
function roomByPlace({ tree, judge, partingLevel, fixed }: Search): Room {
  const occupied = new Set(fixed.map((server) => placeOf(server, partingLevel)));
  const room: Room = { data: new Map(), all: new Map() };
  for (const [name, server] of tree.servers) {
    const place = placeOf(server, partingLevel);
    if (occupied.has(place)) continue;
    for (const verdict of judge(name))
      if (verdict.fits !== 'nothing') countSlot(room, place, verdict.fits, capacityOf(verdict));
  }
  return room;
}

/** The space that a set will add: that of its smallest data member, times its data bricks. */
function spaceOf({ data }: SlotSet, request: PlacementRequest): Space {
  const { members, dataBricks } = request.shape;
  if (data.length === 0) return { ...noSpace, subvolumes: 1, bricks: members };
  return {
    subvolumes: 1,
    bricks: members,
    sizeBytes: Math.min(...data.map(({ slot }) => slot.filesystem?.sizeBytes ?? 0)) * dataBricks,
    freeBytes: Math.min(...data.map(({ slot }) => freeFor(request, slot))) * dataBricks,
  };
}
