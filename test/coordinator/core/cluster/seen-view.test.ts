// How views add up to what the coordinator knows.
import { expect, test } from 'vitest';
import { mergeView } from '../../../../coordinator/core/cluster/seen-view.ts';
import type { Reading, View } from '../../../../shared/model/mesh/view.ts';
import type { ServerName } from '../../../../shared/model/names.ts';

function view(sequence: number, readings: [string, Reading['reach']][], rest: Partial<View> = {}): View {
  return {
    server: 'g1' as ServerName,
    run: 'a-random-name',
    sequence,
    sentAt: 0,
    isFull: false,
    roster: null,
    slowness: 0,
    readings: readings.map(([server, reach]) => ({
      server: server as ServerName,
      address: null,
      reach,
      result: 'open',
      probedAgoMs: 100,
      answeredAgoMs: 300,
      helpers: { reached: 0, failed: 0 },
      open: [],
      closed: [],
    })),
    ...rest,
  };
}

const known = () =>
  mergeView(
    null,
    view(
      1,
      [
        ['g2', 'answers'],
        ['g3', 'answers'],
      ],
      { isFull: true },
    ),
    10_000,
  );
const reaches = (seen: ReturnType<typeof mergeView>) =>
  [...(seen?.readings ?? [])].map(([name, { reach }]) => `${name} ${reach}`);

test('ages become times of the coordinator', () => {
  expect(known()?.readings.get('g2' as ServerName)).toMatchObject({ probedAt: 9_900, answeredAt: 9_700 });
});

test('a change is put on top, a full view takes the place of everything', () => {
  expect(reaches(mergeView(known(), view(2, [['g3', 'unreachable']]), 11_000))).toEqual([
    'g2 answers',
    'g3 unreachable',
  ]);
  expect(reaches(mergeView(known(), view(2, [['g3', 'answers']], { isFull: true }), 11_000))).toEqual([
    'g3 answers',
  ]);
});

test('a view that was overtaken is not taken, and a new run of the agent starts again', () => {
  expect(mergeView(known(), view(1, [['g3', 'unreachable']]), 11_000)).toBe(null);
  expect(reaches(mergeView(known(), view(0, [['g3', 'suspect']], { run: 'another-name' }), 11_000))).toEqual([
    'g3 suspect',
  ]);
});
