// How each project runs. test/slow-tests.ts assigns the files to them, and test/run.ts chooses those of a run.
import { statfsSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { defineConfig, type TestProjectInlineConfiguration } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { wantsAllCases } from './test/lab/machinery/shortcuts.ts';
import type { Project } from './test/slow-tests.ts';
import { createResultsReporter } from './test/support/results/results-reporter.ts';
import { typeboxBundle } from './test/support/runner/bundle-typebox.ts';
import { createJsonReporter } from './test/support/runner/json-reporter.ts';
import { listTests } from './test/support/runner/list-tests.ts';
import { createSecondsReporter } from './test/support/runner/measured-seconds.ts';
import { createProgressReporter } from './test/support/runner/progress-reporter.ts';
import { strayErrorReporter } from './test/support/runner/repeated-files.ts';
import { testPart } from './test/support/runner/test-part.ts';

const part = testPart();
const isQuick = process.env.MORTAR_TEST_QUICK === '1';

/** What the runner (test/run.ts) wants to know afterwards; without it vitest was started by hand, and tells everything. */
const reportFile = process.env.MORTAR_TEST_REPORT;

/** The programs that tests start find themselves compiled: without it that is half of what most of them do. */
const env = { NODE_COMPILE_CACHE: new URL('.cache/compiled', import.meta.url).pathname };

const tests = listTests();
const filesOf = (name: Project): string[] =>
  tests.filter(({ project }) => project === name).map(({ path }) => path);

/**
 * Where unit tests keep their files: in memory where there is 1 GiB of it for that. They kill programs and never the machine, so what
 * was written is there without waiting for a disk.
 */
function scratchDirectory(): string {
  try {
    const { bavail, bsize } = statfsSync('/dev/shm');
    return bavail * bsize >= 1024 ** 3 ? '/dev/shm' : tmpdir();
  } catch {
    return tmpdir();
  }
}

/** At the end, no long file runs alone. */
class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const seconds = new Map(tests.map((file) => [join(this.ctx.config.root, file.path), file.seconds]));
    const secondsOf = ({ moduleId }: TestSpecification): number => seconds.get(moduleId) ?? 0;
    const groupOf = ({ project }: TestSpecification): number => project.config.sequence.groupOrder;
    const usual = await super.sort(files);
    return usual.sort((a, b) => groupOf(a) - groupOf(b) || secondsOf(b) - secondsOf(a));
  }
}

/**
 * These limits only end a test that hangs. Tests that compute have a low priority: on a busy machine, one of 50 seconds took eight minutes.
 * The quick check has the normal priority.
 */
const computingLimits = {
  testTimeout: isQuick ? 120_000 : 3_600_000,
  hookTimeout: isQuick ? 120_000 : 600_000,
  expect: { poll: { timeout: 60_000 } },
};

/** Vitest leaves one core free by default, and the slow tests often wait for a child process. */
const computingWorkers = isQuick ? 2 : 3;

const typeboxLoader = new URL('test/support/runner/load-typebox.ts', import.meta.url);
const programHider = new URL('test/support/programs/hide-programs.ts', import.meta.url);
const labBundles = 'test/lab/machinery/cluster/bundles.ts';

/** The limits are longer than any wait in a lab, so that the wait says what did not come. */
const labSettings = {
  testTimeout: 600_000,
  hookTimeout: 600_000,
  setupFiles: 'test/support/runner/guard-data.ts',
};

/** Each project installs its programs before its own setup. Projects do not inherit the `globalSetup` of the root. */
const withPrograms = (projects: TestProjectInlineConfiguration[]): TestProjectInlineConfiguration[] =>
  projects.map(({ test }) => ({
    test: {
      ...test,
      globalSetup: ['test/support/programs/provide-programs.ts', test?.globalSetup ?? []].flat(),
    },
  }));

