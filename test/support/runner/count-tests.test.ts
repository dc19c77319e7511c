// One row for each way in which a run can fail without a failed test.
import { expect, test } from 'vitest';
import {
  addCounts,
  countSkipped,
  countTests,
  describeCounts,
  describeFailedFiles,
  describeFailures,
  type VitestRun,
} from './count-tests.ts';

type Report = NonNullable<VitestRun['report']>;

function file(name: string, statuses: string[], status = 'passed'): Report['testResults'][number] {
  return {
    name,
    status,
    assertionResults: statuses.map((each) => ({ status: each })),
  } as Report['testResults'][number];
}

const good = file('/x/test/a.test.ts', ['passed', 'passed']);
const skippedLab = file('/x/test/lab/b.test.ts', ['skipped', 'pending']);

const cases: {
  name: string;
  run: [number | null, Report['testResults'] | null, boolean?];
  counts: string;
}[] = [
  { name: 'tests that passed', run: [0, [good]], counts: '2 passed, 0 failed' },
  {
    name: 'a failed test counts once, with its file',
    run: [1, [good, file('/x/c.test.ts', ['passed', 'failed'], 'failed')]],
    counts: '3 passed, 1 failed',
  },
  {
    name: 'skipped and open tests are skipped',
    run: [0, [good, file('/x/c.test.ts', ['skipped', 'todo'])]],
    counts: '2 passed, 0 failed, 2 skipped',
  },
  {
    name: 'a file that could not be loaded is one failure',
    run: [1, [good, file('/x/c.test.ts', [], 'failed')]],
    counts: '2 passed, 1 failed',
  },
  {
    name: 'a hook that failed and so skipped its tests is one failure',
    run: [1, [file('/x/c.test.ts', ['skipped', 'skipped'], 'failed')]],
    counts: '0 passed, 1 failed, 2 skipped',
  },
  {
    name: 'an unhandled error beside passed tests is one failure',
    run: [1, [good]],
    counts: '2 passed, 1 failed',
  },
  { name: 'a vitest that a signal ended is one failure', run: [null, [good]], counts: '2 passed, 1 failed' },
  { name: 'a vitest that left no report is one failure', run: [0, null], counts: '0 passed, 1 failed' },
  { name: 'a run without a test is one failure', run: [0, []], counts: '0 passed, 1 failed' },
  {
    name: 'skipped tests of the lab are skipped',
    run: [0, [good, skippedLab]],
    counts: '2 passed, 0 failed, 2 skipped',
  },
  {
    name: 'skipped tests of the lab fail when strict',
    run: [0, [good, skippedLab], true],
    counts: '2 passed, 2 failed',
  },
  {
    name: 'other skipped tests stay skipped when strict',
    run: [0, [file('/x/test/a.test.ts', ['passed', 'skipped'])], true],
    counts: '1 passed, 0 failed, 1 skipped',
  },
];

test.each(cases)('$name', ({ run: [exitCode, testResults, isStrict = false], counts }) => {
  const report = testResults === null ? null : { testResults };
  expect(describeCounts(countTests({ exitCode, report }, isStrict))).toBe(counts);
});

test('failures are listed with their file, their test and the first line of the error', () => {
  const title = {
    fullName: 'a disk grows',
    status: 'failed',
    failureMessages: ['Error: too small\n at x.ts'],
  };
  const broken = { ...file('test/c.test.ts', []), assertionResults: [title] } as unknown as typeof good;
  const unloaded = { ...file('test/d.test.ts', [], 'failed'), message: 'SyntaxError: no\n at d.ts' };
  const run = {
    exitCode: 1,
    report: { testResults: [broken, unloaded] },
    repeated: ['test/e.test.ts: slow'],
  };
  const counts = countTests(run, false);
  expect(describeFailures(addCounts([counts, countTests({ exitCode: 0, report: null }, false)]))).toEqual([
    'repeated after: test/e.test.ts: slow',
    'failed: test/c.test.ts: a disk grows: Error: too small',
    'failed: test/d.test.ts: SyntaxError: no',
    'failed: vitest: no test has run, exit code 0',
  ]);
});

test('a test that passed at its second attempt is listed with its first error, and fails if it is a unit test', () => {
  const title = { fullName: 'a disk grows', status: 'passed', failureMessages: ['Error: too small'] };
  const retried = { ...file('test/lab/c.test.ts', []), assertionResults: [title] } as unknown as typeof good;
  const counts = countTests({ exitCode: 0, report: { testResults: [retried] } }, false);
  expect(describeFailures(counts)).toEqual([
    'repeated after: test/lab/c.test.ts: a disk grows: Error: too small',
  ]);
  expect(describeCounts(counts)).toBe('1 passed, 0 failed');
  const testResults = [{ ...retried, name: 'test/c.test.ts' }];
  expect(describeCounts(countTests({ exitCode: 0, report: { testResults } }, false))).toBe(
    '0 passed, 1 failed',
  );
});

test('the short summary names each failed file once, and what no reporter has printed', () => {
  const failures = ['types', 'test/a.test.ts: one: wrong', 'test/a.test.ts: two: wrong', 'damaged data: f'];
  const counts = addCounts([{ ...addCounts([]), failures }, countSkipped(['test/b.test.ts'], true)]);
  expect(describeFailedFiles(counts)).toEqual([
    'failed: types',
    'failed: test/a.test.ts',
    'failed: damaged data: f',
    'failed: test/b.test.ts: skipped',
  ]);
  expect(describeCounts(countSkipped(['test/b.test.ts'], false))).toBe('0 passed, 0 failed, 1 skipped');
});

test('counts add up', () => {
  const counts = { passed: 1, skipped: 3, failures: ['a'], repeated: ['b'] };
  expect(addCounts([counts, counts])).toEqual({
    passed: 2,
    skipped: 6,
    failures: ['a', 'a'],
    repeated: ['b', 'b'],
  });
});
