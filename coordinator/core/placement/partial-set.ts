// A set while it is being chosen: the places of its members, including remaining ones, and whether another member may be added by law 3 and
// by the needs of later sets.
import type { PlacementRequest } from './placement-request.ts';
import { contentOf } from './shared-disks.ts';
import type { SlotJudge, UsableSlot } from './slot-eligibility.ts';
import type { BrickRole } from './slot-verdict.ts';
import { placeOf, type TreeLeaf, type TreeNode, type ZoneTree } from './zone-tree.ts';

/** What stays the same while the sets of one request are chosen. */
export interface Search {
  readonly request: PlacementRequest;
  readonly tree: ZoneTree;
  readonly judge: SlotJudge;
  /** The level of the tree whose nodes hold at most one member; servers are the innermost level. */
  readonly partingLevel: number;
  /** The servers of the remaining members. */
  readonly fixed: readonly TreeNode[];
}

/** The input for choosing one set. */
export interface Choice extends Search {
  /** Set while only slots outside root filesystems are tried. */
  readonly avoidsRoots?: true;
  /** Set while only disks without another volume are tried. */
  readonly avoidsShared?: true;
  /** The filesystems that earlier sets have used up. */
  readonly taken: ReadonlySet<TreeLeaf>;
  /** How many bricks of earlier sets each filesystem has. */
  readonly uses: ReadonlyMap<TreeLeaf, number>;
  /** One budget for bricks on slots that fit data, whatever their role, and one for all bricks. */
  readonly cap: { readonly data: Budget; readonly all: Budget } | null;
  /** The maximum size of the smallest data brick; ∞ if unlimited. */
  readonly mostBrickBytes: number;
}

/** How many of a set's bricks may use zones or servers of the parting level that have fewer slots than there are sets to come. */
export interface Budget {
  isScarce(place: TreeNode): boolean;
  readonly most: number;
}

/** The members and picks so far. `members` counts them in every zone and server that contains them. */
export interface PartialSet {
  readonly members: Map<TreeNode, number>;
  readonly picks: UsableSlot[];
  /** The used part of each budget of the cap. */
  readonly used: { data: number; all: number };
}

/** The remaining members and `picks`; null if one of these is not allowed. */
export function startSet(choice: Choice, picks: readonly UsableSlot[]): PartialSet | null {
  const partial: PartialSet = { members: new Map(), picks: [], used: { data: 0, all: 0 } };
  for (const server of choice.fixed) countMember(partial, server);
  for (const pick of picks) {
    if (!mayAdd(choice, partial, pick)) return null;
    addMember(choice, partial, pick);
  }
  return partial;
}

/** Adds `pick` without a check. */
export function addMember(choice: Choice, partial: PartialSet, pick: UsableSlot): void {
  partial.picks.push(pick);
  countMember(partial, pick.leaf.server);
  if (choice.cap === null) return;
  const place = placeOf(pick.leaf.server, choice.partingLevel);
  if (choice.cap.all.isScarce(place)) partial.used.all += 1;
  if (pick.fits === 'data' && choice.cap.data.isScarce(place)) partial.used.data += 1;
}

export function mayAdd(choice: Choice, partial: PartialSet, { leaf: { server }, fits }: UsableSlot): boolean {
  const place = placeOf(server, choice.partingLevel);
  return !isBlocked(choice, partial, server, fits) && !isBlocked(choice, partial, place, fits);
}

/** Whether a brick on a slot for `fits` must not be in `node`, because of law 3 or the cap. */
export function isBlocked(choice: Choice, partial: PartialSet, node: TreeNode, fits: BrickRole): boolean {
  const { partingLevel, cap } = choice;
  const isPlace = node.level === partingLevel;
  if ((isPlace || node.server !== null) && (partial.members.get(node) ?? 0) > 0) return true;
  if (!isPlace || cap === null) return false;
  if (partial.used.all >= cap.all.most && cap.all.isScarce(node)) return true;
  return fits === 'data' && partial.used.data >= cap.data.most && cap.data.isScarce(node);
}

function countMember({ members }: PartialSet, server: TreeNode): void {
  for (let node: TreeNode | null = server; node !== null; node = node.parent) {
    members.set(node, (members.get(node) ?? 0) + 1);
  }
}

/** The expected content of a brick in that role, in bytes. */
export function expectedOn(request: PlacementRequest, role: BrickRole, sizeBytes: number): number {
  const whole = contentOf(request.expectedBytes, role === 'arbiter');
  // For a growing volume a smaller brick gets proportionally less; a content given in bytes is fixed.
  if (request.mustHoldBytes > 0 || request.likeBytes === null) return whole;
  return Math.round(whole * Math.min(1, sizeBytes / request.likeBytes));
}

/** At most `most` of `items`, the best by `compare` first. */
export function* bestFirst<T>(
  items: readonly T[],
  compare: (a: T, b: T) => number,
  most = items.length,
): Generator<T, void> {
  const [first] = items;
  if (first === undefined) return;
  const best = items.reduce((one, other) => (compare(other, one) < 0 ? other : one), first);
  yield best;
  const others = items.filter((item) => item !== best).sort(compare);
  yield* others.slice(0, most - 1);
}

/** A dataset of ZFS can be smaller than its leaf. */
export function sizeOf({ slot }: UsableSlot): number {
  return slot.filesystem?.sizeBytes ?? 0;
}

/** How unevenly the members are spread over the zones of all levels except the root. The ranking keeps this small. */
export function spreadOf({ members }: PartialSet): number {
  let squares = 0;
  for (const [node, count] of members) if (node.level > 0) squares += count * count;
  return squares;
}
