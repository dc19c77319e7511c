// Explains a placement: why each slot was taken or not, and what was missing for more subvolumes.

import { counted } from '../../../shared/lib/counted.ts';
import type { Candidate } from '../../../shared/model/plan/plan.ts';
import { isBlankDisk } from '../../../shared/model/report/slot.ts';
import type { ClusterSlot } from '../cluster/cluster.ts';
import { whyIoDiffers } from '../cluster/disks/io-limits.ts';
import { freeFor } from '../cluster/space/root-reserve.ts';
import { listed } from '../cluster/wording.ts';
import { describeDisconnected } from '../pool/disconnected.ts';
import { awaitedServers, describeAwaited } from './awaited-servers.ts';
import type { Chosen } from './choose-sets.ts';
import { expectedOn, type Search } from './partial-set.ts';
import type { PlacementGround, PlacementRequest } from './placement-request.ts';
import { isUsable, type SlotJudge, whyNotAllowed } from './slot-eligibility.ts';
import type { BrickRole, SlotVerdict } from './slot-verdict.ts';
import { capacityOf } from './slot-verdict.ts';
import { fillWith, placeOf, type TreeNode } from './zone-tree.ts';

/** A finished search. */
export interface Found extends Search, Chosen {
  /** The number of sets that were wanted. */
  readonly count: number;
}

/** The number and the role of the brick that a chosen slot gets. */
interface Assignment {
  readonly subvolumes: readonly number[];
  readonly role: BrickRole;
}

/** The chosen slots and the first `ground.mostOthers` of the others, in the cluster's order. */
export function listCandidates(found: Found, ground: PlacementGround): Candidate[] {
  const { request, sets } = found;
  const chosen = new Map<ClusterSlot, Assignment>();
  for (const [index, { data, arbiters }] of sets.entries()) {
    const subvolume = request.firstNumber + index;
    for (const { slot } of data) chosen.set(slot, { subvolumes: [subvolume], role: 'data' });
    for (const { slot } of arbiters)
      chosen.set(slot, { subvolumes: [...(chosen.get(slot)?.subvolumes ?? []), subvolume], role: 'arbiter' });
  }
  const notTaken = whyNotTaken(found);
  const whySpare = (slot: ClusterSlot): string => ground.whyLeft?.(slot) ?? notTaken;
  return judgeListed(found, chosen, ground.mostOthers).map((judged) => {
    const { slot } = judged;
    const assignment = chosen.get(slot);
    return {
      server: slot.server,
      slot: slot.slot.path,
      verdict: judged.fits === 'nothing' ? 'refused' : assignment === undefined ? 'possible' : 'chosen',
      reason: reasonFor(judged, assignment, whySpare),
      expectedFillPercent: fillOf(judged, assignment !== undefined, request),
      freeBytes: slot.filesystem && freeFor(request, slot),
      sizeBytes: slot.filesystem?.sizeBytes ?? null,
    };
  });
}

/** Servers without a listed slot are not judged. */
function judgeListed(
  { tree, judge }: Search,
  chosen: ReadonlyMap<ClusterSlot, Assignment>,
  mostOthers = Number.POSITIVE_INFINITY,
): SlotVerdict[] {
  const chosenServers = new Set<string>(chosen.keys().map(({ server }) => server));
  const verdicts: SlotVerdict[] = [];
  let others = 0;
  for (const server of tree.slots.keys()) {
    if (others >= mostOthers && !chosenServers.has(server)) continue;
    for (const verdict of judge(server)) {
      const isChosen = chosen.has(verdict.slot);
      if (isChosen || others < mostOthers) verdicts.push(verdict);
      if (!isChosen) others += 1;
    }
  }
  return verdicts;
}

/** The expected fill of the filesystem with the brick on it; null if no brick is allowed there. */
function fillOf({ leaf, fits }: SlotVerdict, isChosen: boolean, request: PlacementRequest): number | null {
  if (fits === 'nothing' || leaf === null) return null;
  const bytes = isChosen ? 0 : expectedOn(request, fits, leaf.sizeBytes);
  return Math.round(1000 * fillWith(leaf, bytes)) / 10;
}

function reasonFor(
  { slot, fits, reason }: SlotVerdict,
  assignment: Assignment | undefined,
  whySpare: (slot: ClusterSlot) => string,
): string {
  if (fits === 'nothing') return reason;
  if (assignment?.role === 'arbiter') {
    const numbers = listed(assignment.subvolumes.map(String));
    return assignment.subvolumes.length === 1
      ? `gets the arbiter brick of subvolume ${numbers}, which needs little space`
      : `gets the arbiter bricks of subvolumes ${numbers}, which need little space`;
  }
  const formatted = isBlankDisk(slot.slot) ? ' once its blank disk is formatted' : '';
  if (assignment !== undefined) return `gets a brick of subvolume ${assignment.subvolumes[0]}${formatted}`;
  return fits === 'arbiter'
    ? `only for an arbiter brick: ${reason}`
    : `usable${formatted}, ${whySpare(slot)}`;
}

