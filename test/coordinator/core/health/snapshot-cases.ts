// What the finding about snapshots follows from.
import { stateWithSnapshots } from '../../../support/clusters/volume-snapshots.ts';
import { type findingCases, found } from './finding-cases.ts';

export const snapshotCases: typeof findingCases = [
  [
    'a schedule of snapshots for a volume that is only monitored',
    () =>
      found(stateWithSnapshots([], { policies: { vol1: { mode: 'off' } } })).filter(
        ([code]) => code !== 'two-copies',
      ),
    [
      [
        'snapshots-overdue',
        'vol1',
        'the snapshots of vol1 are behind their schedule: its policy has mode=off',
      ],
    ],
  ],
];
