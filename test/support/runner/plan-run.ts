// Turns the chosen files into runs of vitest, and describes them.
import { byUrgency, type History, whyOwed } from '../results/owed-tests.ts';
import { estimateSeconds, filesIn, lanesByStage } from './lanes.ts';
import type { TestFile } from './list-tests.ts';
import type { Stage } from './run-checks.ts';
import type { VitestOptions } from './run-vitest.ts';
import type { Suite } from './select-tests.ts';

/** `canBatch` tells whether the machine has chrt. */
export function planRun(files: readonly TestFile[], suite: Suite, canBatch: boolean): Stage[] {
  const part = suite === 'main' ? 'main' : 'all';
  return lanesByStage.map((lanes, at) => ({
    ...(at === 0 && (suite === 'main' || suite === 'all') && { sources: 'all' }),
    tests: lanes.flatMap((lane): VitestOptions[] => {
      const { projects, isComputing = false, isBatch = false } = lane;
      const paths = filesIn(lane, files).map(({ path }) => path);
      // Without files, vitest would run all of them.
      if (paths.length === 0) return [];
      return [{ part, projects, files: paths, isComputing, isBatch: isBatch && canBatch, isRepeated: true }];
    }),
  }));
}

/** `filters` go to vitest as they are. All cases of the files that they name run, whatever their tier. */
export function planFiltered(filters: readonly string[]): Stage[] {
  return [{ sources: 'all', tests: [{ part: 'all', projects: ['!openstack'], args: filters }] }];
}

/** Returns a line for each slow file with the reason to run it, the most urgent first, and one with their sum. */
export function describeFiles(files: readonly TestFile[], history: History): string[] {
  const reasonOf = (file: TestFile): string =>
    whyOwed(file, history) ?? `passed on ${history.results.get(file.path)?.at.slice(0, 10)}`;
  const slow = files.filter(({ tier }) => tier !== 'main');
  return [...byUrgency(slow, history).map((file) => `  ${file.path}: ${reasonOf(file)}`), describeSum(files)];
}

export function describeOwed(owed: readonly TestFile[], { results }: History): string {
  if (owed.length === 0) return 'owed: nothing';
  const failed = owed.filter(({ path }) => results.get(path)?.passedOn === null);
  const sum = `owed: ${describeSum(owed)}; "npm run test:owed" runs them, and with "-- --list" names them`;
  return [sum, ...failed.map(({ path }) => `failed last: ${path}`)].join('\n');
}

function describeSum(files: readonly TestFile[]): string {
  return `${files.length} test ${files.length === 1 ? 'file' : 'files'}, about ${Math.ceil(estimateSeconds(files) / 60)} min`;
}
