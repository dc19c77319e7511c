// Runs the real Mortar in hundreds of worlds with different faults; it must satisfy all laws.
import { availableParallelism } from 'node:os';
import { expect, test } from 'vitest';
import { testPart } from '../../support/test-part.ts';
import { describeFailure } from '../describe-failure.ts';
import { runSeeds } from '../run-seeds.ts';
import type { Run } from '../simulation.ts';

const { from, count } = {
  main: { from: 1, count: 30 },
  rest: { from: 31, count: 470 },
  all: { from: 1, count: 500 },
}[testPart()];

test(`${count} seeds keep all laws, and many of them carry a plan out`, async () => {
  const runs: Run[] = [];
  const onRun = (run: Run) => {
    runs.push(run);
    return run.failure === null;
  };
  await runSeeds({
    from,
    count,
    workers: Math.min(2, availableParallelism()),
    mutation: null,
    onRun,
  });
  const failed = runs.filter(({ failure }) => failure !== null).map(describeFailure);
  expect(failed.join('\n')).toBe('');
  expect(runs).toHaveLength(count);
  // A simulation without activity would satisfy all laws too. In a third of the worlds operators request rearrangements, most of which are
  // refused.
  expect(runs.filter(({ plans }) => plans.done > 0).length).toBeGreaterThan(count / 10);
});
