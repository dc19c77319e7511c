// Estimates how slow this agent or its network is. PURE. After Lifeguard (Dadgar, Phillips, Currey, 2017): an agent that suspects servers
// which then respond, gets no responses, or was paused is probably the slow one, and gives others more time.

/** Timeouts grow to five times their value at most, because an offline server must still be found within a minute. */
export const mostSlowness = 4;
/** Number of responses in a row that lower the slowness by one. */
const answersToRecover = 3;

export interface LocalHealth {
  /** From 0 (healthy) to `mostSlowness`. */
  slowness(): number;
  /** Extends `ms` by the current slowness. */
  stretch(ms: number): number;
  failed(): void;
  succeeded(): void;
}

export function createLocalHealth(): LocalHealth {
  let slowness = 0;
  let answers = 0;
  return {
    slowness: () => slowness,
    stretch: (ms) => ms * (1 + slowness),
    failed() {
      slowness = Math.min(mostSlowness, slowness + 1);
      answers = 0;
    },
    succeeded() {
      answers += 1;
      if (answers < answersToRecover) return;
      answers = 0;
      slowness = Math.max(0, slowness - 1);
    },
  };
}
