// Places bricks for growths, new volumes and replacements, all with the same search. The hard rules are in slot-eligibility.ts, the ranking in
// choose-set.ts, the expected bytes in placement-request.ts.

import type { Candidate, Plan } from '../../../shared/model/plan.ts';
import type { ClusterBrick, ClusterSlot } from '../cluster/cluster.ts';
import { indexOf } from '../cluster/cluster-index.ts';
import { type BrickSet, setOf, spaceOf } from './brick-set.ts';
import type { SlotSet } from './choose-set.ts';
import { chooseSets } from './choose-sets.ts';
import { scatterWidthOf } from './copysets.ts';
import { listCandidates, whatIsMissing, whyNotTaken } from './explain.ts';
import {
  type NewVolume,
  type PlacementGround,
  type PlacementInput,
  type PlacementRequest,
  requestGrowth,
  requestReplacement,
  requestSuccessor,
  requestVolume,
} from './placement-request.ts';
import { createJudge, type SlotJudge, whyNotAllowed } from './slot-eligibility.ts';
import {
  growTree,
  placeOf,
  reserveAll,
  rollBack,
  type TreeNode,
  withTree,
  type ZoneTree,
} from './zone-tree.ts';

export interface Placement {
  /** The bricks of each subvolume, in Gluster's order; for a replacement the one brick. */
  readonly sets: readonly BrickSet[];
  /** Every slot of the cluster, with its verdict and reason; empty if not requested. */
  readonly candidates: Candidate[];
  /** Why there are fewer sets than wanted; null if there are enough. */
  readonly missing: string | null;
  /** The space of the next set, if it was too large for the request; null if that did not end the search. */
  readonly beyond: { readonly sizeBytes: number; readonly freeBytes: number } | null;
  /** The number of different sets of servers that hold subvolumes, over all volumes. */
  readonly copysets: Plan['copysets'];
  /** The largest number of other servers that one server shares subvolumes with. */
  readonly scatterWidth: Plan['scatterWidth'];
}

export interface Wanted {
  readonly count: number;
  readonly mostBytes?: number;
  readonly isEnough?: (sets: Spaces) => boolean;
}

type Spaces = readonly { readonly sizeBytes: number; readonly freeBytes: number }[];

/** More subvolumes than one plan can hold, as a limit for each search. */
const mostSubvolumes = 1000;

/**
 * Places at most `count` subvolumes of the volume, with a total capacity of at most `mostBytes`. There are fewer if `isEnough` accepts the
 * space so far, or if the slots run out, which `missing` explains.
 */
export function placeSubvolumes(input: PlacementInput & Wanted): Placement {
  return withTree(input.cluster, (tree) => {
    reserveAll(tree, input.reserved);
    return explained(placeOn(tree, input, requestGrowth(input), input));
  });
}

/** Places a new volume. If the number of subvolumes is not given, it uses as few as provide the size. */
export function placeVolume(ground: PlacementGround, volume: NewVolume): Placement {
  return withTree(ground.cluster, (tree) => {
    reserveAll(tree, ground.reserved);
    return explained(placeNew(tree, ground, volume));
  });
}

/** Another place for `brick` of subvolume `index` (from 0); the other members stay where they are. */
export function placeReplacement(input: PlacementInput, index: number, brick: ClusterBrick): Placement {
  return withTree(input.cluster, (tree) => {
    reserveAll(tree, input.reserved);
    const request = requestReplacement(input, index, brick);
    const found = placeOn(tree, input, request, { count: 1 });
    // A slot that makes the subvolume much smaller is the last choice, but better than a missing copy.
    return explained(
      found.missing === null ? found : placeOn(tree, input, { ...request, isAnySize: true }, { count: 1 }),
    );
  });
}

/** An additional subvolume with room for all data of subvolume `index` (from 0). */
export function placeSuccessor(input: PlacementInput, index: number): Placement {
  return withTree(input.cluster, (tree) => {
    reserveAll(tree, input.reserved);
    return explained(placeOn(tree, input, requestSuccessor(input, index), { count: 1 }));
  });
}

/** Places new volumes in turn, each as if the previous ones existed. Without candidates, as there would be too many. */
export function placeVolumes(
  ground: PlacementGround,
  volumes: readonly NewVolume[],
): Pick<Placement, 'sets' | 'missing'>[] {
  const tree = growTree(ground.cluster);
  reserveAll(tree, ground.reserved);
  return volumes.map((volume) => {
    const { sets, missing } = placeNew(tree, ground, volume);
    return { sets, missing };
  });
}

interface Found {
  readonly tree: ZoneTree;
  readonly judge: SlotJudge;
  readonly request: PlacementRequest;
  readonly chosen: readonly SlotSet[];
  readonly sets: readonly BrickSet[];
  readonly missing: string | null;
  readonly beyond: SlotSet | null;
  readonly count: number;
  readonly ground: PlacementGround;
}

