// Runs a few seeds to check that runs are reproducible and contain activity. proof/ runs hundreds more.
import { expect, test } from 'vitest';
import { describeFailure } from './describe-failure.ts';
import { createRandom } from './random.ts';
import { runSimulation } from './simulation.ts';
import { writeScenario } from './write-scenario.ts';

const isCalm = (seed: number) => writeScenario(createRandom(seed).stream('scenario')).faults.length === 0;
const seeds = Array.from({ length: 100 }, (_, index) => index + 1);

test('a seed is the same run each time, watched or not, and another seed is another run', async () => {
  const seed = seeds.find((each) => !isCalm(each)) ?? 1;
  const lines: string[] = [];
  const one = await runSimulation(seed, { onLine: (line) => lines.push(line) });
  const other = await runSimulation(seed);
  expect(lines.length).toBeGreaterThan(20);
  expect(one.fingerprint).toBe(other.fingerprint);
  expect(one.events).toBe(other.events);
  expect((await runSimulation(seed + 1)).fingerprint).not.toBe(one.fingerprint);
});

test('without any trouble, plans are carried out and all laws are kept', async () => {
  let done = 0;
  for (const seed of seeds.filter(isCalm).slice(0, 3)) {
    const run = await runSimulation(seed);
    expect(run.failure, describeFailure(run)).toBeNull();
    done += run.plans.done;
  }
  expect(done).toBeGreaterThan(0);
});
