// Proves to systemd that this process works, because it is idle most of the time. The proof needs the event loop and a free thread, as
// every verb does. Failed disks may have used up the threads.
import { access } from 'node:fs/promises';
import { describeError } from '../../../shared/lib/errors.ts';
import type { Clock } from '../../../shared/runtime/clock.ts';
import type { Log } from '../../../shared/runtime/log.ts';
import { createPeriodic, type Periodic } from '../../../shared/runtime/periodic.ts';

/** systemd is notified three times within the limit of two minutes, and the last proof must not be much older. */
const everyMs = 10_000;

/** Resolves when a thread of the pool has made a call that needs no disk. */
export function probeThreadPool(): Promise<void> {
  return access('/proc/self');
}

/** Calls `notifyWatchdog` after each successful `probe`, once `start` was called. */
export function createProofOfLife(edges: {
  clock: Clock;
  log: Log;
  probe: () => Promise<unknown>;
  notifyWatchdog: () => void;
}): Periodic {
  const { clock, log, probe, notifyWatchdog } = edges;
  return createPeriodic({
    clock,
    periodMs: everyMs,
    task: () => probe().then(notifyWatchdog),
    onError: (error) => log.warn({ error: describeError(error) }, 'cannot check the threads of this process'),
  });
}
