// Chooses the files of a run by their tier and shard. A file is in the same shard for every command.
import { present } from '../../../shared/lib/assert.ts';
import { shardCount, type Tier } from '../../slow-tests.ts';
import { filesIn, lanesByStage, sumSeconds } from './lanes.ts';
import type { TestFile } from './list-tests.ts';

export type Suite = 'main' | 'gate' | 'rest' | 'all';

export interface Selection {
  readonly chosen: readonly TestFile[];
  /** The files of the other shards. */
  readonly deferred: readonly TestFile[];
}

const gate: readonly Tier[] = ['gate', 'main+gate'];
const sharded: readonly Tier[] = ['shard', 'main+shard'];

const suites: Record<Suite, Record<'always' | 'byShard', readonly Tier[]>> = {
  main: { always: ['main', 'main+gate', 'main+shard'], byShard: [] },
  gate: { always: gate, byShard: sharded },
  rest: { always: [], byShard: [...gate, ...sharded] },
  all: { always: [], byShard: ['main', ...gate, ...sharded] },
};

export function isSuite(word: string): word is Suite {
  return Object.hasOwn(suites, word);
}

/** `files` has the longest first. Shards count from 1; null stands for all. */
export function selectTests(files: readonly TestFile[], suite: Suite, shard: number | null): Selection {
  const { always, byShard } = suites[suite];
  // The files that the gate divides are dealt separately, so that its shards are even.
  const groups = Map.groupBy(files, ({ tier }) => sharded.includes(tier));
  const due = new Set(
    shard === null ? files : [...groups.values()].flatMap((group) => deal(group)[shard - 1]),
  );
  return {
    chosen: files.filter(
      (file) => always.includes(file.tier) || (byShard.includes(file.tier) && due.has(file)),
    ),
    deferred: files.filter((file) => byShard.includes(file.tier) && !due.has(file)),
  };
}

/** Gives each file to the shard with the least work in its stage, whose lanes share the cores. */
function deal(files: readonly TestFile[]): TestFile[][] {
  const stages = lanesByStage.map((lanes) => {
    const shards = Array.from({ length: shardCount }, (): TestFile[] => []);
    // Files of a narrow lane come first, so that they do not queue in one shard.
    const narrowFirst = lanes.toSorted((one, other) => one.width - other.width);
    for (const file of narrowFirst.flatMap((lane) => filesIn(lane, files))) {
      const loads = shards.map(sumSeconds);
      present(shards[loads.indexOf(Math.min(...loads))], 'shard').push(file);
    }
    return shards;
  });
  return Array.from({ length: shardCount }, (_, at) => stages.flatMap((shards) => shards[at] ?? []));
}
