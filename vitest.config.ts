// `unit` needs nothing but Node; `browser` looks at the page with Chromium; `prometheus` has one query a coordinator; `fleet` runs
// simulated fleets on the real clock; `simulation` runs hundreds of simulated clusters; `lab` boots real servers and needs root, and so
// do `lab-waiting`, `lab-shared` and `lab-alone`, one file at a time; `main-path` is the way of a new user on real servers. Which files are
// in them depends on the part of the tests that runs.
import { globSync, readFileSync, statfsSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { defineConfig } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { typeboxBundle } from './test/support/runner/bundle-typebox.ts';
import { createJsonReporter } from './test/support/runner/json-reporter.ts';
import { createProgressReporter } from './test/support/runner/progress-reporter.ts';
import { strayErrorReporter } from './test/support/runner/repeated-files.ts';
import { testPart } from './test/support/runner/test-part.ts';

const part = testPart();
const isQuick = process.env.MORTAR_TEST_QUICK === '1';

/** What the runner (test/run.ts) wants to know afterwards; without it vitest was started by hand, and tells everything. */
const reportFile = process.env.MORTAR_TEST_REPORT;

/** The programs that tests start find themselves compiled: without it that is half of what most of them do. */
const env = { NODE_COMPILE_CACHE: new URL('.cache/compiled', import.meta.url).pathname };

const everyTest = 'test/**/*.test.ts';
/** Fetches Prometheus first, which are 20 MB. */
const prometheusTest = 'test/packaging/prometheus.test.ts';
/** Installs the development tools from the npm registry, as npm does for each package from git. */
const npmTest = 'test/packaging/npm/main.test.ts';
/** They look on while a simulated fleet lives, which takes minutes, whatever the machine. */
const fleetTests = ['test/packaging/demo/main.test.ts', 'test/fleet/**/*.test.ts'];
/** The packages, a volume that is filled and grows, and the checksum of each file. */
const mainPathTest = 'test/lab/installation/installed-cluster.test.ts';
/** Installs and starts a whole OpenStack, which takes half an hour the first time and ten minutes after that. Only `npm run test:openstack` runs it. */
const openstackTest = 'test/lab/disks/openstack.test.ts';
const screensTest = 'test/browser/screens.test.ts';
const seedsTest = 'test/simulation/proof/seeds.test.ts';

/** Unit tests that go through more cases in the rest than in the main part, where all of them have run. */
function findRandomTests(): string[] {
  const counts = /\b(randomCases|spreadCases|killEverywhere)\(/;
  return globSync(everyTest).filter((file) => counts.test(readFileSync(file, 'utf8')));
}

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

const labTest = (name: string): string => globSync(`test/lab/*/${name}.test.ts`)[0] ?? name;

/**
 * These run without other labs. Some kill labs and look at the remains, which the start of another lab clears. The others print times, or
 * wait for mounts, which systemd gives up when the disks of many servers keep it waiting.
 */
const labAlone = ['lab', 'leftovers', 'unrecorded', 'storm', 'format-disk'].map(labTest);

/** These mostly wait for timers of Mortar and GlusterFS, so they can run in addition to the other labs. */
const labWaiting = ['remedies', 'maintenance', 'busy-dispersed'].map(labTest);

/** These use the pool of test/lab/machinery/cluster/shared-pool.ts. */
const labShared = ['agent', 'recovery', 'space'].map(labTest);

/** Those that take longest begin first, so that at the end none of them runs alone. */
const longestLabs = [
  ...['replace-brick', 'growth', 's3', 'rebalance', 'nfs', 'packages'],
  ...['disk-provider', 'geo-replication', 'retire', 'gluster-contract', 'client-mounts', 'busy-clients'],
  ...['chaos', 'configuration', 'mesh', 'histories', 'zones', 'shrink', 'half-moved', 'blank-disk-growth'],
  ...[
    'web-servers',
    'gluster-tls',
    'special-files',
    'stranded-clients',
    'hanging-volumes',
    'firewall',
    'tampering',
    'hand-made-volumes',
    'bare-servers',
    'adoption',
  ],
].map(labTest);
/** These wait for timers of a real coordinator, and leave the CPU to the start of the other tests. */
const waitingTests = ['remedies', 'full-disk'].map((name) => `test/coordinator/${name}.test.ts`);
const longestFiles = [
  seedsTest,
  'test/simulation/proof/killed-programs.test.ts',
  ...waitingTests,
  ...longestLabs,
];

class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ moduleId }: TestSpecification): number => {
      const place = longestFiles.findIndex((file) => moduleId.endsWith(file));
      return place < 0 ? longestFiles.length : place;
    };
    const groupOf = ({ project }: TestSpecification): number => project.config.sequence.groupOrder;
    const usual = await super.sort(files);
    return usual.sort((a, b) => groupOf(a) - groupOf(b) || rank(a) - rank(b));
  }
}

