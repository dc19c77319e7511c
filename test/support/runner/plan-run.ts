// Turns a suite and a shard into runs of vitest, and says what they leave out.
import { shardCount } from '../../slow-tests.ts';
import type { ChosenRun } from './choose-run.ts';
import { estimateSeconds, filesIn, lanesByStage } from './lanes.ts';
import type { TestFile } from './list-tests.ts';
import type { Stage } from './run-checks.ts';
import type { VitestOptions } from './run-vitest.ts';
import { selectTests } from './select-tests.ts';

export interface RunPlan {
  readonly stages: readonly Stage[];
  readonly hasBenches: boolean;
  /** Lines to print before and after the tests. */
  readonly opening: readonly string[];
  readonly closing: readonly string[];
}

/** `canBatch` tells whether the machine has chrt. */
export function planRun(
  files: readonly TestFile[],
  { suite, shard, filters }: ChosenRun,
  canBatch: boolean,
): RunPlan {
  if (filters.length > 0) {
    const stage: Stage = {
      sources: 'all',
      tests: [{ part: 'all', projects: ['!openstack'], args: filters }],
    };
    return { stages: [stage], hasBenches: false, opening: [], closing: [] };
  }
  const { chosen, deferred } = selectTests(files, suite, shard?.number ?? null);
  const part = suite === 'gate' ? 'rest' : suite;
  const stages = lanesByStage.map(
    (lanes, at): Stage => ({
      ...(at === 0 && part !== 'rest' && { sources: 'all' }),
      tests: lanes.flatMap((lane): VitestOptions[] => {
        const { projects, isComputing = false, isBatch = false } = lane;
        const paths = filesIn(lane, chosen).map(({ path }) => path);
        // Without files, vitest would run all of them.
        if (paths.length === 0) return [];
        return [
          { part, projects, files: paths, isComputing, isBatch: isBatch && canBatch, isRepeated: true },
        ];
      }),
    }),
  );
  if (shard === null) return { stages, hasBenches: suite === 'all', opening: [], closing: [] };

  const title = `shard ${shard.number} of ${shardCount}, ${shard.reason}`;
  const sampled = part === 'rest' ? deferred.filter(({ tier }) => tier.startsWith('main+')).length : 0;
  return {
    stages,
    hasBenches: suite === 'all' && shard.number === shardCount,
    opening: [
      `${title}: ${chosen.length} test files, about ${Math.ceil(estimateSeconds(chosen) / 60)} min`,
      ...chosen.filter(({ tier }) => tier !== 'main').map(({ path }) => `  ${path}`),
    ],
    closing: [
      `${title}; to run it again: npm run test:${suite} -- --shard ${shard.number}`,
      `not run: ${deferred.length} test files of the other shards${sampled > 0 ? ` (npm test has some cases of ${sampled})` : ''}`,
    ],
  };
}
