// Explains a placement: why each slot was taken or not, and what was missing for more subvolumes.
import { counted } from '../../../shared/lib/counted.ts';
import type { Candidate } from '../../../shared/model/plan.ts';
import { isBlankDisk } from '../../../shared/model/slot.ts';
import type { ClusterSlot } from '../cluster/cluster.ts';
import { listed } from '../cluster/wording.ts';
import { freeFor } from './brick-set.ts';
import type { SlotSet } from './choose-set.ts';
import { expectedOn } from './partial-set.ts';
import type { PlacementRequest } from './placement-request.ts';
import type { SlotJudge, SlotVerdict } from './slot-eligibility.ts';
import { fillWith, placeOf, type TreeNode, type ZoneTree } from './zone-tree.ts';

interface Result {
  readonly tree: ZoneTree;
  readonly judge: SlotJudge;
  readonly request: PlacementRequest;
  readonly chosen: readonly SlotSet[];
}

/**
 * The chosen slots and the first `mostOthers` of the others, in the cluster's order. `whySpare` returns, as a clause after a comma, why a usable
 * slot was not taken.
 */
export function listCandidates(
  result: Result & { whySpare: (slot: ClusterSlot) => string },
  mostOthers = Number.POSITIVE_INFINITY,
): Candidate[] {
  const { request, chosen, whySpare } = result;
  const roles = rolesOf(chosen, request);
  return judgeListed(result, roles, mostOthers).map((judged) => {
    const { slot } = judged;
    const role = roles.get(slot);
    return {
      server: slot.server,
      slot: slot.slot.path,
      verdict: judged.fits === 'nothing' ? 'refused' : role === undefined ? 'possible' : 'chosen',
      reason: reasonFor(judged, role, whySpare),
      expectedFillPercent: fillOf(judged, role !== undefined, request),
      freeBytes: slot.filesystem && freeFor(request, slot),
      sizeBytes: slot.filesystem?.sizeBytes ?? null,
    };
  });
}

/** Servers without a listed slot are not judged. */
function judgeListed(
  { tree, judge }: Result,
  roles: ReadonlyMap<ClusterSlot, Role>,
  mostOthers: number,
): SlotVerdict[] {
  const chosenServers = new Set<string>(roles.keys().map(({ server }) => server));
  const verdicts: SlotVerdict[] = [];
  let others = 0;
  for (const server of tree.slots.keys()) {
    if (others >= mostOthers && !chosenServers.has(server)) continue;
    for (const verdict of judge(server)) {
      const isChosen = roles.has(verdict.slot);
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

interface Role {
  readonly subvolume: number;
  readonly isArbiter: boolean;
}

function rolesOf(chosen: readonly SlotSet[], { firstNumber }: PlacementRequest): Map<ClusterSlot, Role> {
  const roles = new Map<ClusterSlot, Role>();
  for (const [index, { data, arbiters }] of chosen.entries()) {
    for (const { slot } of data) roles.set(slot, { subvolume: firstNumber + index, isArbiter: false });
    for (const { slot } of arbiters) roles.set(slot, { subvolume: firstNumber + index, isArbiter: true });
  }
  return roles;
}

function reasonFor(
  { slot, fits, reason }: SlotVerdict,
  role: Role | undefined,
  whySpare: (slot: ClusterSlot) => string,
): string {
  if (fits === 'nothing') return reason;
  if (role?.isArbiter === true) {
    return `gets the arbiter brick of subvolume ${role.subvolume}, which needs little space`;
  }
  const formatted = isBlankDisk(slot.slot) ? ' once its blank disk is formatted' : '';
  if (role !== undefined) return `gets a brick of subvolume ${role.subvolume}${formatted}`;
  return fits === 'arbiter'
    ? `only for an arbiter brick: ${reason}`
    : `usable${formatted}, ${whySpare(slot)}`;
}

/**
 * Why usable slots were not taken, which is the same for all of them. `isShort` is true if there is no room for the wanted number of sets.
 */
export function whyNotTaken(of: {
  request: PlacementRequest;
  chosen: number;
  isShort: boolean;
  isLimited: boolean;
}): string {
  const { chosen, isShort, isLimited } = of;
  const { shape, fixed } = of.request;
  if (isLimited) return `but a limit of the policy allows no ${chosen === 0 ? 'expansion' : 'more'}`;
  if (!isShort) return fixed.length > 0 ? 'but another is better' : 'but not needed for this expansion';
  return `but a ${chosen === 0 ? '' : 'further '}subvolume needs ${counted(shape.members, 'server')} with a usable slot`;
}

/** Why there are not more sets, in one sentence: what a set needs, and which servers offer it. */
export function whatIsMissing({
  tree,
  judge,
  request,
  chosen,
  partingLevel,
}: Result & { partingLevel: number }): string {
  const taken = new Set(chosen.flatMap((set) => [...set.data, ...set.arbiters]).map(({ slot }) => slot));
  const placesWith = (isGood: (judged: SlotVerdict) => boolean): string[] => {
    const servers = [...tree.servers.values()].filter((server) =>
      judge(server.name).some((judged) => isGood(judged) && !taken.has(judged.slot)),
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
  const left = chosen.length === 0 ? '' : ' left';
  return `${subjectOf(request, chosen.length)} needs ${needsOf(request, what)}, but ${has}${lacksData ? ' for data' : ''}${left}`;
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
