// Runs the real Mortar in hundreds of worlds with different faults; it must satisfy all laws.
import { availableParallelism } from 'node:os';
import { expect, test } from 'vitest';
import { testPart } from '../../support/runner/test-part.ts';
import { describeFailure } from '../describe-failure.ts';
import { type FocusName, focusNames } from '../focuses.ts';
import { runSeeds } from '../run-seeds.ts';
import type { Run } from '../simulation.ts';

const { from, count } = {
  // None of the first twelve seeds carries a plan out, but five of these do.
  main: { from: 389, count: 12 },
  rest: { from: 1, count: 388 },
  all: { from: 1, count: 400 },
}[testPart()];

async function expectLawsKept(from: number, count: number, focus?: FocusName): Promise<Run[]> {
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
    focus,
    onRun,
  });
  const failed = runs.filter(({ failure }) => failure !== null).map(describeFailure);
  expect(failed.join('\n')).toBe('');
  expect(runs).toHaveLength(count);
  return runs;
}

test(`${count} seeds keep all laws, and many of them carry a plan out`, async () => {
  const runs = await expectLawsKept(from, count);
  // A simulation without activity would satisfy all laws too. In a third of the worlds operators request rearrangements, most of which are
  // refused.
  expect(runs.filter(({ plans }) => plans.done > 0).length).toBeGreaterThan(count / 10);
});

test.each(testPart() === 'main' ? [] : focusNames)(
  '10 seeds with the focus %s keep all laws',
  async (focus) => {
    await expectLawsKept(1, 10, focus);
  },
);
