// Places a third brick for each subvolume of a replica 2 volume, one after the other, by the rules of a replacement.
import type { Subvolume } from '../cluster/cluster.ts';
import { type Placement, placeBricks } from './place-bricks.ts';
import { type PlacementInput, type PlacementRequest, requestCopy } from './placement-request.ts';
import { contentOf } from './shared-disks.ts';

/** Has one set for each subvolume, in their order. If one finds no slot, its own placement is returned. */
export function placeCopies(input: PlacementInput, isArbiter: boolean): Placement {
  const { volume, subvolumes } = input.volume;
  const reserved = [...input.reserved];
  const placements: Placement[] = [];
  for (const subvolume of subvolumes) {
    const request = requestThirdBrick(input, subvolume, isArbiter);
    const placement = placeBricks({ ...input, reserved }, request);
    const chosen = placement.sets[0]?.bricks[0];
    if (chosen === undefined) return placement;
    placements.push(placement);
    reserved.push({
      server: chosen.server,
      mountPoint: chosen.slot.slot.mountPoint,
      volume: volume.name,
      bytes: contentOf(request.expectedBytes, isArbiter),
      arbiterPath: isArbiter ? chosen.path : undefined,
      isProposal: false,
    });
  }
  return placements.reduce(joinPlacements);
}

/** A slot keeps its first verdict unless it is chosen later. The figures of copysets are those of the first subvolume. */
function joinPlacements(first: Placement, next: Placement): Placement {
  const chosen = next.candidates.filter(({ verdict }) => verdict === 'chosen');
  const others = first.candidates.filter(
    (old) => !chosen.some(({ server, slot }) => server === old.server && slot === old.slot),
  );
  return { ...first, sets: [...first.sets, ...next.sets], candidates: [...chosen, ...others] };
}

function requestThirdBrick(
  input: PlacementInput,
  { index, bricks }: Subvolume,
  isArbiter: boolean,
): PlacementRequest {
  const arbiters = isArbiter ? 1 : 0;
  return {
    ...requestCopy(input, bricks, Math.max(...bricks.map(({ heldBytes }) => heldBytes ?? 0))),
    shape: { members: 3, data: 3 - arbiters, arbiters, dataBricks: 1 },
    fixed: bricks,
    missing: { data: 1 - arbiters, arbiters },
    firstNumber: index + 1,
  };
}
