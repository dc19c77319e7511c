// What is found by the verification of a move.
import { dayMs } from '../../../../shared/lib/time.ts';
import type { BrickCensus } from '../../../../shared/model/report/census.ts';
import { verifiedRemoval } from '../../../support/plans/census-in-flight.ts';
import { stateOf } from '../../../support/plans/simulated-pool.ts';
import { cleanComparison } from '../../../support/reports/comparisons.ts';
import { type findingCases, found } from './finding-cases.ts';

function foundAfter(compare: Partial<BrickCensus>, laterMs = 0): [string, string, string][] {
  const { pool, spec, run } = verifiedRemoval({ compare });
  const { id } = run().plan;
  pool.now += laterMs;
  return found(stateOf(pool, spec), pool.now)
    .filter(([, , sentence]) => sentence.includes(id))
    .map(([code, subject, sentence]) => [code, subject, sentence.replace(id, 'PLAN')]);
}

const one = { count: 1, examples: ['a/b'] };
const damaged = { comparison: { ...cleanComparison, doubled: one, changed: one, directories: one } };

export const censusCases: typeof findingCases = [
  [
    'lost names, for as long as their plan is paused',
    () => foundAfter({ comparison: { ...cleanComparison, lost: { ...one, count: 9 } } }, 8 * dayMs),
    [['files-lost', 'vol1', '9 names lost (a/b, …) after the move of vol1 by PLAN, which is paused']],
  ],
  [
    'changed and doubled files',
    () => foundAfter(damaged),
    [
      [
        'files-changed',
        'vol1',
        '1 name with other permissions or attributes, or shorter (a/b) after the move of vol1 by PLAN',
      ],
      ['files-doubled', 'vol1', '1 name on several subvolumes (a/b) after the move of vol1 by PLAN'],
    ],
  ],
  ['nothing of a move that ended a week ago', () => foundAfter(damaged, 8 * dayMs), []],
  [
    'a comparison that has failed',
    () => foundAfter({ problem: 'no space' }),
    [
      [
        'move-unverified',
        'vol1',
        'cannot verify the move of vol1 by PLAN, which is paused: gluster1:/bricks/b2/vol1-2: no space',
      ],
    ],
  ],
];
