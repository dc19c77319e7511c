// Converts vitest's report to the counts on the last line, and to a line for each failure. Everything except a passed or skipped test is a
// failure: a file that could not be loaded, a failed hook, an unhandled error, or a run without tests.
import { relative } from 'node:path';
import type { JsonTestResults } from 'vitest/node';

/**
 * How many tests passed and were skipped, and a line for each that failed: where, and the first line of its error. `repeated` has the
 * failures after which a file or a test ran once more, each as `FILE: …`.
 */
export type Counts = {
  passed: number;
  skipped: number;
  failures: readonly string[];
  repeated: readonly string[];
};

/** The result of vitest: its exit code (null after a signal), and its report (null if it is missing). */
export type VitestRun = {
  exitCode: number | null;
  report: Pick<JsonTestResults, 'testResults'> | null;
  repeated?: readonly string[];
  /** A line for each file that has found damaged data. */
  damage?: readonly string[];
};

type TestFile = JsonTestResults['testResults'][number];

/** Returns the counts of one vitest run. With `isStrict`, a skipped lab test counts as failed. */
export function countTests(
  { exitCode, report, repeated = [], damage = [] }: VitestRun,
  isStrict: boolean,
): Counts {
  const files = (report?.testResults ?? []).map((file) => countFile(file, isStrict));
  const sum = addCounts(files);
  const failures = [...sum.failures, ...damage.map((line) => `damaged data: ${line}`)];
  const counts = { ...sum, failures, repeated: [...repeated, ...sum.repeated] };
  const isEmpty = counts.passed + counts.failures.length + counts.skipped === 0;
  if (counts.failures.length > 0 || (exitCode === 0 && !isEmpty)) return counts;
  const reason = isEmpty ? 'no test has run' : 'an error outside of the tests';
  return { ...counts, failures: [`vitest: ${reason}, exit code ${exitCode ?? 'none'}`] };
}

/** Returns the counts of files that lack a program. With `isStrict`, they have failed. */
export function countSkipped(paths: readonly string[], isStrict: boolean): Counts {
  const failures = isStrict ? paths.map((path) => `${path}: skipped`) : [];
  return { passed: 0, skipped: paths.length - failures.length, failures, repeated: [] };
}

/** Returns the sum of several counts. */
export function addCounts(all: readonly Counts[]): Counts {
  const sum = (pick: (counts: Counts) => number): number => all.reduce((total, one) => total + pick(one), 0);
  return {
    passed: sum((one) => one.passed),
    skipped: sum((one) => one.skipped),
    failures: all.flatMap((one) => one.failures),
    repeated: all.flatMap((one) => one.repeated),
  };
}

/** Returns a line for each failure, those of files that ran once more first. */
export function describeFailures({ failures, repeated }: Counts): string[] {
  return [...repeated.map((line) => `repeated after: ${line}`), ...failures.map((line) => `failed: ${line}`)];
}

/** Returns a line for each file whose failures were printed when they happened, and for each other failure. */
export function describeFailedFiles({ failures }: Counts): string[] {
  const shortened = failures.map((line) => line.replace(/(?<=^test\/\S+\.test\.ts): (?!skipped$).*/, ''));
  return [...new Set(shortened)].map((line) => `failed: ${line}`);
}

/** Returns one line with the files that needed a repeat. */
export function describeRepeated({ repeated }: Counts): string {
  const files = new Set(repeated.map((line) => line.split(': ')[0]));
  return `repeated: ${[...files].sort().join(', ') || 'none'}`;
}

/** Only real servers and Chromium can fail because the machine stalls. */
export function isRepeatable(path: string): boolean {
  return /(^|\/)test\/(lab|browser)\//.test(relative('.', path));
}

/** Returns "3 passed, 1 failed", and ", 2 skipped" if there are any. */
export function describeCounts({ passed, failures, skipped }: Counts): string {
  return `${passed} passed, ${failures.length} failed${skipped > 0 ? `, ${skipped} skipped` : ''}`;
}

function countFile(file: TestFile, isStrict: boolean): Counts {
  const name = relative('.', file.name);
  const tests = file.assertionResults;
  // A test with `retry` keeps the errors of its failed attempts.
  const retried = tests.filter((one) => one.status === 'passed' && one.failureMessages?.length);
  const refused = isRepeatable(name) ? [] : retried;
  const passed = tests.filter(({ status }) => status === 'passed').length - refused.length;
  const failed = [...tests.filter(({ status }) => status === 'failed'), ...refused];
  const describe = ({ fullName, failureMessages }: (typeof tests)[number]): string =>
    `${name}: ${fullName}: ${firstLine(failureMessages?.[0])}`;
  const failures = failed.map(describe);
  const repeated = retried.map(describe);
  if (file.status === 'failed' && failures.length === 0) failures.push(`${name}: ${firstLine(file.message)}`);

  const skipped = tests.length - passed - failed.length;
  if (!isStrict || !/\/test\/lab\//.test(file.name)) return { passed, skipped, failures, repeated };
  for (let count = 0; count < skipped; count += 1) failures.push(`${name}: skipped`);
  return { passed, skipped: 0, failures, repeated };
}

/** Includes the seed, which is on the second line after a counterexample. */
function firstLine(text = ''): string {
  const [first = '', second = ''] = text.split('\n', 2);
  return second.startsWith('{ seed') ? `${first} ${second}` : first;
}
