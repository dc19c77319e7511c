// Chooses the slots of one subvolume among those that the hard rules in slot-eligibility.ts allow.

import { compareText } from '../../../shared/lib/compare-text.ts';
import { arbiterPicks, smallestLeft } from './arbiter-slots.ts';
import {
  addMember,
  bestFirst,
  type Choice,
  expectedOn,
  isBlocked,
  type PartialSet,
  sizeOf,
  spreadOf,
  startSet,
} from './partial-set.ts';
import type { PlacementRequest } from './placement-request.ts';
import { isUsable, type UsableSlot } from './slot-eligibility.ts';
import type { BrickRole } from './slot-verdict.ts';
import { fillWith, isEmpty, type TreeNode } from './zone-tree.ts';

/** 2 percentage points: less than the usual distance between thresholds and targets, and enough for sets to be reused. */
const tolerance = 0.02;

/**
 * How many places for an arbiter are tried before the data, and again after it. Each trial is a full search, and the first one usually
 * succeeds.
 */
const mostArbiterTrials = 16;

/** How many copysets are tried. If the slots of the least filled servers do not fit, those of fuller ones rarely do. */
const mostReuseTrials = 64;

/** The slots of one new subvolume: data members sorted by server, arbiters after them. */
export interface SlotSet {
  readonly data: readonly UsableSlot[];
  readonly arbiters: readonly UsableSlot[];
}

/**
 * The best set, or null. A member gets a root slot only if no other is left for it. The slots are ranked in this order:
 *
 * 1. Zones: one member in each zone of the level where law 3 separates members. If there are too few zones, members are spread as evenly as
 *    possible. Among equally good zones, a new volume gets empty disks before those of other volumes.
 * 2. Even expected fill at every level of the tree: the least filled zone, then its least filled server, then its least filled filesystem,
 *    each including the new brick and relative to its size. When a lost copy is replaced, the emptiest filesystem comes first, wherever it
 *    is. Another type of filesystem counts as fuller.
 * 3. Few copysets: servers that already share a subvolume are preferred if none of their zones, servers and filesystems would be more than
 *    2 percentage points fuller than in the set from rule 2.
 * 4. Among filesystems of a server with a fill within that tolerance: the size closest to the volume's own bricks, then an empty one.
 * 5. The exact fill, then the name: server, then path. The result is never random.
 */
export function chooseSet(choice: Choice): SlotSet | null {
  if (choice.request.missing.arbiters > 0) return chooseWithFewRoots(choice);
  const partial = pickData(choice, []);
  return partial && { data: byServer(reusedSet(choice, partial) ?? partial.picks), arbiters: [] };
}

/**
 * A set of `arbiters` and the best data slots. If these make the set too large, it uses as many small ones as possible, although a single one
 * already limits the size of the set.
 */
function pickData(choice: Choice, arbiters: readonly UsableSlot[]): PartialSet | null {
  const best = pickWithSmall(choice, arbiters, 0);
  if (choice.mostBrickBytes === Number.POSITIVE_INFINITY) return best;
  if (best !== null && isSmallEnough(choice, best.picks.slice(arbiters.length))) return best;
  for (let small = choice.request.missing.data; small > 0; small -= 1) {
    const partial = pickWithSmall(choice, arbiters, small);
    if (partial !== null) return partial;
  }
  return null;
}

/** The same with the first `small` data slots within the size limit. */
function pickWithSmall(choice: Choice, arbiters: readonly UsableSlot[], small: number): PartialSet | null {
  const partial = startSet(choice, arbiters);
  for (let at = 0; partial !== null && at < choice.request.missing.data; at += 1) {
    const mostBytes = at < small ? choice.mostBrickBytes : Number.POSITIVE_INFINITY;
    const pick =
      descend({ ...choice, avoidsRoots: true }, partial, choice.tree.root, mostBytes) ??
      descend(choice, partial, choice.tree.root, mostBytes);
    if (pick === null) return null;
    addMember(choice, partial, emptyInstead(choice, partial, pick, mostBytes) ?? pick);
  }
  return partial;
}