/**
 * These limits only end a test that hangs. Tests that compute have a low priority: on a busy machine, one of 50 seconds took eight minutes.
 * The quick check has the normal priority.
 */
const computingLimits = {
  testTimeout: isQuick ? 120_000 : 1_800_000,
  hookTimeout: isQuick ? 120_000 : 600_000,
  expect: { poll: { timeout: 60_000 } },
};

/** Vitest leaves one core free by default, and the slow tests often wait for a child process. */
const computingWorkers = isQuick ? 2 : 3;

const typeboxLoader = new URL('test/support/runner/load-typebox.ts', import.meta.url);
const labBundles = 'test/lab/machinery/cluster/bundles.ts';

/** Longer than any wait in them, so that the wait says what did not come. */
const labLimits = {
  testTimeout: 600_000,
  hookTimeout: 600_000,
  setupFiles: 'test/support/runner/guard-data.ts',
};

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
            'minimal',
            createProgressReporter((line) => process.stdout.write(`${line}\n`)),
            strayErrorReporter,
            createJsonReporter(reportFile),
          ],
    // Projects of one group need the same number of workers. Each sets its own, because the default depends on the cores.
    projects: [
      {
        test: {
          name: 'unit',
          // Half of the work of these files would be to load the same modules again for each of them.
          isolate: false,
          // With few random cases, the optimising compiler costs more than it saves. A larger young heap is collected less often.
          execArgv: ['--min-semi-space-size=64', ...(part === 'main' ? ['--no-turbofan'] : [])],
          env: {
            TMPDIR: scratchDirectory(),
            NODE_OPTIONS: `${process.env.NODE_OPTIONS ?? ''} --import=${typeboxLoader}`,
            MORTAR_TYPEBOX: typeboxBundle,
          },
          globalSetup: 'test/support/runner/bundle-typebox.ts',
          maxWorkers: computingWorkers,
          include: part === 'rest' ? findRandomTests() : [everyTest],
          exclude: [
            'test/lab/**',
            'test/browser/**',
            'test/simulation/proof/**',
            prometheusTest,
            npmTest,
            ...fleetTests,
          ],
          ...computingLimits,
        },
      },
      {
        test: {
          name: 'simulation',
          include: [part === 'main' ? seedsTest : 'test/simulation/proof/**/*.test.ts'],
          ...computingLimits,
          // In one group with the unit tests, which fill the gaps at the end.
          maxWorkers: computingWorkers,
        },
      },
      {
        test: {
          name: 'browser',
          include: [part === 'main' ? screensTest : 'test/browser/**/*.test.ts'],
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
          include: [prometheusTest],
          fileParallelism: false,
          testTimeout: 60_000,
          hookTimeout: 300_000,
          sequence: { groupOrder: 2 },
        },
      },
      {
        test: {
          name: 'npm',
          include: [npmTest],
          fileParallelism: false,
          testTimeout: 600_000,
          hookTimeout: 1_800_000,
          sequence: { groupOrder: 2 },
        },
      },
      {
        test: {
          name: 'fleet',
          include: fleetTests,
          fileParallelism: false,
          testTimeout: 600_000,
          hookTimeout: 300_000,
          sequence: { groupOrder: 2 },
        },
      },
      {
        test: {
          name: 'main-path',
          include: [mainPathTest],
          ...labLimits,
          fileParallelism: false,
          sequence: { groupOrder: 2 },
        },
      },
      {
        test: {
          name: 'openstack',
          include: [openstackTest],
          fileParallelism: false,
          ...labLimits,
          sequence: { groupOrder: 2 },
        },
      },
      {
        test: {
          name: 'lab',
          include: ['test/lab/**/*.test.ts'],
          exclude: [mainPathTest, openstackTest, ...labWaiting, ...labShared, ...labAlone],
          // Each has a lab of its own, and often waits for its servers. On two cores, five are no faster than four.
          maxWorkers: 4,
          globalSetup: labBundles,
          ...labLimits,
          sequence: { groupOrder: 3 },
        },
      },
      {
        test: {
          name: 'lab-waiting',
          include: labWaiting,
          globalSetup: labBundles,
          ...labLimits,
          fileParallelism: false,
          sequence: { groupOrder: 4 },
        },
      },
      {
        test: {
          name: 'lab-shared',
          include: labShared,
          globalSetup: labBundles,
          ...labLimits,
          // To keep their pool, the files run in one process, and in a group without other files.
          isolate: false,
          fileParallelism: false,
          sequence: { groupOrder: 5 },
        },
      },
      {
        test: {
          name: 'lab-alone',
          include: labAlone,
          ...labLimits,
          fileParallelism: false,
          sequence: { groupOrder: 4 },
        },
      },
    ],
  },
});
