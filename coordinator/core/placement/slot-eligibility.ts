// Decides which slots may take a brick of a volume, with a reason for all others. These are the hard rules; choose-set.ts ranks the usable
// slots.

import { formatBytes } from '../../../shared/lib/bytes.ts';
import { brickSpec, type ClusterBrick, type ClusterSlot } from '../cluster/cluster.ts';
import { whyIoDiffers } from '../cluster/disks/io-limits.ts';
import { unusedOverhead } from '../cluster/space/brick-space.ts';
import {
  freeFor,
  leastUsablePercent,
  postponesReserve,
  whyNoReserve,
} from '../cluster/space/root-reserve.ts';
import { inPercent } from '../cluster/wording.ts';
import { findDisconnected } from '../pool/disconnected.ts';
import { freePortsOn } from '../pool/free-ports.ts';
import { whyTlsFails } from '../pool/tls.ts';
import { limitToPorts } from './limit-to-ports.ts';
import {
  type PlacementGround,
  type PlacementInput,
  type PlacementRequest,
  type PlacementRule,
  requestGrowth,
} from './placement-request.ts';
import { arbiterShare, contentOf, findOccupants, type Occupants, roomForArbiters } from './shared-disks.ts';
import type { BrickRole, SlotVerdict } from './slot-verdict.ts';
import { limitToPools, whyNotThin } from './thin-slots.ts';
import { whyUnusable } from './unusable-slot.ts';
import {
  placeOf,
  type TreeLeaf,
  type TreeNode,
  type TreeSlot,
  withTree,
  type ZoneTree,
} from './zone-tree.ts';

const smallestDataShare = 0.5;

export interface UsableSlot extends SlotVerdict {
  readonly leaf: TreeLeaf;
  readonly fits: BrickRole;
}

export function isUsable(verdict: SlotVerdict): verdict is UsableSlot {
  return verdict.leaf !== null && verdict.fits !== 'nothing';
}

/** The slots of one server, by path. Each is judged on first use. */
export type SlotJudge = (server: string) => readonly SlotVerdict[];

/** Every slot of `servers` with what fits on it for the growing volume. */
export function judgeSlots(input: PlacementInput, servers: ReadonlySet<string>): SlotVerdict[] {
  return withTree(input, (tree) => [...servers].flatMap(createJudge(requestGrowth(input), input, tree)));
}

interface Rules {
  readonly request: PlacementRequest;
  readonly ground: PlacementGround;
  /** Every server of the pool, with the reason if its peers or the clients cannot connect to it. */
  readonly membership: ReadonlyMap<string, string | null>;
  readonly tree: ZoneTree;
  /** Zones or servers of the parting level that have remaining members. */
  readonly members: ReadonlyMap<TreeNode, ClusterBrick>;
  readonly partingLevel: number;
  readonly occupantsOf: (place: TreeSlot) => Occupants;
}

/**
 * Creates the judge of the slots that `request` may use on `ground`, whose reservations are in `tree`.
 *
 * Sizes: a new data brick's filesystem must have at least half the size of the volume's smallest one, because a replica or disperse set is
 * as large as its smallest member, and DHT fills a small subvolume early. It must also start above the policy's threshold, or the next
 * growth would follow at once. Neither applies to replacements. An arbiter stores no file content: a hundredth of the size has room for the
 * inodes of a volume with ordinary files.
 */
export function createJudge(
  request: PlacementRequest,
  ground: PlacementGround,
  tree: ZoneTree,
  partingLevel = tree.serverLevel,
): SlotJudge {
  const disconnected = findDisconnected(request.pool);
  const rules: Rules = {
    request,
    ground,
    membership: new Map(
      request.pool.map((member) => [
        member.server?.name ?? '',
        disconnected.get(member.uuid) ?? whyTlsFails(member.server, request.volume),
      ]),
    ),
    tree,
    members: new Map(
      request.fixed.flatMap((member) => {
        const node = tree.servers.get(member.server?.name ?? '');
        return node === undefined ? [] : [[placeOf(node, partingLevel), member]];
      }),
    ),
    partingLevel,
    occupantsOf: findOccupants(request, ground, tree),
  };
  const judged = new Map<string, readonly SlotVerdict[]>();
  return (server) => {
    return judged.getOrInsertComputed(server, () =>
      limitToPorts(judgeServer(tree.slots.get(server) ?? [], rules), freePortsOn(ground.cluster, server)),
    );
  };
}