/** For a new volume, an empty disk in place of the shared `pick`; null if there is none, or if it spreads the set less well. */
function emptyInstead(
  choice: Choice,
  partial: PartialSet,
  pick: UsableSlot,
  mostBytes: number,
): UsableSlot | null {
  if (sharedAmong(choice, [pick]) === 0 || !choice.tree.leaves.some(isEmpty)) return null;
  const empty = descend({ ...choice, avoidsShared: true }, partial, choice.tree.root, mostBytes);
  const spreadWith = (last: UsableSlot): number => {
    const set = startSet(choice, [...partial.picks, last]);
    return set === null ? Number.POSITIVE_INFINITY : spreadOf(set);
  };
  return empty !== null && spreadWith(empty) <= spreadWith(pick) ? empty : null;
}

function isFounding({ request }: Choice): boolean {
  return request.bricks.length === 0 && request.replaced === undefined;
}

/** Counts only for a new volume. */
function sharedAmong(choice: Choice, picks: readonly UsableSlot[]): number {
  return isFounding(choice) ? picks.filter(({ leaf }) => !isEmpty(leaf)).length : 0;
}

function isSmallEnough({ mostBrickBytes }: Choice, data: readonly UsableSlot[]): boolean {
  return data.some((pick) => sizeOf(pick) <= mostBrickBytes);
}

/** The best slot for data below `node` that keeps law 3. Terminates, because each iteration excludes one child. */
function descend(choice: Choice, partial: PartialSet, node: TreeNode, mostBytes: number): UsableSlot | null {
  if (node.server !== null) return pickOn(choice, node, mostBytes);
  const children = node.children.filter((child) => !isBlocked(choice, partial, child, 'data'));
  const bytes = choice.request.expectedBytes;
  // Healed data arrives at once, so the slot itself counts before its server and zone.
  const slotFills =
    choice.request.mustHoldBytes > 0 && choice.request.fixed.length > 0
      ? new Map(children.map((child) => [child, emptiestSlot(choice, child, mostBytes)]))
      : null;
  const compare = (a: TreeNode, b: TreeNode): number =>
    (partial.members.get(a) ?? 0) - (partial.members.get(b) ?? 0) ||
    compareFills(slotFills?.get(a) ?? 0, slotFills?.get(b) ?? 0) ||
    fillWith(a, bytes) - fillWith(b, bytes) ||
    compareText(a.name, b.name);
  for (const child of bestFirst(children, compare)) {
    const pick = descend(choice, partial, child, mostBytes);
    if (pick !== null) return pick;
  }
  return null;
}

/** The fill of the emptiest usable slot below `node` including the data; infinite if there is none. */
function emptiestSlot(choice: Choice, node: TreeNode, mostBytes: number): number {
  if (node.server === null)
    return Math.min(...node.children.map((child) => emptiestSlot(choice, child, mostBytes)));
  return Math.min(...dataSlotsOn(choice, node, mostBytes).map((pick) => dataFill(choice.request, pick)));
}

/** Compares in steps of the tolerance, so for similar slots the surrounding server and zone decide. */
function compareFills(a: number, b: number): number {
  const step = (fill: number): number =>
    Number.isFinite(fill) ? Math.round(fill / tolerance) : Number.MAX_VALUE;
  return step(a) - step(b);
}

/** The remaining slots of a server that fit data and have at most `mostBytes`. */
function dataSlotsOn(
  { judge, taken, avoidsRoots, avoidsShared }: Choice,
  server: TreeNode,
  mostBytes: number,
): UsableSlot[] {
  const usable = judge(server.name).filter(isUsable);
  return usable.filter(
    (pick) =>
      pick.fits === 'data' &&
      !taken.has(pick.leaf) &&
      sizeOf(pick) <= mostBytes &&
      !(avoidsRoots && pick.leaf.isRoot) &&
      !(avoidsShared && !isEmpty(pick.leaf)),
  );
}

/** Filesystems differ in their limits, so some files may not fit on another type. Such a slot counts as this much fuller. */
const otherTypeFill = 0.5;

