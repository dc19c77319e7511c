// The candidate slots for arbiters, the smallest first. A growth needs them once or twice for each set, and the verdict on a slot does not
// change meanwhile, so the slots of the whole cluster are sorted only once.
import { compareText } from '../../../shared/lib/compare-text.ts';
import { memoize } from '../../../shared/lib/memoize.ts';
import { bestFirst, type Choice, mayAdd, type PartialSet, type Search } from './partial-set.ts';
import type { PlacementRequest } from './placement-request.ts';
import { isUsable, type SlotJudge, type UsableSlot } from './slot-eligibility.ts';
import type { BrickRole, SlotVerdict } from './slot-verdict.ts';
import { fillWith, placeOf, type TreeNode, type ZoneTree } from './zone-tree.ts';

/** By what fits on them, each list from the smallest slot to the largest. */
type Offers = Readonly<Record<BrickRole, readonly UsableSlot[]>>;

/**
 * At most `most` of the smallest slots that fit exactly this role, one in each place of the parting level. Those with fewer arbiters
 * come first, then places without a slot for data, then the fullest: the set's data cannot use the place of its arbiter, so the arbiter
 * should block the least useful one.
 */
export function* arbiterPicks(choice: Choice, fits: BrickRole, most: number): Generator<UsableSlot, void> {
  const offers = offersOf(choice.judge, choice.tree);
  const smallest = new Map<TreeNode, UsableSlot>();
  for (const pick of offers[fits]) {
    if (choice.taken.has(pick.leaf)) continue;
    const place = placeOf(pick.leaf.server, choice.partingLevel);
    const before = smallest.get(place);
    if (before === undefined || arbitersOn(pick, choice) < arbitersOn(before, choice))
      smallest.set(place, pick);
  }
  if (smallest.size === 0) return;
  const left = offers.data.filter(({ leaf }) => !choice.taken.has(leaf));
  const withData = new Set(left.map(({ leaf }) => placeOf(leaf.server, choice.partingLevel)));
  const compare = ([a, one]: [TreeNode, UsableSlot], [b, other]: [TreeNode, UsableSlot]): number =>
    arbitersOn(one, choice) - arbitersOn(other, choice) ||
    Number(withData.has(a)) - Number(withData.has(b)) ||
    compareFills(b, a, choice.request) ||
    bySmallest(one, other);
  for (const [, pick] of bestFirst([...smallest], compare, most)) yield pick;
}

/** The smallest remaining slot that may join `partial`, or null. Slots that cannot take data come first, those with fewer arbiters before others. */
export function smallestLeft(choice: Choice, partial: PartialSet): UsableSlot | null {
  const { arbiter, data } = offersOf(choice.judge, choice.tree);
  const isLeft = (pick: UsableSlot): boolean => !choice.taken.has(pick.leaf) && mayAdd(choice, partial, pick);
  const [least] = bestFirst(
    arbiter.filter(isLeft),
    (a, b) => arbitersOn(a, choice) - arbitersOn(b, choice),
    1,
  );
  return least ?? data.find(isLeft) ?? null;
}

function arbitersOn({ leaf, arbitersThere = 0 }: UsableSlot, { uses }: Choice): number {
  return arbitersThere + (uses.get(leaf) ?? 0);
}

/**
 * `search` with one slot for data set aside for several arbiters: the smallest in the place with the fewest such slots, which could give the
 * fewest sets a data brick. Null if no slot has room for several.
 */
export function withArbiterDisk(search: Search): Search | null {
  const { judge, tree, partingLevel } = search;
  const { data } = offersOf(judge, tree);
  const byPlace = Map.groupBy(data, ({ leaf }) => placeOf(leaf.server, partingLevel));
  const slotsBeside = ({ leaf }: UsableSlot): number =>
    byPlace.get(placeOf(leaf.server, partingLevel))?.length ?? 0;
  const roomy = data.filter(({ arbiterRoom = 1 }) => arbiterRoom > 1);
  const [pick] = bestFirst(roomy, (a, b) => slotsBeside(a) - slotsBeside(b), 1);
  if (pick === undefined) return null;
  const { server } = pick.slot;
  const verdicts = judge(server).map(
    (each): SlotVerdict => (each === pick ? { ...each, fits: 'arbiter' } : each),
  );
  return { ...search, judge: (name) => (name === server ? verdicts : judge(name)) };
}

const offersOf = memoize((judge: SlotJudge, tree: ZoneTree): Offers => {
  const usable = [...tree.servers.keys()].flatMap(judge).filter(isUsable).sort(bySmallest);
  return { data: [], arbiter: [], ...Object.groupBy(usable, ({ fits }) => fits) };
});

/** Compares the fill of the surrounding zones, the outermost first, then their own. Data is placed in this order. */
function compareFills(a: TreeNode, b: TreeNode, request: PlacementRequest): number {
  const outer = a.parent === null || b.parent === null ? 0 : compareFills(a.parent, b.parent, request);
  return outer || fillWith(a, request.expectedBytes) - fillWith(b, request.expectedBytes);
}

function bySmallest(a: UsableSlot, b: UsableSlot): number {
  return (
    a.leaf.sizeBytes - b.leaf.sizeBytes ||
    compareText(a.slot.server, b.slot.server) ||
    compareText(a.slot.slot.path, b.slot.slot.path)
  );
}
