// What a waiting command prints in the course of time.
import { expect, test } from 'vitest';
import {
  nothingShown,
  type Progress,
  passingMs,
  remindMs,
  tellPhase,
} from '../../../coordinator/cli/progress-lines.ts';

type Moment = Progress & { afterMs?: number };

const gap = { phase: 'waiting', isGap: true };
const stuck = { ...gap, reason: 'gluster3 is offline' };
const moving = (detail: string, afterMs: number) => ({ phase: 'move', detail, afterMs });

test.each<[string, Moment[], string[]]>([
  [
    'gaps between phases have one line',
    [gap, { phase: 'a' }, gap, { phase: 'b' }, gap],
    ['waiting', 'a', 'b'],
  ],
  [
    'reasons that pass are left out',
    [stuck, { ...gap, reason: 'not mounted', afterMs: passingMs }, { ...stuck, afterMs: passingMs }],
    ['waiting'],
  ],
  [
    'a reason that lasts is shown once, under its phase',
    [gap, { phase: 'a' }, stuck, { ...stuck, afterMs: passingMs }, { ...stuck, afterMs: passingMs }],
    ['waiting', 'a', 'waiting', '  Reason: gluster3 is offline'],
  ],
  [
    'long work is reported now and then, if it has advanced',
    [moving('1%', 0), moving('2%', 1), moving('3%', remindMs), moving('3%', remindMs), moving('4%', 1)],
    ['move', '  3%', '  4%'],
  ],
])('%s', (_, moments, expected) => {
  let [shown, now] = [nothingShown, 0];
  const lines = moments.flatMap(({ afterMs = 1_000, ...progress }) => {
    now += afterMs;
    const told = tellPhase(shown, progress, { now, isLive: false });
    shown = told.shown;
    return told.lines;
  });
  expect(lines).toEqual(expected);
});
