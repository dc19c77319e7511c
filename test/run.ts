// npm test, test:gate, test:owed and test:all: run.ts main|gate|owed|all [--list | FILTER …]. `--list` names the files and runs nothing.
import { join } from 'node:path';
import { missingForLab } from './lab/machinery/host/requirements.ts';
import { providePrograms } from './support/programs/provide-programs.ts';
import { readHistory } from './support/results/owed-tests.ts';
import { checkFigures } from './support/runner/check-figures.ts';
import { listTests } from './support/runner/list-tests.ts';
import { describeFiles, describeOwed, planFiltered, planRun } from './support/runner/plan-run.ts';
import { listenForStop, runChecks } from './support/runner/run-checks.ts';
import { isSuite, owedTests, type Suite, selectTests } from './support/runner/select-tests.ts';

const root = join(import.meta.dirname, '..');
const say = (line: string): void => void process.stdout.write(`${line}\n`);

async function runSuite(suite: Suite, isListOnly: boolean): Promise<number> {
  const files = listTests();
  const history = readHistory(root);
  const chosen = selectTests(files, suite, history);
  if (isListOnly || suite !== 'main') describeFiles(chosen, history).forEach(say);
  if (isListOnly) return 0;
  // A signal must not leave a package half installed.
  const signal = listenForStop();
  const { runnable, skipped } = await providePrograms(chosen);
  const stages = planRun(runnable, suite, missingForLab() === null);
  if (suite === 'main') return runChecks(stages, { skipped, signal });
  const conclude = async (): Promise<string[]> => {
    const warnings = suite === 'all' && !signal.aborted ? await checkFigures(signal) : [];
    const now = readHistory(root);
    return [...warnings, describeOwed(owedTests(files, now), now)];
  };
  return runChecks(stages, { skipped, signal, conclude, isLong: true });
}

const [suite = '', ...words] = process.argv.slice(2);
if (!isSuite(suite)) throw new Error(`invalid suite "${suite}": use main, gate, owed or all`);
if (suite === 'all') process.env.MORTAR_LAB_ALL = '1';
const isListOnly = words.join() === '--list';
process.exitCode = await (words.length === 0 || isListOnly
  ? runSuite(suite, isListOnly)
  : runChecks(planFiltered(words)));
