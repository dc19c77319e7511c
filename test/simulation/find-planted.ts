// Searches for a seed whose run fails with a planted bug.
import { findMutation } from './plant-mutation.ts';
import { createRandom } from './random.ts';
import { runSeeds, type SeedsToRun } from './run-seeds.ts';
import { writeScenario } from './scenario.ts';
import type { Failure } from './simulation.ts';

export interface Found {
  readonly seed: number;
  readonly failure: Failure;
}

/** Returns the first run of these seeds that fails with the mutation of this name; null if all satisfy the laws. */
export async function findPlanted(
  mutation: string,
  seeds: Pick<SeedsToRun, 'from' | 'count' | 'workers'>,
): Promise<Found | null> {
  const { foundBy, isLikelyIn = () => true } = findMutation(mutation);
  let found: Found | null = null;
  await runSeeds({
    ...seeds,
    mutation,
    isWanted: (seed) => seed === foundBy || isLikelyIn(writeScenario(createRandom(seed).stream('scenario'))),
    onRun({ seed, failure }) {
      if (failure !== null) found ??= { seed, failure };
      return failure === null;
    },
  });
  return found;
}
