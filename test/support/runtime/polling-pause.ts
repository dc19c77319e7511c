// The pause between two checks of a test that waits. A check may start programs on several servers, so during a long wait, constant pauses
// would take the processors from the servers.

/** The pause adds at most this share to a wait. */
const shareOfWait = 0.05;
const longestMs = 1_000;

/** Returns the pause in ms after a check of a wait that has lasted `waitedMs` so far. */
export function pollingPause(waitedMs: number, leastMs: number): number {
  return Math.max(leastMs, Math.min(longestMs, waitedMs * shareOfWait));
}
