// Updates the expected number of bricks in the steps of a retirement. Its volumes may be expanded while it runs (concurrent-plans.ts), and
// the expansion puts its bricks at the end of the volume. Any other change of the bricks still ends the plan.
import { type BrickName, includesBrick } from '../../../shared/model/plan/brick-name.ts';
import type { PlanRecord } from '../../../shared/model/plan/plan.ts';
import type { Step } from '../../../shared/model/plan/step.ts';
import { type Cluster, volumeById } from '../cluster/cluster.ts';
import type { State } from '../cluster/state.ts';
import { isRetirement } from './concurrent-plans.ts';

/** `step` of `record` with the bricks that expansions have added to its volume since the plan started. */
export function withAddedBricks(step: Step, record: PlanRecord, state: State, cluster: Cluster): Step {
  const isCounting = 'brickCount' in step || 'brickCountBefore' in step;
  if (!isCounting || !isRetirement(record)) return step;
  const present = volumeById(cluster, step.volumeId)?.volume.bricks ?? [];
  const expansions = [...state.plans.values()].filter(
    ({ plan: { goal } }) => goal.kind === 'grow' && goal.volumeId === step.volumeId,
  );
  const added = expansions.flatMap(({ plan }) => addedBy(plan.steps));
  const count = newBricks(present, record, step.volumeId).filter((brick) =>
    includesBrick(added, brick),
  ).length;
  return 'brickCount' in step
    ? { ...step, brickCount: step.brickCount + count }
    : { ...step, brickCountBefore: step.brickCountBefore + count };
}

/**
 * The bricks among `present` that other plans or operators have added to the volume since the retirement started. This follows from their
 * places and not from times, because a clock may be set back.
 */
function newBricks(
  present: readonly BrickName[],
  { plan }: PlanRecord,
  volumeId: string,
): readonly BrickName[] {
  const own = plan.steps.filter((step) => 'volumeId' in step && step.volumeId === volumeId);
  // The first step of each move has the number of bricks at the start: a new subvolume takes the place of an old one.
  const [countAtStart = 0] = own.flatMap((step) => {
    if (step.kind === 'replace-brick') return step.brickCount;
    return 'brickCountBefore' in step ? step.brickCountBefore : [];
  });
  const removed = own
    .flatMap((step) => (step.kind === 'remove-brick-commit' ? step.bricks : []))
    .filter((brick) => !includesBrick(present, brick));
  const ownAdded = addedBy(own);
  return present.filter((brick) => !includesBrick(ownAdded, brick)).slice(countAtStart - removed.length);
}

function addedBy(steps: readonly Step[]): BrickName[] {
  return steps.flatMap((step) => (step.kind === 'add-brick' ? step.bricks : []));
}
