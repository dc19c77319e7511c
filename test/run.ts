// npm test, npm run test:rest, npm run test:all: run.ts main|rest|all [FILTER …]. With a filter, which goes to vitest as it is, all tests
// of the files that it names run, whichever part they belong to.
import { describeError } from '../shared/lib/errors.ts';
import { installTools, missingForLab, testTools } from './lab/requirements.ts';
import { checkFigures } from './support/check-figures.ts';
import { runChecks, type Stage } from './support/run-checks.ts';

/** First what a new user waits for: everything without servers, the main screens of the page, and the main path on real servers. */
const main: Stage = {
  hasSources: true,
  tests: [
    { part: 'main', projects: ['unit', 'simulation'], isComputing: true, isRepeated: true },
    { part: 'main', projects: ['main-path', 'browser'], isRepeated: true },
  ],
};

/** Everything else, and many more of the random cases. Labs that run side by side need the whole machine, so they come last. */
const rest: readonly Stage[] = [
  {
    hasSources: false,
    tests: [
      { part: 'rest', projects: ['unit', 'simulation'], isComputing: true, isRepeated: true },
      { part: 'rest', projects: ['browser'], isRepeated: true },
      { part: 'rest', projects: ['prometheus', 'npm', 'fleet'], isRepeated: true },
      { part: 'rest', projects: ['lab-alone'], isRepeated: true },
    ],
  },
  { hasSources: false, tests: [{ part: 'rest', projects: ['lab'], isRepeated: true }] },
];

const say = (line: string): void => void process.stdout.write(`${line}\n`);
// If this fails, only the tests that need the programs fail.
if (missingForLab() === null) await installTools(say, testTools).catch((error) => say(describeError(error)));

const [part = '', ...args] = process.argv.slice(2);
const stages: Record<string, readonly Stage[]> = { main: [main], rest, all: [main, ...rest] };
const chosen: Stage = { hasSources: true, tests: [{ part: 'all', projects: ['*'], args }] };
process.exitCode = await (args.length > 0
  ? runChecks([chosen])
  : runChecks(stages[part] ?? [], part === 'all' ? checkFigures : undefined));
