// Decides how much a tick of the mesh has to do. PURE. Waking the process costs more than a probe, so a quiet mesh makes the probes of a
// whole second in one tick.

/** The time between two ticks, and that of one turn. In a cluster of thirty, each turn probes one server, so a round takes six seconds. */
export const tickMs = 200;
/** The time between two ticks while the mesh is quiet. */
export const quietTickMs = 1_000;
/** The slow round has one turn in each tick. With fewer neighbours than this, it would save nothing. */
export const leastForSlowRound = 5;
/**
 * Beside a slow round, each agent guards the next server on the ring with a probe in every tick. It asks for help early, so a death has its
 * three witnesses as soon as in a fast round. A false alarm only costs some probes.
 */
export const guardTimeoutMs = 100;
/**
 * After this time without a tick, running probes may have timed out only because the process was paused. A quiet tick that is merely late
 * counts too. The price is that failures of running probes are ignored, and are found in the next round.
 */
const pauseMs = 1_200;

/** Returns the number of turns in the `gapMs` since the last tick. Turns that a pause has skipped are not made up for. */
export function turnsIn(gapMs: number): number {
  return Math.round(Math.min(gapMs, quietTickMs) / tickMs);
}

export function isPause(gapMs: number): boolean {
  return gapMs >= pauseMs;
}
