// Prints the progress of the tests twice a minute, and each failure at once, with its details. Vitest's own reporters keep
// these for the end of the run, which a stopped run never reaches.
import type { Reporter, SerializedError, TestCase, TestModule, TestSuite, Vitest } from 'vitest/node';

const everyMs = 30_000;
/** More names do not fit on a line, and that many files at once only compute. */
const mostNamed = 4;

export function createProgressReporter(say: (line: string) => void): Reporter {
  const beganAt = performance.now();
  const running = new Map<string, number>();
  const count = { files: 0, done: 0, failed: 0 };
  let timer: NodeJS.Timeout | undefined;
  let logger: Vitest['logger'];

  const describe = (): string => {
    const now = performance.now();
    const seconds = (since: number) => `${Math.round((now - since) / 1000)} s`;
    const named = [...running].slice(0, mostNamed).map(([name, since]) => `${name} (${seconds(since)})`);
    const failures = count.failed === 0 ? '' : `, ${count.failed} failed`;
    const current = named.length === 0 ? '' : `; running ${named.join(', ')}`;
    return `${seconds(beganAt)}: ${count.done} of ${count.files} test files done${failures}${current}`;
  };

  const sayErrors = (file: TestModule, name: string, errors: readonly SerializedError[]): void => {
    if (errors.length > 0) say(`FAIL ${file.relativeModuleId}${name === '' ? '' : `: ${name}`}`);
    for (const error of errors) logger.printError(error, { project: file.project });
  };

  return {
    onInit(vitest) {
      logger = vitest.logger;
    },
    onTestRunStart(specifications) {
      count.files = specifications.length;
      timer = setInterval(() => say(describe()), everyMs);
    },
    onTestModuleStart(file: TestModule) {
      running.set(file.relativeModuleId, performance.now());
    },
    onTestCaseResult(test: TestCase) {
      const { state, errors = [] } = test.result();
      if (state === 'failed') sayErrors(test.module, test.fullName, errors);
    },
    onTestSuiteResult(suite: TestSuite) {
      sayErrors(suite.module, suite.fullName, suite.errors());
    },
    onTestModuleEnd(file: TestModule) {
      sayErrors(file, '', file.errors());
      running.delete(file.relativeModuleId);
      count.done += 1;
      if (!file.ok()) count.failed += 1;
    },
    onTestRunEnd(_, errors) {
      clearInterval(timer);
      if (errors.length > 0) logger.printUnhandledErrors(errors);
    },
  };
}