function dataFill(request: PlacementRequest, { leaf, slot }: UsableSlot): number {
  const { likeTypes } = request;
  const isAlike = likeTypes.size === 0 || likeTypes.has(slot.filesystem?.type ?? '');
  return fillWith(leaf, expectedOn(request, 'data', leaf.sizeBytes)) + (isAlike ? 0 : otherTypeFill);
}

function pickOn(choice: Choice, server: TreeNode, mostBytes = Number.POSITIVE_INFINITY): UsableSlot | null {
  const { request } = choice;
  const picks = dataSlotsOn(choice, server, mostBytes);
  const fill = (pick: UsableSlot): number => dataFill(request, pick);
  const least = Math.min(...picks.map(fill));
  const apart = ({ leaf }: UsableSlot): number =>
    request.likeBytes === null ? 0 : Math.abs(leaf.sizeBytes - request.likeBytes);
  const [best] = picks
    .filter((pick) => fill(pick) <= least + tolerance)
    .sort(
      (a, b) =>
        apart(a) - apart(b) ||
        Number(isEmpty(b.leaf)) - Number(isEmpty(a.leaf)) ||
        fill(a) - fill(b) ||
        compareText(a.slot.slot.path, b.slot.slot.path),
    );
  return best ?? null;
}

/** Arbiters are drawn to small filesystems, as roots often are. If one root is needed, it rather holds the arbiter than data. */
function chooseWithFewRoots(choice: Choice): SlotSet | null {
  const best = chooseWithArbiters(choice);
  if (best === null || rootsAmong([...best.data, ...best.arbiters]) === 0) return best;
  const taken = new Set([...choice.taken, ...choice.tree.leaves.filter(({ isRoot }) => isRoot)]);
  return (
    chooseWithArbiters({ ...choice, taken }) ?? chooseWithArbiters({ ...choice, avoidsRoots: true }) ?? best
  );
}

/**
 * First tries arbiters on small slots, if the remaining ones have room for the data. Then data before arbiters, then arbiters on any slot
 * that leaves room for the data.
 *
 * Arbiters first use slots that cannot take data, then the smallest remaining ones, so they do not take slots from data bricks. If an
 * arbiter must block a zone for data, it uses the fullest zone. Law 3 allows one slot of each zone (or server) in a set, so a later set may
 * lack a zone that an earlier one has used up. `cap` reserves enough of them (choose-sets.ts).
 */
function chooseWithArbiters(choice: Choice): SlotSet | null {
  if (choice.request.missing.data === 0) return dataFirst(choice);
  const saving = arbitersFirst(choice, 'arbiter');
  if (saving === null) return dataFirst(choice) ?? arbitersFirst(choice, 'data');
  // Joining other arbiters saves a disk, but keeps the data off their server, whose slots may be the larger ones.
  const other = saving.arbiters.some(({ arbitersThere }) => arbitersThere) ? dataFirst(choice) : null;
  const sizeOfSet = ({ data }: SlotSet): number => Math.min(...data.map(sizeOf));
  return other !== null && sizeOfSet(other) > sizeOfSet(saving) ? other : saving;
}

/** Places arbiters on slots for `fits`, then the data. */
function arbitersFirst(choice: Choice, fits: BrickRole): SlotSet | null {
  const count = choice.request.missing.arbiters;
  let arbiters: UsableSlot[] = [];
  for (const pick of arbiterPicks(choice, fits, mostArbiterTrials + count - 1)) {
    arbiters = [...arbiters, pick].slice(-count);
    const partial = arbiters.length === count ? pickData(choice, arbiters) : null;
    if (partial !== null) return { data: byServer(partial.picks.slice(count)), arbiters };
  }
  return null;
}

function dataFirst(choice: Choice): SlotSet | null {
  const { data, arbiters } = choice.request.missing;
  const partial = pickData(choice, []);
  if (partial === null) return null;
  while (partial.picks.length < data + arbiters) {
    const pick = smallestLeft(choice, partial);
    if (pick === null) return null;
    addMember(choice, partial, pick);
  }
  return { data: byServer(partial.picks.slice(0, data)), arbiters: partial.picks.slice(data) };
}

