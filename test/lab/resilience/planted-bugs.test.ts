// The endurance test must find the bugs that are planted in Mortar, each by the promise that it breaks.
import { expect, test } from 'vitest';
import { describeLab } from '../machinery/describe-lab.ts';
import { endure } from '../machinery/endurance/endure.ts';
import { plantedBugs } from '../machinery/endurance/planted-bugs.ts';

describeLab('the endurance test', () => {
  test.for([
    ['repair', /^health is OK, but/],
    ['expansion', /fails for lack of space/],
    ['crash-heal', /^health is OK, but/],
  ] as const)('finds the bug %s', { timeout: 2_400_000 }, async ([name, promise]) => {
    const lines: string[] = [];
    const result = await endure({
      seed: 20,
      minutes: 30,
      bug: plantedBugs[name],
      say: (line) => lines.push(line),
    });
    expect(result.failure ?? 'no failure', lines.join('\n')).toMatch(promise);
  });
});
