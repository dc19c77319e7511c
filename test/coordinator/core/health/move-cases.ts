// What the guards of moves find.
import type { DoubtfulFile } from '../../../../shared/model/report/moves.ts';
import { volumeIdOf } from '../../../support/clusters/build-gluster.ts';
import { buildState, morning } from '../../../support/clusters/cluster-builder.ts';
import { uneven } from '../../../support/plans/rebalance-in-flight.ts';
import { type findingCases, found } from './finding-cases.ts';

function foundWithDoubts(volume: string): [string, string, string][] {
  const file = (path: string, doubt: DoubtfulFile['doubt']) => ({
    doubtfulFiles: [{ volumeId: volumeIdOf(volume), move: 'plan.2', path, doubt, at: morning }],
  });
  const moves = { gluster1: file('a/b', 'touched'), gluster2: file('c', 'differs') };
  return found(buildState({ ...uneven, moves })).filter(([code]) => code === 'files-doubtful');
}

export const moveCases: typeof findingCases = [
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
];
