// Who is alive: a process that reads, and not one of which a thread hangs or the reading fails.
import { expect, test } from 'vitest';
import { createProofOfLife } from '../../../agent/privileged/prove-alive.ts';
import { recordLog } from '../../support/log-recorder.ts';
import { createManualClock } from '../../support/manual-clock.ts';

const cases = [
  ['reads: alive at once and each 10s', async () => 'mounts', 4, 0],
  ['waits for a thread: nothing is said', () => new Promise(() => {}), 0, 0],
  ['cannot read: that is logged, and tried again', () => Promise.reject(new Error('EIO')), 0, 4],
] as const;

test.each(cases)('a process that %s', async (_, readMounts, proofs, warnings) => {
  const clock = createManualClock();
  const { log, records } = recordLog();
  const said: string[] = [];
  const proof = createProofOfLife({ clock, log, readMounts, notifyWatchdog: () => said.push('alive') });
  proof.start();
  await clock.advance(30_000);
  expect([said.length, records.length]).toEqual([proofs, warnings]);
});
