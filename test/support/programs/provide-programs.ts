// Installs the programs of a run before its first test, and says what is missing.
import type { TestProject } from 'vitest/node';
import { findNatsServer } from '../../../packaging/nats-server.ts';
import { describeError } from '../../../shared/lib/errors.ts';
import { missingForLab } from '../../lab/machinery/host/requirements.ts';
import { skippedWithout, type Use, usesOf } from '../../programs.ts';
import type { Project } from '../../slow-tests.ts';
import type { TestFile } from '../runner/list-tests.ts';
import { installPrograms, missingPackages, whyNoInstallation } from './install-programs.ts';

export interface Provided {
  readonly runnable: readonly TestFile[];
  /** The paths of the files that lack a program. */
  readonly skipped: readonly string[];
}

/** Tells the runs of vitest that the runner has done this work, and has said what failed. */
const doneVariable = 'MORTAR_PROGRAMS_PROVIDED';

const say = (line: string): void => void process.stdout.write(`${line}\n`);

/** Prints one line for each cause of skipped tests. */
export async function providePrograms(files: readonly TestFile[]): Promise<Provided> {
  const uses = [...new Set(files.flatMap(({ project }) => usesOf[project]))];
  const installError = await install(uses);
  const missing = missingPackages(withoutImpossible(uses));
  const noNatsServer = await whyNoNatsServer();
  const obstacles = {
    'real servers or bricks': missingForLab(),
    [missing.join(', ')]:
      missing.length === 0 ? null : (installError ?? 'a package lacks a program of test/programs.ts'),
    'nats-server': noNatsServer,
  };
  for (const [what, why] of Object.entries(obstacles))
    if (why !== null) say(`skipping the tests that need ${what}: ${why.replaceAll('\n', ' ')}`);
  process.env[doneVariable] = '1';
  const skipped = filesThatNeed(noNatsServer === null ? missing : [...missing, 'nats-server'], files);
  return {
    runnable: files.filter((file) => !skipped.includes(file)),
    skipped: skipped.map(({ path }) => path),
  };
}

/** Called by vitest for each project that has tests to run. With a filter, or if it was started by hand, only vitest knows them. */
export async function setup({ name }: TestProject): Promise<void> {
  if (process.env[doneVariable] !== undefined) return;
  const uses = usesOf[name as Project];
  const installError = await install(uses);
  const missing = missingPackages(withoutImpossible(uses));
  if (missing.length > 0) say(`cannot install ${missing.join(', ')}: ${installError}`);
}

export function filesThatNeed(packages: readonly string[], files: readonly TestFile[]): TestFile[] {
  const names = packages.flatMap((name) => skippedWithout[name] ?? []);
  return files.filter(({ path }) => names.some((name) => path.startsWith(`test/${name}`)));
}

function withoutImpossible(uses: readonly Use[]): readonly Use[] {
  return missingForLab() === null ? uses : uses.filter((use) => use !== 'lab' && use !== 'virtualMachine');
}

/** Returns null, or why it could not. */
async function install(uses: readonly Use[]): Promise<string | null> {
  return whyNoInstallation() ?? installPrograms(withoutImpossible(uses), say).then(() => null, describeError);
}

function whyNoNatsServer(): Promise<string | null> {
  return findNatsServer().then(() => null, describeError);
}