export default defineConfig({
  test: {
    env,
    // Node loads the sources itself, as for users. Vite's runner would transform them, and call a getter at each use of an import.
    experimental: { viteModuleRunner: false, nodeLoader: false },
    sequence: { sequencer: LongestFirst },
    reporters:
      reportFile === undefined
        ? ['default']
        : [
            createProgressReporter((line) => process.stdout.write(`${line}\n`)),
            strayErrorReporter,
            ...(isQuick || wantsAllCases() ? [] : [createSecondsReporter(part)]),
            ...(part === 'main' ? [] : [createResultsReporter(import.meta.dirname, wantsAllCases())]),
            createJsonReporter(reportFile),
          ],
    // Projects of one group need the same number of workers. Each sets its own, because the default depends on the cores.
    projects: withPrograms([
      {
        test: {
          name: 'unit',
          // Half of the work of these files would be to load the same modules again for each of them.
          isolate: false,
          // With few random cases, the optimising compiler costs more than it saves. A larger young heap is collected less often.
          execArgv: [
            '--min-semi-space-size=64',
            `--import=${programHider}`,
            ...(part === 'main' ? ['--no-turbofan'] : []),
          ],
          env: {
            TMPDIR: scratchDirectory(),
            NODE_OPTIONS: `${process.env.NODE_OPTIONS ?? ''} --import=${typeboxLoader}`,
            MORTAR_TYPEBOX: typeboxBundle,
          },
          globalSetup: ['test/support/runner/bundle-typebox.ts', 'test/support/programs/link-programs.ts'],
          maxWorkers: computingWorkers,
          include: ['test/**/*.test.ts'],
          exclude: tests.filter(({ project }) => project !== 'unit').map(({ path }) => path),
          ...computingLimits,
        },
      },
      {
        test: {
          name: 'simulation',
          include: filesOf('simulation'),
          ...computingLimits,
          // In one group with the unit tests, which fill the gaps at the end.
          maxWorkers: computingWorkers,
        },
      },
      {
        test: {
          name: 'browser',
          include: filesOf('browser'),
          // One browser, and pages in it that are looked at one after the other.
          fileParallelism: false,
          testTimeout: 60_000,
          hookTimeout: 300_000,
          sequence: { groupOrder: 2 },
        },
      },
      {
        test: {
          name: 'prometheus',
          include: filesOf('prometheus'),
          fileParallelism: false,
          testTimeout: 60_000,
          hookTimeout: 300_000,
          sequence: { groupOrder: 2 },
        },
      },
      {
        test: {
          name: 'npm',
          include: filesOf('npm'),
          fileParallelism: false,
          testTimeout: 600_000,
          hookTimeout: 1_800_000,
          sequence: { groupOrder: 2 },
        },
      },
      {
        test: {
          name: 'python',
          include: filesOf('python'),
          fileParallelism: false,
          testTimeout: 600_000,
          sequence: { groupOrder: 2 },
        },
      },
      {
        test: {
          name: 'fleet',
          include: filesOf('fleet'),
          expect: computingLimits.expect,
          fileParallelism: false,
          testTimeout: 600_000,
          hookTimeout: 300_000,
          sequence: { groupOrder: 2 },
        },
      },
      {
        test: {
          name: 'main-path',
          include: filesOf('main-path'),
          ...labSettings,
          fileParallelism: false,
          sequence: { groupOrder: 2 },
        },
      },
      {
        test: {
          name: 'openstack',
          include: filesOf('openstack'),
          fileParallelism: false,
          ...labSettings,
          sequence: { groupOrder: 2 },
        },
      },
      {
        test: {
          name: 'lab',
          include: filesOf('lab'),
          // Each has a lab of its own. With more, two cores starve the work that yields to clients, such as scrubs.
          maxWorkers: 2,
          globalSetup: labBundles,
          ...labSettings,
          sequence: { groupOrder: 3 },
        },
      },
      {
        test: {
          name: 'lab-waiting',
          include: filesOf('lab-waiting'),
          globalSetup: labBundles,
          ...labSettings,
          fileParallelism: false,
          sequence: { groupOrder: 4 },
        },
      },
      {
        test: {
          name: 'lab-shared',
          include: filesOf('lab-shared'),
          globalSetup: labBundles,
          ...labSettings,
          // To keep their pool, the files run in one process, and in a group without other files.
          isolate: false,
          fileParallelism: false,
          sequence: { groupOrder: 5 },
        },
      },
      {
        test: {
          name: 'lab-alone',
          include: filesOf('lab-alone'),
          ...labSettings,
          fileParallelism: false,
          sequence: { groupOrder: 4 },
        },
      },
      {
        test: {
          name: 'lab-virtual',
          include: filesOf('lab-virtual'),
          ...labSettings,
          fileParallelism: false,
          sequence: { groupOrder: 6 },
        },
      },
    ]),
  },
});