function placeNew(tree: ZoneTree, ground: PlacementGround, volume: NewVolume): Found {
  if (volume.subvolumes !== undefined) {
    return placeOn(tree, ground, requestVolume(volume, volume.subvolumes), { count: volume.subvolumes });
  }
  const kept = tree.undo.length;
  const largest = tree.leaves.reduce((most, leaf) => Math.max(most, leaf.sizeBytes), 1);
  let subvolumes = Math.max(1, Math.ceil(volume.sizeBytes / volume.shape.dataBricks / largest));
  // Finds the smallest number of subvolumes with enough room. `most` is the number that all slots together can form.
  const most = Math.min(mostSubvolumes, Math.floor(tree.leaves.length / volume.shape.members));
  for (; ; subvolumes += 1) {
    const found = placeOn(tree, ground, requestVolume(volume, subvolumes), { count: subvolumes });
    if (found.missing === null || subvolumes >= most) return found;
    rollBack(tree, kept);
  }
}

function placeOn(
  tree: ZoneTree,
  ground: PlacementGround,
  request: PlacementRequest,
  { count, mostBytes = Number.POSITIVE_INFINITY, isEnough = () => false }: Wanted,
): Found {
  const level = partingLevel(tree, offeringServers(ground, request), request.shape.members);
  const judge = createJudge(request, ground, tree, level);
  const wantsNoMore = (sets: readonly SlotSet[]): boolean =>
    isEnough(sets.map((set) => spaceOf(set, request)));
  const search = { request, tree, judge, partingLevel: level, count, isEnough: wantsNoMore, mostBytes };
  const { sets: chosen, beyond } = chooseSets(search);
  const isShort = beyond === null && chosen.length < count && !(chosen.length > 0 && wantsNoMore(chosen));
  return {
    ...{ tree, judge, request, chosen, count, beyond, ground },
    sets: chosen.map((set, index) => setOf(set, request, index)),
    missing: isShort ? whatIsMissing({ tree, judge, request, chosen, partingLevel: level }) : null,
  };
}

/** The servers of the pool that offer slots allowed by the policy, whatever the state of these slots. */
function offeringServers(ground: PlacementGround, { pool }: PlacementRequest): string[] {
  const { slots } = indexOf(ground.cluster);
  const names = pool.flatMap(({ server }) => server?.name ?? []);
  return names.filter((name) => slots.get(name)?.some((slot) => whyNotAllowed(slot, ground) === null));
}

function explained({ tree, judge, request, chosen, sets, missing, beyond, count, ground }: Found): Placement {
  const before = tree.copysetsBefore.size;
  const { scatterWidthBefore } = tree;
  // Copysets are only added, so an equal number means the same ones.
  const isSame = tree.copysets.size === before;
  const isLimited = count === 0 || beyond !== null;
  const spare = whyNotTaken({ request, chosen: chosen.length, isShort: missing !== null, isLimited });
  const whySpare = (slot: ClusterSlot): string => ground.whyLeft?.(slot) ?? spare;
  return {
    sets,
    missing,
    beyond: beyond === null ? null : spaceOf(beyond, request),
    candidates:
      ground.isExplained?.(sets.length) === false
        ? []
        : listCandidates({ tree, judge, request, chosen, whySpare }, ground.mostOthers),
    copysets: { before, after: tree.copysets.size },
    scatterWidth: {
      before: scatterWidthBefore,
      after: isSame ? scatterWidthBefore : scatterWidthOf(tree.copysets),
    },
  };
}

/**
 * Law 3, "nor in one zone where zones suffice": the outermost level at which `servers` (by name) are in at least `members` places; the level
 * of servers if there is none. The current state of their slots does not matter: a zone that is full or offline today must not put two
 * copies into one rack permanently.
 */
function partingLevel(tree: ZoneTree, servers: readonly string[], members: number): number {
  const nodes = servers.flatMap((name) => tree.servers.get(name) ?? []);
  if (members > 1) {
    for (let level = 1; level < tree.serverLevel; level += 1) {
      const places = new Set<TreeNode>();
      for (const node of nodes) if (places.add(placeOf(node, level)).size >= members) return level;
    }
  }
  return tree.serverLevel;
}

/** The number of disk sizes to try; a pool has only a few. */
const mostTries = 20;

export interface Sized {
  readonly placement: Placement;
  readonly sizeBytes: number;
}

/** The first of `sizes` (bytes, largest first, at least one) for which `place` finds room. If none fits, the result for the last one. */
export function placeLargest(
  place: (sizeBytes: number) => Placement,
  sizes: readonly [number, ...number[]],
): Sized {
  const [largest, ...smaller] = sizes;
  const tried =
    smaller.length < mostTries ? smaller : [...smaller.slice(0, mostTries - 1), ...smaller.slice(-1)];
  let found: Sized = { placement: place(largest), sizeBytes: largest };
  for (const sizeBytes of tried) {
    if (found.placement.missing === null) break;
    found = { placement: place(sizeBytes), sizeBytes };
  }
  return found;
}
