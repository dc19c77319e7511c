// What is found by the verification of a move, and by the guards of a rebalance.
import { dayMs } from '../../../../shared/lib/time.ts';
import type { BrickCensus } from '../../../../shared/model/report/census.ts';
import type { DoubtfulFile } from '../../../../shared/model/report/moves.ts';
import { volumeIdOf } from '../../../support/clusters/build-gluster.ts';
import { buildState, morning } from '../../../support/clusters/cluster-builder.ts';
import { verifiedRemoval } from '../../../support/plans/census-in-flight.ts';
import { uneven } from '../../../support/plans/rebalance-in-flight.ts';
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

function foundWithDoubts(volume: string): [string, string, string][] {
  const file = (path: string, doubt: DoubtfulFile['doubt']) => ({
    doubtfulFiles: [{ volumeId: volumeIdOf(volume), move: 'plan.2', path, doubt, at: morning }],
  });
  const moves = { gluster1: file('a/b', 'touched'), gluster2: file('c', 'differs') };
  return found(buildState({ ...uneven, moves })).filter(([code]) => code === 'files-doubtful');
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
    'the doubtful files of all servers',
    () => foundWithDoubts('vol1'),
    [
      [
        'files-doubtful',
        'vol1',
        'a rebalance of vol1 may have damaged 2 files: /a/b: a client changed it in the last moment of its move; /c: it differs after its move',
      ],
    ],
  ],
  [
    'an interrupted move, once for all bricks of its destination',
    () => {
      const own = { unsettledMoves: [{ volumeId: volumeIdOf('vol1'), message: '/a/b: a brick is down' }] };
      const state = buildState({ ...uneven, moves: { gluster1: own, gluster2: own } });
      return found(state).filter(([code]) => code === 'move-interrupted');
    },
    [
      [
        'move-interrupted',
        'vol1',
        'an interrupted move in vol1 cannot be finished or undone yet: /a/b: a brick is down',
      ],
    ],
  ],
  ['nothing of the doubtful files of a deleted volume', () => foundWithDoubts('gone'), []],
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