/** Why usable slots were not taken, as a clause after a comma. */
function whyNotTaken({ request: { shape, fixed }, sets, beyond, isShort, count }: Found): string {
  const isFirst = sets.length === 0;
  if (count === 0 || beyond !== null)
    return `but a limit of the policy allows no ${isFirst ? 'expansion' : 'more'}`;
  if (!isShort) return fixed.length > 0 ? 'but another is better' : 'but not needed for this expansion';
  return `but a ${isFirst ? '' : 'further '}subvolume needs ${counted(shape.members, 'server')} with a usable slot`;
}

/** Why there are not more sets, in one sentence: what a set needs, and which servers offer it. */
export function whatIsMissing(
  { tree, judge, request, sets, partingLevel }: Found,
  ground: PlacementGround,
): string {
  const uses = Map.groupBy(
    sets.flatMap((set) => [...set.data, ...set.arbiters]),
    ({ slot }) => slot,
  );
  const isLeft = (judged: SlotVerdict): boolean => (uses.get(judged.slot)?.length ?? 0) < capacityOf(judged);
  const placesWith = (isGood: (judged: SlotVerdict) => boolean): string[] => {
    const servers = [...tree.servers.values()].filter((server) =>
      judge(server.name).some((judged) => isGood(judged) && isLeft(judged)),
    );
    return [...new Set(servers.map((server) => placeOf(server, partingLevel)))].map(nameOf).sort();
  };
  const forData = placesWith(({ fits }) => fits === 'data');
  const forAny = placesWith(({ fits }) => fits !== 'nothing');
  const lacksData =
    forAny.length > 0 && forData.length < request.missing.data && request.missing.arbiters > 0;
  const places = lacksData ? forData : forAny;
  const isByZone = [...tree.servers.values()].some((server) => server.level > partingLevel);
  const what = isByZone ? 'zone' : 'server';
  const has =
    places.length === 0
      ? `no ${what} has one`
      : `only ${listed(places)} ${places.length === 1 ? 'has' : 'have'} one`;
  const left = sets.length === 0 ? '' : ' left';
  const offered = `${has}${lacksData ? ' for data' : ''}${left}`;
  // The slots of servers that do not see each other are not usable, however much space they have.
  const gap = describeDisconnected(request.pool)[0] ?? describeAwaited(awaitedServers(request.pool, ground));
  const shortage = `${subjectOf(request, sets.length)} needs ${needsOf(request, what)}, but ${offered}`;
  if (gap !== null) return `${shortage} while ${gap}`;
  const repair = findRepair(request, judge, ground);
  return repair === undefined ? shortage : `${shortage}; ${repair}`;
}

/** The first fault whose repair could give another server a usable slot, in one sentence. */
function findRepair(
  request: PlacementRequest,
  judge: SlotJudge,
  ground: PlacementGround,
): string | undefined {
  const { pool, fixed } = request;
  const hasOtherIo = ({ slot, reason }: SlotVerdict): boolean =>
    reason === whyIoDiffers(slot.filesystem, request, false);
  const isFaulty = ({ slot }: SlotVerdict): boolean =>
    slot.slot.problem !== null && slot.bricks.length === 0 && whyNotAllowed(slot, ground) === null;
  for (const { server } of pool) {
    if (server === null || ground.cluster.retiring.has(server.name)) continue;
    const verdicts = judge(server.name);
    const withoutPort = verdicts.find(({ lacksPort }) => lacksPort);
    if (withoutPort) return withoutPort.reason;
    const hasPlace = verdicts.some(({ fits }) => fits === 'data');
    if (hasPlace || fixed.some((member) => member.server?.name === server.name)) continue;
    const faulty =
      verdicts.find(hasOtherIo) ?? (verdicts.some(isUsable) ? undefined : verdicts.find(isFaulty));
    if (faulty) return `the slot ${server.name}:${faulty.slot.slot.path} cannot be used: ${faulty.reason}`;
  }
  return undefined;
}

function subjectOf({ volume, fixed, firstNumber }: PlacementRequest, chosen: number): string {
  if (fixed.length > 0) return `subvolume ${firstNumber} of ${volume}`;
  return `a ${chosen === 0 ? 'new' : 'further'} subvolume of ${volume}`;
}

function needsOf({ shape, fixed }: PlacementRequest, what: 'zone' | 'server'): string {
  if (fixed.length > 0)
    return `a usable slot ${what === 'zone' ? 'in' : 'on'} a ${what} without its other bricks`;
  if (shape.arbiters > 0) {
    return `${counted(shape.data, what)} with a usable slot for data and ${shape.arbiters} more for the arbiter`;
  }
  return counted(shape.members, `${what} with a usable slot`, `different ${what}s with a usable slot each`);
}

function nameOf(node: TreeNode): string {
  return node.name === '' ? 'the servers without a zone' : node.name;
}
