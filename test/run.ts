// npm test, test:gate, test:rest and test:all: run.ts main|gate|rest|all [--shard N | FILTER …]. With a filter, which goes to vitest as it
// is, all tests of the files that it names run, whatever their tier. Exits with 2 if the arguments are invalid.

import { buildTools } from '../packaging/packages/debhelper.ts';
import { describeError } from '../shared/lib/errors.ts';
import { missingForBrowser } from './browser/open-browser.ts';
import { installTools, missingForLab } from './lab/machinery/host/requirements.ts';
import { checkFigures } from './support/runner/check-figures.ts';
import { type ChosenRun, chooseRun, readCommit } from './support/runner/choose-run.ts';
import { listTests } from './support/runner/list-tests.ts';
import { planRun } from './support/runner/plan-run.ts';
import { runChecks } from './support/runner/run-checks.ts';

const say = (line: string): void => void process.stdout.write(`${line}\n`);

async function prepare(): Promise<void> {
  const noBrowser = missingForBrowser();
  if (noBrowser !== null) say(`tests of the dashboard cannot run: ${noBrowser}`);
  const noLab = missingForLab();
  // If the installation fails, only the tests that need the programs fail.
  const tools = { ...buildTools, setfattr: 'attr' };
  if (noLab === null) await installTools(say, tools).catch((error) => say(describeError(error)));
  else say(`tests on real servers cannot run: ${noLab}`);
}

function readArguments(): ChosenRun {
  try {
    return chooseRun(process.argv.slice(2), process.env.MORTAR_SHARD, readCommit());
  } catch (error) {
    process.stderr.write(`${describeError(error)}\n`);
    process.exit(2);
  }
}

const { stages, hasBenches, opening, closing } = planRun(
  listTests(),
  readArguments(),
  missingForLab() === null,
);
for (const line of opening) say(line);
process.exitCode = await runChecks(stages, { prepare, closing, ...(hasBenches && { warn: checkFigures }) });
