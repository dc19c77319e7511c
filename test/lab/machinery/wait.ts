// Polls states of the kernel and systemd that have no notification.
import { setTimeout as delay } from 'node:timers/promises';
import { MortarError } from '../../../shared/lib/errors.ts';
import { pollingPause } from '../../support/runtime/polling-pause.ts';

/** The shortest pause: short compared to a server's boot (1 s), long compared to one check (a few ms). */
const betweenLooksMs = 20;

/**
 * Resolves with the result of `look` once it is neither null nor false. Throws `command-timed-out` with the name `what` after `timeoutMs`.
 */
export async function waitFor<T extends NonNullable<unknown>>(
  what: string,
  timeoutMs: number,
  look: () => Promise<T | null | false> | T | null | false,
): Promise<T> {
  const beganAt = performance.now();
  for (;;) {
    const seen = await look();
    if (seen !== null && seen !== false) return seen;
    const waitedMs = performance.now() - beganAt;
    if (waitedMs > timeoutMs) {
      throw new MortarError('command-timed-out', `waited ${timeoutMs} ms in vain for ${what}`);
    }
    await delay(pollingPause(waitedMs, betweenLooksMs));
  }
}

/** The same, synchronously, for teardown. Returns true once `look` is true, or false after `timeoutMs`. */
export function waitUntilSync(look: () => boolean, timeoutMs: number): boolean {
  const endMs = performance.now() + timeoutMs;
  const neverNotified = new Int32Array(new SharedArrayBuffer(4));
  while (!look()) {
    if (performance.now() > endMs) return false;
    Atomics.wait(neverNotified, 0, 0, betweenLooksMs);
  }
  return true;
}

/** A shell command that repeats `command` until it succeeds, for 30 seconds. `command` must not contain a single quote. */
export const withRetries = (command: string): string =>
  `timeout 30 sh -c 'until ${command}; do sleep 0.2; done'`;