/** Why the policy excludes the slot, in one sentence; null if it does not. */
export function whyNotAllowed(
  { server, tags }: Pick<ClusterSlot, 'server' | 'tags'>,
  rule: PlacementRule,
): string | null {
  const { allowTags = [], excludeTags = [], excludeServers = [] } = rule;
  if (excludeServers.includes(server)) return `${server} is excluded by the policy`;
  const excluded = tags.find((tag) => excludeTags.includes(tag));
  if (excluded !== undefined) return `it is tagged "${excluded}", which the policy excludes`;
  if (allowTags.length === 0 || tags.some((tag) => allowTags.includes(tag))) return null;
  return `it has none of the tags that the policy allows: ${allowTags.join(', ')}`;
}

function judgeServer(slots: readonly TreeSlot[], rules: Rules): SlotVerdict[] {
  const verdicts: SlotVerdict[] = [];
  for (const place of slots) {
    const verdict = judgeSlot(place, rules);
    const first = verdicts.find(({ leaf, fits }) => leaf === place.leaf && fits !== 'nothing')?.slot.slot;
    if (verdict.fits === 'nothing' || first === undefined) verdicts.push(verdict);
    else {
      const disk = place.slot.filesystem?.zfsPool ? 'in the same ZFS pool' : 'on the same filesystem';
      verdicts.push(refused(place, `it is ${disk} as the slot ${first.path}, which is used first`));
    }
  }
  return limitToPools(verdicts, rules.request, rules.ground.minFreePercent);
}

function judgeSlot(place: TreeSlot, rules: Rules): SlotVerdict {
  const { slot } = place;
  const occupants = rules.occupantsOf(place);
  const reason =
    whyUnusable(slot) ??
    whyRetiring(slot, rules) ??
    whyOutsidePool(slot, rules) ??
    rules.ground.whyUnwanted?.(slot) ??
    whyNotAllowed(slot, rules.ground) ??
    whereMember(slot, rules) ??
    (occupants.isOpen ? null : occupants.whyNoData) ??
    whyNotThin(slot, rules.request) ??
    whyIoDiffers(slot.filesystem, rules.request, true) ??
    whyShortOfInodes(slot, rules) ??
    whyFull(place, rules, 0);
  if (reason !== null) return refused(place, reason);
  const verdict = judgeSize(place, rules);
  if (!occupants.isOpen) return verdict;
  const room = roomForArbiters(place, occupants, rules.request, rules.ground);
  if (occupants.whyNoData === null) return { ...verdict, arbiterRoom: Math.max(1, room.count) };
  if (room.count < 1) return refused(place, room.reason);
  if (verdict.fits === 'nothing') return verdict;
  const arbitersThere = occupants.present + occupants.planned;
  return { ...verdict, fits: 'arbiter', reason: occupants.whyNoData, arbiterRoom: room.count, arbitersThere };
}

function whyRetiring({ server }: ClusterSlot, { ground }: Rules): string | null {
  return ground.cluster.retiring.has(server) ? `${server} is being retired` : null;
}

function whyOutsidePool({ server }: ClusterSlot, { membership }: Rules): string | null {
  const why = membership.get(server);
  return why === undefined ? `${server} is not in the pool` : why;
}

/** Law 3 for a set with remaining members. */
function whereMember({ server }: ClusterSlot, { tree, members, partingLevel }: Rules): string | null {
  const node = tree.servers.get(server);
  const place = node && placeOf(node, partingLevel);
  const member = place && members.get(place);
  if (place === undefined || member === undefined) return null;
  const name = place.server === null ? `the zone ${place.name}` : server;
  return `${name} already holds ${brickSpec(member.brick)} of the same subvolume`;
}

function whyShortOfInodes({ filesystem }: ClusterSlot, { request, ground }: Rules): string | null {
  const { minFreeInodesPercent: least = 0 } = ground;
  if (filesystem === null || filesystem.inodes === 0) return null;
  if (filesystem.inodesFree < request.mustHoldInodes) {
    return `it has ${filesystem.inodesFree} free inodes, and ${request.mustHoldInodes} are needed`;
  }
  const freePercent = (100 * filesystem.inodesFree) / filesystem.inodes;
  return freePercent >= least
    ? null
    : `it has only ${inPercent(freePercent)} of its inodes free, below the threshold of ${least}%`;
}

