// Searches for a seed whose run fails with a planted bug.
import { findMutation } from './plant-mutation.ts';
import { runSeeds } from './run-seeds.ts';
import { seedsFrom } from './seed-lists.ts';

/** Returns the first of these seeds that breaks one of the laws of this mutation; null if there is none. */
export async function findPlanted(
  mutation: string,
  { from, count, workers }: { from: number; count: number; workers: number },
): Promise<number | null> {
  const { foundBy, laws } = findMutation(mutation);
  let found: number | null = null;
  await runSeeds({
    seeds: seedsFrom(from, count, foundBy.focus),
    workers,
    mutation,
    onRun({ seed, failure }) {
      if (failure !== null && laws.includes(failure.law)) found ??= seed;
      return found === null;
    },
  });
  return found;
}
