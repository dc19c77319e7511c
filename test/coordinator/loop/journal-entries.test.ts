// What an activation writes into the journal of what it decided; the lines of plans are read in the API's tests.
import { expect, test } from 'vitest';
import { journalEntries } from '../../../coordinator/loop/journal-entries.ts';
import type { VolumeName } from '../../../shared/model/names.ts';
import type { Decision, DecisionKind } from '../../../shared/model/policy/decision.ts';
import { decisionWords } from '../../../shared/model/volume/volume-words.ts';

const conclusion = {
  findings: [],
  plans: [],
  orders: [],
  ordersToSend: [],
  crossedSince: new Map(),
  emergencySince: new Map(),
  missingSince: {},
  configurations: [],
  bundles: [],
  behindSince: new Map(),
  wakeAt: null,
};

test.each<[before: DecisionKind | null, after: DecisionKind, isTold: boolean]>([
  ['nothing-to-do', 'waiting', true],
  ['waiting', 'blocked', true],
  ['blocked', 'nothing-to-do', true],
  ['waiting', 'waiting', false],
  [null, 'blocked', true],
  [null, 'nothing-to-do', false],
  [null, 'off', false],
])('after %s, the decision %s is told: %s', (before, after, isTold) => {
  const decisions = before === null ? [] : [decision(before)];
  const reconciliation = { ...conclusion, decisions: [decision(after)] };
  const entries = journalEntries({ plans: new Map(), decisions }, reconciliation, 7);
  // What the sentence says already is not said again.
  const message = `${decisionWords[after]}: vol1 has 10% free; it is early`;
  expect(entries).toEqual(isTold ? [{ at: 7, plan: null, volume: 'vol1', event: 'decided', message }] : []);
});

function decision(kind: DecisionKind): Decision {
  const volume = 'vol1' as VolumeName;
  return {
    volume,
    kind,
    sentence: 'vol1 has 10% free',
    reasons: ['10% free', 'it is early'],
    plan: null,
  };
}
