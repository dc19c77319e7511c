// What the finding about snapshots follows from.
import { snapshotFrom, stateWithSnapshots } from '../../../support/clusters/volume-snapshots.ts';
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
  [
    'an expired snapshot that is active',
    () =>
      found(
        stateWithSnapshots([
          snapshotFrom(2, { name: 'old', isActive: true }),
          snapshotFrom(1),
          snapshotFrom(0),
        ]),
      ).filter(([code]) => code !== 'two-copies'),
    [
      [
        'snapshot-still-active',
        'vol1',
        '1 expired snapshot of vol1 is active, and therefore not deleted: old',
      ],
    ],
  ],
];
