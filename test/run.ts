// npm test, npm run test:rest, npm run test:all: run.ts main|rest|all [FILTER …]. With a filter, which goes to vitest as it is, all tests
// of the files that it names run, whichever part they belong to.
import { describeError } from '../shared/lib/errors.ts';
import { missingForBrowser } from './browser/open-browser.ts';
import { installTools, missingForLab, testTools } from './lab/machinery/host/requirements.ts';
import { checkFigures } from './support/runner/check-figures.ts';
import { runChecks, type Stage } from './support/runner/run-checks.ts';

/** First what a new user waits for: everything without servers, the main screens of the page, and the main path on real servers. */
const main: Stage = {
  sources: 'all',
  tests: [
    { part: 'main', projects: ['unit', 'simulation'], isComputing: true, isRepeated: true },
    { part: 'main', projects: ['main-path', 'browser'], isRepeated: true },
  ],
};

/**
 * The slow tests, and many more of the random cases. With `all`, also the main part, so that no file runs twice. Labs that run side by side
 * need the whole machine, so they come last. Running the simulation beside them saves no time, even at a low priority.
 */
function longStages(part: 'rest' | 'all'): Stage[] {
  const hasMain = part === 'all';
  const isBatch = missingForLab() === null;
  return [
    {
      ...(hasMain && { sources: 'all' }),
      tests: [
        { part, projects: ['unit', 'simulation'], isComputing: true, isRepeated: true },
        { part, projects: ['prometheus', 'npm', 'fleet'], isRepeated: true },
        // In sequence: a lab adds an address to the machine, and Chromium then aborts its requests with ERR_NETWORK_CHANGED.
        { part, projects: ['browser', ...(hasMain ? ['main-path'] : []), 'lab-alone'], isRepeated: true },
      ],
    },
    {
      tests: [
        { part, projects: ['lab'], isBatch, isRepeated: true },
        { part, projects: ['lab-waiting', 'lab-shared'], isBatch, isRepeated: true },
      ],
    },
  ];
}

const say = (line: string): void => void process.stdout.write(`${line}\n`);

async function prepare(): Promise<void> {
  const noBrowser = missingForBrowser();
  if (noBrowser !== null) say(`tests of the dashboard cannot run: ${noBrowser}`);
  const noLab = missingForLab();
  // If the installation fails, only the tests that need the programs fail.
  if (noLab === null) await installTools(say, testTools).catch((error) => say(describeError(error)));
  else say(`tests on real servers cannot run: ${noLab}`);
}

const [part = '', ...args] = process.argv.slice(2);
const stages: Record<string, readonly Stage[]> = {
  main: [main],
  rest: longStages('rest'),
  all: longStages('all'),
};
const chosen: Stage = { sources: 'all', tests: [{ part: 'all', projects: ['!openstack'], args }] };
process.exitCode = await (args.length > 0
  ? runChecks([chosen], { prepare })
  : runChecks(stages[part] ?? [], { prepare, ...(part === 'all' && { warn: checkFigures }) }));