/** A set on servers that already share subvolumes and is hardly fuller than `partial`, or null. */
function reusedSet(choice: Choice, partial: PartialSet): UsableSlot[] | null {
  const { tree, request } = choice;
  const fixed = new Set(choice.fixed);
  const size = partial.picks.length;
  if (fixed.size + size < 2 || choice.cap !== null) return null;
  const limits = fillsOf(request, partial.picks);
  const candidates: (readonly TreeNode[])[] = [];
  for (const copyset of tree.copysets.values()) {
    if (copyset.length !== fixed.size + size) continue;
    const servers = fixed.size === 0 ? copyset : copyset.filter((server) => !fixed.has(server));
    if (servers.length === size && areHardlyFuller(servers, limits[0] ?? [], request.expectedBytes))
      candidates.push(servers);
  }
  const compare = (a: readonly TreeNode[], b: readonly TreeNode[]): number =>
    worstOf(a, request) - worstOf(b, request) || compareNames(a, b);
  const onEmpty: Choice = isFounding(choice) ? { ...choice, avoidsShared: true } : choice;
  for (const servers of bestFirst(candidates, compare, mostReuseTrials)) {
    const picks = servers.flatMap((server) => pickOn(onEmpty, server) ?? pickOn(choice, server) ?? []);
    const reused = picks.length === size ? startSet(choice, picks) : null;
    if (reused === null || !isSmallEnough(choice, picks) || spreadOf(reused) > spreadOf(partial)) continue;
    if (rootsAmong(picks) > rootsAmong(partial.picks)) continue;
    if (sharedAmong(choice, picks) > sharedAmong(choice, partial.picks)) continue;
    const isHardlyFuller = fillsOf(request, picks).every((fills, kind) =>
      fills.every((fill, at) => fill <= (limits[kind]?.[at] ?? 0) + tolerance),
    );
    if (isHardlyFuller) return picks;
  }
  return null;
}

/**
 * A fast comparison of the servers alone, before any of their slots is judged. Sorted fills are within their limits if,
 * for each limit, no more fills exceed it than there are larger limits.
 */
function areHardlyFuller(servers: readonly TreeNode[], limits: readonly number[], bytes: number): boolean {
  for (let at = 0; at < limits.length; at += 1) {
    const most = (limits[at] ?? 0) + tolerance;
    let above = 0;
    for (const server of servers) if (fillWith(server, bytes) > most) above += 1;
    if (above > limits.length - 1 - at) return false;
  }
  return true;
}

function worstOf(servers: readonly TreeNode[], { expectedBytes }: PlacementRequest): number {
  let worst = 0;
  for (const server of servers) worst = Math.max(worst, fillWith(server, expectedBytes));
  return worst;
}

function compareNames(a: readonly TreeNode[], b: readonly TreeNode[]): number {
  const at = a.findIndex((server, index) => server !== b[index]);
  return at < 0 ? 0 : compareText(a[at]?.name ?? '', b[at]?.name ?? '');
}

function rootsAmong(picks: readonly UsableSlot[]): number {
  return picks.filter(({ leaf }) => leaf.isRoot).length;
}

function byServer(picks: readonly UsableSlot[]): UsableSlot[] {
  return [...picks].sort((a, b) => compareText(a.slot.server, b.slot.server));
}

/** The fills of a set's servers, its filesystems, and its zones of each level; each list in ascending order. */
function fillsOf(request: PlacementRequest, picks: readonly UsableSlot[]): number[][] {
  const lists: number[][] = [];
  const see = (kind: number, fill: number): void => {
    const list = lists[kind] ?? [];
    list.push(fill);
    lists[kind] = list;
  };
  for (const pick of picks) {
    const { leaf } = pick;
    see(0, fillWith(leaf.server, request.expectedBytes));
    see(1, dataFill(request, pick));
    for (let node = leaf.server.parent; node !== null; node = node.parent) {
      see(2 + node.level, fillWith(node, request.expectedBytes));
    }
  }
  return lists.map((list) => list.sort((a, b) => a - b));
}
