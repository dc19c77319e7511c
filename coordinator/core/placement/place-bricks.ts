// Places bricks for growths, new volumes and replacements, all with the same search. The hard rules are in slot-eligibility.ts, the ranking in
// choose-set.ts, the expected bytes in placement-request.ts.

import type { Candidate, Plan, Space } from '../../../shared/model/plan/plan.ts';
import type { Filesystem } from '../../../shared/model/report/filesystem.ts';
import type { ClusterBrick, ClusterServer } from '../cluster/cluster.ts';
import { slotsByServer } from '../cluster/cluster-index.ts';
import { ioModelsOf, whyIoDiffers } from '../cluster/disks/io-limits.ts';
import { awaitedServers } from './awaited-servers.ts';
import { type BrickSet, freeDirectory } from './brick-set.ts';
import { chooseSets, type Wanted } from './choose-sets.ts';
import { scatterWidthOf } from './copysets.ts';
import { type Found, listCandidates, whatIsMissing } from './explain.ts';
import {
  type NewVolume,
  type PlacementGround,
  type PlacementInput,
  type PlacementRequest,
  requestGrowth,
  requestReplacement,
  requestVolume,
} from './placement-request.ts';
import { createJudge, type UsableSlot, whyNotAllowed } from './slot-eligibility.ts';
import {
  buildTree,
  nodesOf,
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
  /** The space of these sets together, as new subvolumes. */
  readonly added: Space;
  /** Every slot of the cluster, with its verdict and reason; empty if not requested. */
  readonly candidates: Candidate[];
  /** Why there are fewer sets than wanted; null if there are enough. */
  readonly missing: string | null;
  /** The space of the next set, if it was too large for the request; null if that did not end the search. */
  readonly beyond: Space | null;
  /** The number of different sets of servers that hold subvolumes, over all volumes. */
  readonly copysets: Plan['copysets'];
  /** The largest number of other servers that one server shares subvolumes with. */
  readonly scatterWidth: Plan['scatterWidth'];
}

/** More subvolumes than one plan can hold, as a limit for each search. */
const mostSubvolumes = 1000;

/** Places the sets of any request, by default one. */
export function placeBricks(
  ground: PlacementGround,
  request: PlacementRequest,
  wanted: Wanted = { count: 1 },
): Placement {
  return withTree(ground, (tree) => explain(search(tree, ground, request, wanted), ground));
}

/**
 * Places at most `count` subvolumes of the volume, with a total capacity of at most `mostBytes`. There are fewer if `isEnough` accepts the
 * space so far, or if the slots run out, which `missing` explains.
 */
export function placeSubvolumes(input: PlacementInput & Wanted): Placement {
  return placeBricks(input, requestGrowth(input), input);
}

/** Places a new volume. If the number of subvolumes is not given, it uses as few as provide the size. */
export function placeVolume(ground: PlacementGround, volume: NewVolume): Placement {
  return withTree(ground, (tree) => explain(searchVolume(tree, ground, volume), ground));
}

/** Another place for `brick` of subvolume `index` (from 0); the other members stay where they are. */
export function placeReplacement(
  input: PlacementInput,
  index: number,
  brick: ClusterBrick,
  extraBytes = 0,
): Placement {
  const request = requestReplacement(input, index, brick, extraBytes);
  const placement = withTree(input, (tree) => {
    const found = search(tree, input, request, { count: 1 });
    return found.isShort ? null : explain(found, input);
  });
  // A slot that makes the subvolume much smaller is the last choice, but better than a missing copy.
  return placement ?? placeBricks(input, { ...request, isAnySize: true });
}

/** Places new volumes in turn, each as if the previous ones existed. Without candidates, as there would be too many. */
export function placeVolumes(
  ground: PlacementGround,
  volumes: readonly NewVolume[],
): Pick<Placement, 'sets' | 'missing'>[] {
  const tree = buildTree(ground.cluster);
  reserveAll(tree, ground.reserved);
  return volumes.map((volume) => setsOf(searchVolume(tree, ground, volume), ground));
}

/** If the best slots differ in the I/O that they take, each kind is tried alone. If none suffices, the first one explains why. */
function searchVolume(tree: ZoneTree, ground: PlacementGround, volume: NewVolume): Found {
  const kept = tree.undo.length;
  const best = searchSubvolumes(tree, ground, volume);
  const [ioModel] = ioModelsOf(
    best.sets.flatMap(({ data }) => data.flatMap(({ slot }) => slot.filesystem ?? [])),
  );
  if (best.isShort || ioModel === undefined) return best;
  const areAlike = (picks: readonly UsableSlot[], isArbiter: boolean): boolean =>
    picks.every(
      ({ slot }) => whyIoDiffers(slot.filesystem, { ...best.request, ioModel }, isArbiter) === null,
    );
  if (best.sets.every(({ data, arbiters }) => areAlike(data, false) && areAlike(arbiters, true))) return best;
  const models = ioModelsOf(ground.cluster.slots.flatMap(({ filesystem }) => filesystem ?? []));
  const searchLike = (model: Filesystem): Found => {
    rollBack(tree, kept);
    return searchSubvolumes(tree, ground, volume, model);
  };
  return searchLike(models.find((model) => !searchLike(model).isShort) ?? ioModel);
}

