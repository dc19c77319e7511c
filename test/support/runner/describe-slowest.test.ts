// Tests which files are listed as the slowest of a run.
import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import type { VitestRun } from './count-tests.ts';
import { describeSlowest } from './describe-slowest.ts';

function run(...files: [name: string, seconds: number][]): VitestRun {
  const testResults = files.map(([name, seconds]) => ({
    name: resolve(name),
    startTime: 1_000,
    endTime: 1_000 + seconds * 1_000,
  }));
  return { exitCode: 0, report: { testResults } } as unknown as VitestRun;
}

test('the slowest files of all runs come first, and quick ones are left out', () => {
  const runs = [run(['test/a.test.ts', 12], ['test/b.test.ts', 3]), run(['test/c.test.ts', 80.4])];
  expect(describeSlowest([...runs, { exitCode: null, report: null }])).toEqual([
    '80 s: test/c.test.ts',
    '12 s: test/a.test.ts',
  ]);
});
