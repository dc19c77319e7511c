// Simulated years of a volume on unequal disks that fills at varying speed, and unevenly: how much clients could not write although the
// volume had space, and how much was moved to avoid that. The default of mode auto, beside a policy that moves files without approval.
import * as fc from 'fast-check';
import { dayMs } from '../../shared/lib/time.ts';
import {
  anyWeeks,
  autoPolicy,
  liveAYear,
  movingPolicy,
  type Week,
  type Year,
} from '../coordinator/core/balance/live-a-year.ts';
import { TiB } from '../coordinator/core/what-if/describe.ts';
import type { Bench, BenchRow } from './bench.ts';

const years = 10;
const seed = 1;

type Figures = (years: readonly Year[]) => number[];

const total =
  (key: 'unwrittenBytes' | 'refusedBytes'): Figures =>
  (all) => [all.reduce((sum, one) => sum + one[key], 0) / TiB];
const moved: Figures = (all) => all.map((one) => one.movedBytes / one.writtenBytes);

const cases = [
  { group: 'only new files', isAppending: false, isApproving: true },
  { group: 'appends, approval after a day', isAppending: true, isApproving: true },
  { group: 'appends, no approval', isAppending: true, isApproving: false },
] as const;

export const year: Bench = {
  name: 'year',
  question: 'Which writes fail in a year, and how much moves, if files move only with approval?',
  async run(say) {
    const samples = await fc.sample(anyWeeks, { numRuns: years, seed });
    return cases.flatMap((each) => {
      say(`  ${each.group}`);
      return rowsOf(each, samples);
    });
  },
};

function rowsOf(
  { group, isAppending, isApproving }: (typeof cases)[number],
  samples: readonly Week[][],
): BenchRow[] {
  // One subvolume holds the files that are appended to all year.
  const weeks = samples.map((each, index) =>
    each.map((week) => ({ ...week, hot: index % 3, extra: isAppending ? week.extra : 0 })),
  );
  const mine = weeks.map((each) => liveAYear(each, autoPolicy, isApproving ? dayMs : Infinity));
  const theirs = weeks.map((each) => liveAYear(each, movingPolicy));
  const row = (what: string, unit: string, figuresOf: Figures, isNoneWanted: boolean): BenchRow => ({
    group,
    what,
    samples: { unit, values: figuresOf(mine) },
    besides: { what: 'balance.mode=auto', samples: { unit, values: figuresOf(theirs) } },
    goal: isNoneWanted ? { sentence: 'none', isMet: figuresOf(mine).every((value) => value === 0) } : null,
  });
  const values = mine.flatMap(({ noticeDays }) => noticeDays ?? []);
  const notice: BenchRow = {
    group,
    what: 'from the proposal to the first failed append',
    samples: { unit: 'days', values },
    besides: { what: 'the time for an approval', samples: { unit: 'days', values: [1] } },
    goal: { sentence: 'at least a day', isMet: values.every((days) => days >= 1) },
  };
  return [
    row('new files that failed', 'TiB in all', total('unwrittenBytes'), true),
    ...(isAppending ? [row('appends that failed', 'TiB in all', total('refusedBytes'), isApproving)] : []),
    row('moved', 'bytes per byte written', moved, !isAppending || !isApproving),
    ...(values.length > 0 ? [notice] : []),
  ];
}
