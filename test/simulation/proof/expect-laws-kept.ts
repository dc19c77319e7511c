// Runs seeds for a test. A world without activity would keep all laws too, so each must also send an order.
import { availableParallelism } from 'node:os';
import { expect } from 'vitest';
import { describeFailure } from '../describe-failure.ts';
import { runSeeds } from '../run-seeds.ts';
import type { Seed } from '../seed-lists.ts';
import type { Run } from '../simulation.ts';

export async function expectLawsKept(seeds: readonly Seed[]): Promise<Run[]> {
  const runs: Run[] = [];
  const onRun = (run: Run): boolean => {
    runs.push(run);
    return run.failure === null;
  };
  await runSeeds({ seeds, workers: Math.min(2, availableParallelism()), mutation: null, onRun });
  const failed = runs.filter(({ failure }) => failure !== null).map(describeFailure);
  expect(failed.join('\n')).toBe('');
  expect(runs).toHaveLength(seeds.length);
  const idle = runs.filter(({ ordered }) => ordered.length === 0).map(({ seed, focus }) => ({ seed, focus }));
  expect(idle, 'runs without an order').toEqual([]);
  return runs;
}
