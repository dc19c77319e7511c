// Tests which result of a repeated test file counts.
import { expect, test } from 'vitest';
import { countTests, type VitestRun } from './count-tests.ts';
import { failedFiles, replaceFailed, strayErrorCode } from './repeated-files.ts';

function runOf(exitCode: number, files: Record<string, string>): VitestRun {
  const testResults = Object.entries(files).map(([name, status]) => ({
    ...{ name: `${process.cwd()}/test/lab/${name}`, status },
    assertionResults: [{ status }],
  }));
  return { exitCode, report: { testResults } as VitestRun['report'] };
}

const first = runOf(1, { 'a.test.ts': 'passed', 'b.test.ts': 'failed', 'c.test.ts': 'failed' });

test('only files that failed run once more', () => {
  expect(failedFiles(first)).toEqual(['test/lab/b.test.ts', 'test/lab/c.test.ts']);
  expect(failedFiles({ exitCode: null, report: null })).toEqual([]);
});

test('files with a counterexample of a random test do not run once more, and stay failed', () => {
  const found = runOf(1, { 'a.test.ts': 'passed', 'b.test.ts': 'failed' });
  const [, failed] = found.report?.testResults ?? [];
  for (const result of failed?.assertionResults ?? [])
    result.failureMessages = [
      'Error: Property failed after 3 tests\n{ seed: 7, path: "2" }\nCounterexample: [1]',
    ];
  expect(failedFiles(found)).toEqual([]);
  const { failures } = countTests(replaceFailed(found, runOf(0, {})), true);
  expect(failures).toEqual([expect.stringMatching(/b\.test\.ts.*Property failed after 3 tests \{ seed: 7/)]);
});

test('their second results count, and those that fail again stay failed', () => {
  const again = runOf(1, { 'b.test.ts': 'passed', 'c.test.ts': 'failed' });
  expect(countTests(replaceFailed(first, again), true)).toMatchObject({
    passed: 2,
    failures: [expect.stringMatching('c.test.ts')],
    repeated: [expect.stringMatching('b.test.ts'), expect.stringMatching('c.test.ts')],
  });
  const good = runOf(0, { 'b.test.ts': 'passed', 'c.test.ts': 'passed' });
  expect(countTests(replaceFailed(first, good), true)).toMatchObject({ passed: 3, failures: [] });
  expect(countTests(replaceFailed(first, { exitCode: null, report: null }), true).failures).toHaveLength(1);
});

test('an unhandled error in a file that was not repeated stays a failure', () => {
  const good = runOf(0, { 'b.test.ts': 'passed', 'c.test.ts': 'passed' });
  const { failures } = countTests(replaceFailed({ ...first, exitCode: strayErrorCode }, good), true);
  expect(failures).toEqual([expect.stringMatching('an error outside of the tests')]);
});
