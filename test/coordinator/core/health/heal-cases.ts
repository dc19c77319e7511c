// Pending heals that waiting does not end.
import {
  brickOn,
  disputed,
  gfidOf,
  inspectedState,
  nameless,
} from '../../../support/reports/inspected-state.ts';
import { found } from './finding-cases.ts';

type Told = [code: string, subject: string, sentence: string];

const pair: Told = ['two-copies', 'vol1', 'vol1 has two copies of each file and no arbiter'];

export const healCases: [string, () => Told[], Told[]][] = [
  [
    'a split-brain behind a backlog',
    () => found(inspectedState(disputed, {}, { pendingHeals: 50_000 })),
    [
      ['split-brain', 'vol1', 'vol1 has at least 1 entry in split-brain: /a'],
      ['heals-waiting', 'vol1', `vol1 has pending heals on ${brickOn(1)} and ${brickOn(2)}`],
      pair,
    ],
  ],
  [
    'a marked file without a name',
    () => found(inspectedState(nameless)),
    [
      ['heals-stuck', 'vol1', `vol1 has 1 entry that cannot heal: <gfid:${gfidOf(2)}>`],
      ['heals-waiting', 'vol1', `vol1 has pending heals on ${brickOn(1)}`],
      pair,
    ],
  ],
];
