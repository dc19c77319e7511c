// Proves to systemd that this process works, because it is idle most of the time. It reads the machine's mounts every few seconds, as every
// verb does first. This needs the event loop and a free thread, which failed disks may have used up.

import { describeError } from '../../shared/lib/errors.ts';
import type { Clock } from '../../shared/runtime/clock.ts';
import type { Log } from '../../shared/runtime/log.ts';
import { createPeriodic, type Periodic } from '../../shared/runtime/periodic.ts';

/** systemd is notified three times within the limit of two minutes, and the last proof must not be much older. */
const everyMs = 10_000;

/** Calls `notifyWatchdog` after each successful read, once `start` was called. */
export function createProofOfLife(edges: {
  clock: Clock;
  log: Log;
  readMounts: () => Promise<unknown>;
  notifyWatchdog: () => void;
}): Periodic {
  const { clock, log, readMounts, notifyWatchdog } = edges;
  return createPeriodic({
    clock,
    periodMs: everyMs,
    task: () => readMounts().then(notifyWatchdog),
    onError: (error) => log.warn({ error: describeError(error) }, 'cannot read the mounts of this host'),
  });
}
