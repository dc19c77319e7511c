// The watchdog is notified only while a thread is free.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { createProofOfLife } from '../../../../agent/privileged/host/prove-alive.ts';
import { recordLog } from '../../../support/runtime/log-recorder.ts';
import { createManualClock } from '../../../support/runtime/manual-clock.ts';

const cases = [
  ['has a free thread: alive at once and each 10s', async () => {}, 4, 0],
  ['waits for a thread: nothing is said', () => new Promise(() => {}), 0, 0],
  ['fails the check: that is logged, and tried again', () => Promise.reject(new Error('EIO')), 0, 4],
] as const;

test.each(cases)('a process that %s', async (_, probe, proofs, warnings) => {
  const clock = createManualClock();
  const { log, records } = recordLog();
  const said: string[] = [];
  const proof = createProofOfLife({ clock, log, probe, notifyWatchdog: () => said.push('alive') });
  proof.start();
  await clock.advance(30_000);
  expect([said.length, records.length]).toEqual([proofs, warnings]);
});

test('the proof waits while all threads hang', () => {
  const cwd = mkdtempSync(join(tmpdir(), 'mortar-alive-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  execFileSync('mkfifo', ['disk'], { cwd });
  // Opening a FIFO blocks the only thread until the other end is opened.
  const script = `
    import { open, openSync } from 'node:fs';
    import { probeThreadPool } from '${new URL('../../../../agent/privileged/host/prove-alive.ts', import.meta.url)}';
    open('disk', 'r', () => {});
    probeThreadPool().then(() => console.log('alive'));
    setTimeout(() => { console.log('released'); openSync('disk', 'w'); }, 50);`;
  const env = { ...process.env, UV_THREADPOOL_SIZE: '1' };
  const output = execFileSync(process.execPath, ['--input-type=module', '--eval', script], { cwd, env });
  expect(`${output}`).toBe('released\nalive\n');
});
