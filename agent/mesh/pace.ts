// Decides how often the mesh acts. PURE. Waking the process costs more than a probe, so a mesh without a problem makes the probes of a
// whole second at once. Each server is still probed as often.

/** The time of one turn. In a cluster of thirty, each turn probes one server, so a round takes six seconds. */
export const tickMs = 200;
/** The time between two ticks while the mesh is quiet. */
export const quietTickMs = 1_000;
/** A tick that is later than this means that the process was paused and may have missed responses. */
const pauseMs = 1_000;

export interface Tick {
  /** Number of turns since the last tick. Turns that a pause has skipped are not made up for. */
  readonly turns: number;
  /** Time since the last tick if the process was paused, else 0. */
  readonly pausedMs: number;
}

export interface LastTick {
  readonly at: number;
  readonly wasQuiet: boolean;
}

/** Returns what a tick at `now` has to do. `last` is null for the first one. */
export function tickAfter(last: LastTick | null, now: number): Tick {
  if (last === null) return { turns: 1, pausedMs: 0 };
  const gapMs = now - last.at;
  const plannedMs = last.wasQuiet ? quietTickMs : tickMs;
  return {
    turns: Math.round(Math.min(gapMs, plannedMs) / tickMs),
    pausedMs: gapMs >= plannedMs + pauseMs ? gapMs : 0,
  };
}