/** For data bricks only: free space on an arbiter's filesystem does not belong to the volume. */
function whyShortOfBytes({ slot, leaf }: TreeSlot, { request, ground }: Rules): string | null {
  const freeBytes = freeFor(request, slot) - (leaf?.reservedBytes ?? 0);
  const { minFreeBytes: least = 0 } = ground;
  if (freeBytes >= least) return null;
  return `it has only ${formatBytes(Math.max(0, freeBytes))} free, and the threshold is ${formatBytes(least)} on a data brick`;
}

function whyFull({ slot, leaf }: TreeSlot, { request, ground }: Rules, holdsBytes: number): string | null {
  const { filesystem } = slot;
  if (filesystem === null) return null;
  const takenBytes = leaf?.reservedBytes ?? 0;
  const freeBytes = freeFor(request, slot) - takenBytes;
  const comingBytes = Math.max(0, holdsBytes - (request.fixed.length > 0 ? unusedOverhead(slot) : 0));
  const freePercent = (100 * (freeBytes - comingBytes)) / filesystem.sizeBytes;
  // A nearly full root is often the reason for a new volume, and gets room when its files move there.
  const isFounding = filesystem.isRoot && request.bricks.length === 0;
  const leastPercent = Math.min(ground.minFreePercent, isFounding ? leastUsablePercent : 100);
  if (freePercent >= leastPercent) return null;
  const kept = filesystem.isRoot
    ? ` (keep_free_percent keeps ${slot.slot.keepFreePercent}% for the system)`
    : filesystem.thinPool
      ? ` (it is in the thin pool ${filesystem.thinPool.name})`
      : '';
  if (leastPercent === 0) {
    return `it has ${formatBytes(Math.max(0, freeBytes))} free, but ${formatBytes(holdsBytes)} are needed${kept}`;
  }
  const level = `below the threshold of ${leastPercent}%${kept}`;
  if (holdsBytes > 0) {
    return `with ${formatBytes(holdsBytes)} more it would have ${inPercent(Math.max(0, freePercent))} free, ${level}`;
  }
  const once = takenBytes > 0 ? 'after other plans have filled their bricks, it has' : 'it has';
  return `${once} only ${inPercent(Math.max(0, freePercent))} free, ${level}`;
}

function whyUnprotected({ slot }: TreeSlot, { request }: Rules): string | null {
  const isPostponed = request.fixed.length === 0 && postponesReserve(request, request.bricks, slot);
  return isPostponed ? null : whyNoReserve(request, request.bricks, slot);
}

function judgeSize(place: TreeSlot, rules: Rules): SlotVerdict {
  const { volume, shape, likeBytes, mustHoldBytes, isAnySize } = rules.request;
  const size = place.slot.filesystem?.sizeBytes ?? 0;
  const unfit =
    whyIoDiffers(place.slot.filesystem, rules.request, false) ??
    (mustHoldBytes > 0 ? whyFull(place, rules, mustHoldBytes) : null) ??
    whyShortOfBytes(place, rules) ??
    whyUnprotected(place, rules);
  const isLarge = isAnySize || likeBytes === null || size >= likeBytes * smallestDataShare;
  if (isLarge && unfit === null) return { slot: place.slot, leaf: place.leaf, fits: 'data', reason: '' };
  const sizes = `its filesystem has ${formatBytes(size)}, but the smallest data brick of ${volume} has ${formatBytes(likeBytes ?? 0)}`;
  const reason = isLarge ? (unfit ?? '') : sizes;
  const least = (likeBytes ?? mustHoldBytes) * arbiterShare;
  const holdsArbiter = size >= least && whyFull(place, rules, contentOf(mustHoldBytes, true)) === null;
  if (shape.arbiters > 0 && holdsArbiter)
    return { slot: place.slot, leaf: place.leaf, fits: 'arbiter', reason };
  return refused(place, isLarge ? reason : `${sizes}, and a new one needs at least half of that`);
}

function refused({ slot, leaf }: TreeSlot, reason: string): SlotVerdict {
  return { slot, leaf, fits: 'nothing', reason };
}