function searchSubvolumes(
  tree: ZoneTree,
  ground: PlacementGround,
  volume: NewVolume,
  ioModel?: Filesystem,
): Found {
  const searchFor = (count: number): Found =>
    search(tree, ground, { ...requestVolume(volume, count), ...(ioModel && { ioModel }) }, { count });
  if (volume.subvolumes !== undefined) return searchFor(volume.subvolumes);
  const kept = tree.undo.length;
  const largest = tree.leaves.reduce((most, leaf) => Math.max(most, leaf.sizeBytes), 1);
  const least = Math.max(1, Math.ceil(volume.sizeBytes / volume.shape.dataBricks / largest));
  // Finds the smallest number of subvolumes with enough room. `most` is the number that all slots together can form.
  const { data, arbiters } = volume.shape;
  const most = Math.min(mostSubvolumes, Math.floor((tree.leaves.length - arbiters) / data));
  for (let subvolumes = least; ; subvolumes += 1) {
    const found = searchFor(subvolumes);
    if (!found.isShort || subvolumes >= most) return found;
    rollBack(tree, kept);
  }
}

function search(tree: ZoneTree, ground: PlacementGround, request: PlacementRequest, wanted: Wanted): Found {
  const partingLevel = partingLevelOf(tree, ground, request);
  const judge = createJudge(request, ground, tree, partingLevel);
  const remaining = request.fixed.flatMap(({ server }) => server ?? []);
  const context = { request, tree, judge, partingLevel, fixed: nodesOf(tree.servers, remaining) };
  return { ...context, ...chooseSets(context, wanted), count: wanted.count };
}

function setsOf(found: Found, ground: PlacementGround): Pick<Placement, 'sets' | 'missing'> {
  const { volume, firstNumber } = found.request;
  const arbiterPaths = ground.reserved.flatMap(({ server, arbiterPath: path }) =>
    path === undefined ? [] : { server, path },
  );
  const sets = found.sets.map(({ data, arbiters }, index) => {
    const bricks = [...data, ...arbiters].map(({ slot }, at) => {
      const { server } = slot;
      const isArbiter = at >= data.length;
      const planned = isArbiter
        ? arbiterPaths.flatMap((each) => (each.server === server ? each.path : []))
        : [];
      const path = freeDirectory(slot, volume, firstNumber + index, planned);
      if (isArbiter) arbiterPaths.push({ server, path });
      return { server, slot, path, isArbiter };
    });
    return { bricks };
  });
  return { sets, missing: found.isShort ? whatIsMissing(found, ground) : null };
}

function explain(found: Found, ground: PlacementGround): Placement {
  const { copysets, copysetsBefore, scatterWidthBefore } = found.tree;
  // Copysets are only added, so an equal number means the same ones.
  const scatterWidth = copysets.size === copysetsBefore ? scatterWidthBefore : scatterWidthOf(copysets);
  return {
    ...setsOf(found, ground),
    added: found.added,
    beyond: found.beyond,
    candidates: ground.isExplained?.(found.sets.length) === false ? [] : listCandidates(found, ground),
    copysets: { before: copysetsBefore, after: copysets.size },
    scatterWidth: { before: scatterWidthBefore, after: scatterWidth },
  };
}

/**
 * Law 3, "nor in one zone where zones suffice": the outermost level at which the servers of the pool that offer allowed slots are in as many
 * places as a set has members; the level of servers if there is none. The current state of their slots does not matter: a zone that is full,
 * offline or unknown today must not put two copies into one rack permanently.
 */
function partingLevelOf(tree: ZoneTree, ground: PlacementGround, request: PlacementRequest): number {
  const { members } = request.shape;
  for (let level = 1; members > 1 && level < tree.serverLevel; level += 1) {
    const places = new Set<TreeNode>();
    for (const { name } of offeringServers(request.pool, ground)) {
      const node = tree.servers.get(name);
      if (node !== undefined && places.add(placeOf(node, level)).size >= members) return level;
    }
  }
  return tree.serverLevel;
}

/** A generator, because the first few of a thousand servers usually settle the level. */
function* offeringServers(pool: PlacementRequest['pool'], ground: PlacementGround): Generator<ClusterServer> {
  const slots = slotsByServer(ground.cluster);
  for (const { server } of pool)
    if (server && slots.get(server.name)?.some((slot) => whyNotAllowed(slot, ground) === null)) yield server;
  yield* awaitedServers(pool, ground);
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
