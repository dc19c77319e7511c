// The common part of `npm test`, `npm run test:gate` and `npm run check`: types, lint, and vitest for some of its projects. CPU-bound tests
// run in parallel with tests that wait for servers.
import { execFile } from 'node:child_process';
import { readFile, writeFile } from 'node:fs/promises';
import { delimiter, dirname, join } from 'node:path';
import { findNatsServer } from '../../../packaging/nats-server.ts';
import {
  addCounts,
  type Counts,
  countSkipped,
  countTests,
  describeCounts,
  describeFailedFiles,
  describeFailures,
  describeRepeated,
  type VitestRun,
} from './count-tests.ts';
import { describeSlowest } from './describe-slowest.ts';
import { endWithRun } from './end-with-run.ts';
import { runVitest, type VitestOptions } from './run-vitest.ts';

const root = join(import.meta.dirname, '../../..');

export interface Stage {
  /** The files to lint. If set, all types are checked too. Each of the two counts as one test. */
  readonly sources?: 'all' | readonly string[];
  /** Runs of vitest that start together. */
  readonly tests: readonly VitestOptions[];
}

interface Options {
  /** Files that cannot run on this machine. Each counts as one test. */
  readonly skipped?: readonly string[];
  /** Runs last, and returns lines to print before the failures. */
  readonly conclude?: () => Promise<readonly string[]>;
  /** Lists the failures again at the end, because they are far up in a long output. */
  readonly isLong?: boolean;
  readonly signal?: AbortSignal;
}

const stopped: Counts = { passed: 0, skipped: 0, failures: ['a signal stopped the run'], repeated: [] };

/**
 * Runs the stages in sequence. Prints the slowest files, what `conclude` returns, the failed and repeated files, and the counts. Returns the exit
 * code: 0, or 1 if anything failed. After Ctrl-C or SIGTERM, no further tests start, and the run has failed.
 */
export async function runChecks(
  stages: readonly Stage[],
  { skipped = [], conclude, isLong = false, signal = listenForStop() }: Options = {},
): Promise<number> {
  const end = endWithRun();
  const tools: Counts[] = [];
  const runs: VitestRun[] = [];
  await offerNatsServer();
  for (const { sources, tests } of stages) {
    if (signal.aborted) break;
    const [checked, tested] = await Promise.all([
      sources === undefined ? [] : checkSources(sources, signal),
      Promise.all(tests.map((options) => runVitest(options, signal))),
    ]);
    tools.push(...checked);
    runs.push(...tested);
  }
  const conclusion = (await conclude?.()) ?? [];
  await end();

  for (const line of [...describeSlowest(runs), ...conclusion]) say(line);
  const isStrict = process.env.MORTAR_REQUIRE_LAB === '1';
  const tests = runs.map((run) => countTests(run, isStrict));
  const counts = addCounts([
    ...tools,
    ...tests,
    countSkipped(skipped, isStrict),
    ...(signal.aborted ? [stopped] : []),
  ]);
  const all = await addEarlier(counts);
  const failures = isLong ? describeFailures(all) : describeFailedFiles(all);
  for (const line of [...failures, describeRepeated(all), describeCounts(all)]) say(line);
  return counts.failures.length === 0 ? 0 : 1;
}

/** From now on, Ctrl-C and SIGTERM only abort the returned signal. */
export function listenForStop(): AbortSignal {
  const stopping = new AbortController();
  for (const name of ['SIGINT', 'SIGTERM']) process.on(name, () => stopping.abort());
  return stopping.signal;
}

/** Adds a nats-server to PATH, if there is one. */
async function offerNatsServer(): Promise<void> {
  const program = await findNatsServer().catch(() => null);
  if (program !== null) process.env.PATH += delimiter + dirname(program);
}

/** Each further checker repeats most of the work, and takes as much memory again. */
const oneChecker = ['--checkers', '1'];

/** The next run checks only the types of what has changed, in an eighth of the time. */
const knownTypes = ['--incremental', '--tsBuildInfoFile', '.cache/types'];

async function checkSources(sources: 'all' | readonly string[], signal: AbortSignal): Promise<Counts[]> {
  // Biome reads everything if it gets no path. None of its rules in use depends on other files.
  const paths = sources === 'all' ? ['.'] : ['--files-ignore-unknown=true', 'biome.json', ...sources];
  return Promise.all([
    runTool(
      'types',
      ['typescript/bin/tsc', '--noEmit', ...oneChecker, ...knownTypes, '--project', '.'],
      signal,
    ),
    runTool('lint', ['@biomejs/biome/bin/biome', 'ci', '--colors=off', ...paths], signal),
  ]);
}

/** Prints the result of the tool as soon as it has ended. A tool that `signal` has stopped has no result. */
async function runTool(
  name: string,
  [program = '', ...args]: string[],
  signal: AbortSignal,
): Promise<Counts> {
  return new Promise((resolve) => {
    // 16 MB are enough for about 100,000 messages. A tool that prints more is stopped and has failed.
    const options = { cwd: root, maxBuffer: 16 * 1024 * 1024, signal };
    const command = [join(root, 'node_modules', program), ...args];
    execFile(process.execPath, command, options, (error, stdout, stderr) => {
      if (error?.name === 'AbortError') return resolve(addCounts([]));
      const isGood = error === null;
      say(`${name}: ${isGood ? 'passed' : `failed\n${stdout}${stderr}`}`);
      resolve({ passed: isGood ? 1 : 0, skipped: 0, failures: isGood ? [] : [name], repeated: [] });
    });
  });
}

/** MORTAR_COUNTS=FILE adds up the counts of several runs; the file contains the sum so far. */
async function addEarlier(counts: Counts): Promise<Counts> {
  const file = process.env.MORTAR_COUNTS;
  if (file === undefined) return counts;
  const earlier = await readFile(file, 'utf8')
    .then(JSON.parse)
    .catch(() => addCounts([]));
  const sum = addCounts([earlier, counts]);
  await writeFile(file, JSON.stringify(sum));
  return sum;
}

function say(line: string): void {
  process.stdout.write(`${line}\n`);
}
