// npm run endure: real servers under random faults, judged by the files of their clients. Exits with 1 if a promise is broken.
import { once } from 'node:events';
import { parseArgs } from 'node:util';
import { buildSuffixOf } from '../../../../packaging/packages/build-suffix.ts';
import { describeError } from '../../../../shared/lib/errors.ts';
import { beginRun, type Ending, fingerprintSource, passed, runsPath } from '../../../bench/endurance-runs.ts';
import { writeFiguresPage } from '../../../bench/figures-page.ts';
import type { Lab } from '../lab.ts';
import { endure, type Result } from './endure.ts';
import { faultNames } from './faults.ts';
import { plantedBugs, sourceRoot } from './planted-bugs.ts';

const bugNames = Object.keys(plantedBugs) as (keyof typeof plantedBugs)[];

const usage = `npm run endure -- [OPTIONS]
  --seed N       chooses the cluster, the changes and the faults (1)
  --minutes M    how long faults strike; the recovery follows (20)
  --fault NAME   only these faults; repeatable: ${faultNames.join(', ')}
  --plant NAME   builds Mortar with a bug that the run must find: ${bugNames.join(', ')}
  --keep         keeps the servers of a failed run until Ctrl-C
  --record       adds the run to test/bench/endurance.tsv and the guide`;

const say = (text: string): void => void process.stdout.write(`${text}\n`);

const values = readOptions();
if (values.help) say(usage);
else {
  const [seed, minutes] = [wholeNumber('seed'), wholeNumber('minutes')];
  const faults = values.fault?.map((name) => oneOf('fault', faultNames, name));
  const bug = values.plant === undefined ? undefined : plantedBugs[oneOf('plant', bugNames, values.plant)];
  if (values.record && (faults || bug)) refuse('--record needs a run with all faults, and without --plant');
  const record = values.record ? await beginRecord(seed, minutes) : null;
  const onFailure = values.keep ? keep : undefined;
  const result = await endure({ seed, minutes, faults, bug, say, onFailure }).catch(async (error) => {
    await record?.({ result: describeError(error) });
    throw error;
  });
  say(`seed ${seed}: ${describeResult(result)}`);
  await record?.({ ...result, excused: result.excuses.length, result: result.failure ?? passed });
  if (result.failure !== null) process.exitCode = 1;
}

function readOptions() {
  const options = {
    seed: { type: 'string', default: '1' },
    minutes: { type: 'string', default: '20' },
    fault: { type: 'string', multiple: true },
    plant: { type: 'string' },
    keep: { type: 'boolean', default: false },
    record: { type: 'boolean', default: false },
    help: { type: 'boolean', default: false },
  } as const;
  try {
    return parseArgs({ options }).values;
  } catch (error) {
    return refuse(describeError(error));
  }
}

async function keep({ name }: Lab): Promise<void> {
  say(`The servers stay until Ctrl-C: node test/lab/main.ts --lab ${name} on 1 bash`);
  const alive = setInterval(() => undefined, 60_000);
  await once(process, 'SIGINT');
  clearInterval(alive);
}

/** Returns the function that records the end. */
async function beginRecord(seed: number, askedMinutes: number) {
  const program =
    process.env.npm_lifecycle_event === 'endure'
      ? 'npm run endure --'
      : 'node test/lab/machinery/endurance/main.ts';
  const end = beginRun(runsPath, {
    source: fingerprintSource(sourceRoot),
    commit: buildSuffixOf(sourceRoot).split('.g')[1] ?? 'none',
    command: [program, ...process.argv.slice(2)].join(' '),
    ...{ seed, askedMinutes },
  });
  await writeFiguresPage();
  return (ending: Partial<Ending>): Promise<void> => {
    end(ending);
    return writeFiguresPage();
  };
}

function describeResult({ failure, excuses, ...counts }: Result): string {
  const figures = Object.entries(counts).map(
    ([what, count]) => `${count} ${what.replace(/[A-Z]/, ' $&').toLowerCase()}`,
  );
  const excused = `${excuses.length} excused${excuses.length === 0 ? '' : ` (${excuses.join('; ')})`}`;
  return `${failure === null ? 'passed' : `FAILED: ${failure}`}; ${[...figures, excused].join(', ')}`;
}

function wholeNumber(name: 'seed' | 'minutes'): number {
  const number = Number(values[name]);
  if (Number.isSafeInteger(number) && number > 0) return number;
  return refuse(`--${name} must be a whole number above 0, and is "${values[name]}"`);
}

function oneOf<Name extends string>(option: string, names: readonly Name[], typed: string): Name {
  return names.find((name) => name === typed) ?? refuse(`--${option} has no choice "${typed}"`);
}

function refuse(why: string): never {
  process.stderr.write(`${why}\n\n${usage}\n`);
  process.exit(2);
}
