// Selects the failed test files for a second run, and merges the results of both runs.
import { relative } from 'node:path';
import type { Reporter } from 'vitest/node';
import { countTests, isRepeatable, type VitestRun } from './count-tests.ts';

type TestFile = NonNullable<VitestRun['report']>['testResults'][number];

/** The exit code after an unhandled error in a file that passed. That file is not repeated, and the JSON report lacks the error. */
export const strayErrorCode = 3;

export const strayErrorReporter: Reporter = {
  onTestRunEnd(files, errors) {
    const passed = files.filter((file) => file.state() === 'passed');
    if (!errors.some((error) => passed.some(({ moduleId }) => moduleId === error.VITEST_TEST_PATH))) return;
    process.once('exit', () => {
      process.exitCode = strayErrorCode;
    });
  },
};

/** A counterexample of a random test is a fault, even if the next random cases pass. */
function mayRepeat({ name, status, assertionResults }: TestFile): boolean {
  const messages = assertionResults.flatMap(({ failureMessages }) => failureMessages ?? []);
  return (
    status === 'failed' &&
    isRepeatable(name) &&
    !messages.some((message) => message.includes('Property failed after'))
  );
}

/** The failed files to run once more, relative to the project root. After damaged data, the run has failed, and nothing is repeated. */
export function failedFiles({ report, damage = [] }: VitestRun): string[] {
  if (damage.length > 0) return [];
  return (report?.testResults ?? []).filter(mayRepeat).map(({ name }) => relative('.', name));
}

/** Returns `first` with the results of its repeated files replaced by those in `second`. */
export function replaceFailed(first: VitestRun, second: VitestRun): VitestRun {
  const files = first.report?.testResults ?? [];
  const kept = files.filter((file) => !mayRepeat(file));
  const testResults = [...kept, ...(second.report?.testResults ?? [])];
  const repeated = countTests({ ...first, report: { testResults: files.filter(mayRepeat) } }, false).failures;
  const { exitCode } = first.exitCode === strayErrorCode ? first : second;
  return { ...second, exitCode, report: second.report && { testResults }, repeated };
}
