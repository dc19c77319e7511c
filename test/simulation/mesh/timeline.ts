// Simulated time in whole ms, with events in order of time and request. The mesh uses no promises, so hours of a thousand agents take
// seconds.

export interface Timeline {
  now(): number;
  after(delayMs: number, work: () => void): void;
  /** Advances the time by `ms`. */
  pass(ms: number): void;
}

/** Creates a timeline that starts at `startMs`. */
export function createTimeline(startMs: number): Timeline {
  const due = new Map<number, (() => void)[]>();
  let now = startMs;
  return {
    now: () => now,
    after(delayMs, work) {
      const at = now + Math.max(1, Math.ceil(delayMs));
      const list = due.get(at);
      if (list === undefined) due.set(at, [work]);
      else list.push(work);
    },
    pass(ms) {
      for (const until = now + ms; now < until;) {
        now += 1;
        const list = due.get(now);
        if (list === undefined) continue;
        due.delete(now);
        for (const work of list) work();
      }
    },
  };
}
