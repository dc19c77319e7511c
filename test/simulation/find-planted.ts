// Searches for a seed whose run fails with a planted bug.
import { findMutation } from './plant-mutation.ts';
import { runSeeds, type SeedsToRun } from './run-seeds.ts';

/** Returns the first of these seeds that breaks one of the laws of this mutation; null if there is none. */
export async function findPlanted(
  mutation: string,
  seeds: Pick<SeedsToRun, 'from' | 'count' | 'workers'>,
): Promise<number | null> {
  const { foundBy, laws } = findMutation(mutation);
  let found: number | null = null;
  await runSeeds({
    ...seeds,
    mutation,
    focus: foundBy.focus,
    onRun({ seed, failure }) {
      if (failure !== null && laws.includes(failure.law)) found ??= seed;
      return found === null;
    },
  });
  return found;
}
