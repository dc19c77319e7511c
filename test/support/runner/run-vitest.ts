// Runs vitest for some projects of vitest.config.ts and reads its report.
import { type ChildProcess, spawn } from 'node:child_process';
import { addAbortListener, once } from 'node:events';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { setPriority, tmpdir } from 'node:os';
import { join } from 'node:path';
import type { VitestRun } from './count-tests.ts';
import { failedFiles, replaceFailed } from './repeated-files.ts';
import type { TestPart } from './test-part.ts';

const root = join(import.meta.dirname, '../../..');

/** A lower priority than servers, which must respond in time; CPU-bound tests use the remaining CPU time. */
const computingPriority = 10;

export interface VitestOptions {
  readonly projects: readonly string[];
  readonly part: TestPart;
  /** Whether its tests are CPU-bound and do not wait for servers. */
  readonly isComputing?: boolean;
  /** Lets no process interrupt another one when it wakes. Servers then switch less often, and need about a tenth less CPU time. Linux only. */
  readonly isBatch?: boolean;
  /** For `npm run check`: shorter time limits, and one worker for each of two cores. */
  readonly isQuick?: boolean;
  /** Repeats failed lab and browser files once. Both results are shown. */
  readonly isRepeated?: boolean;
  /** Only these files of the projects run. */
  readonly files?: readonly string[];
  /** Additional arguments for vitest. */
  readonly args?: readonly string[];
}

/** If more files fail, the cause is a real error. */
const mostRepeated = 4;

/** Runs vitest, and failed files once more unless the run was stopped: one after the other, because they may have failed for lack of CPU time. */
export async function runVitest(options: VitestOptions, signal: AbortSignal): Promise<VitestRun> {
  const run = await runOnce(options, signal);
  const failed = failedFiles(run);
  const mayRepeat = options.isRepeated === true && !signal.aborted;
  if (!mayRepeat || failed.length === 0 || failed.length > mostRepeated) return run;
  process.stdout.write(`run once more, because they failed: ${failed.join(', ')}\n`);
  return replaceFailed(
    run,
    await runOnce(
      { ...options, files: failed, args: [...(options.args ?? []), '--no-file-parallelism'] },
      signal,
    ),
  );
}

async function runOnce(
  {
    projects,
    part,
    isComputing = false,
    isBatch = false,
    isQuick = false,
    files = [],
    args = [],
  }: VitestOptions,
  signal: AbortSignal,
): Promise<VitestRun> {
  const scratch = await mkdtemp(join(tmpdir(), 'mortar-tests-'));
  const file = join(scratch, 'report.json');
  const damageFile = join(scratch, 'damage');
  const chosen = [
    ...projects.map((project) => `--project=${project}`),
    ...files.map((path) => join(root, path)),
  ];
  const command = [join(root, 'node_modules/vitest/vitest.mjs'), 'run', ...chosen, ...args];
  const [program = '', ...words] = [...(isBatch ? ['chrt', '--batch', '0'] : []), process.execPath];
  const env = {
    ...process.env,
    MORTAR_TEST_PART: part,
    MORTAR_TEST_REPORT: file,
    MORTAR_TEST_DAMAGE: damageFile,
    MORTAR_TEST_QUICK: isQuick ? '1' : '',
  };
  try {
    await writeFile(damageFile, '');
    const child = spawn(program, [...words, ...command], { cwd: root, stdio: 'inherit', env });
    if (isComputing && child.pid !== undefined) setPriority(child.pid, computingPriority);
    const exitCode = await waitFor(child, signal);
    const damage = (await readFile(damageFile, 'utf8')).split('\n').slice(0, -1);
    return { exitCode, report: await readReport(file), damage };
  } finally {
    await rm(scratch, { recursive: true });
  }
}

/** Returns the exit code; null if a signal ended the child. `signal` stops the child, which is still awaited. */
async function waitFor(child: ChildProcess, signal: AbortSignal): Promise<number | null> {
  const listener = addAbortListener(signal, () => child.kill('SIGTERM'));
  const [exitCode] = await once(child, 'close');
  listener[Symbol.dispose]();
  return exitCode;
}

/** A crashed vitest leaves a missing or truncated report, which returns null instead of an error. */
async function readReport(file: string): Promise<VitestRun['report']> {
  return readFile(file, 'utf8')
    .then(JSON.parse)
    .catch(() => null);
}
