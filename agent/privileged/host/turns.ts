// Runs tasks one at a time in order of arrival, with a limit on waiting tasks. glusterd's own lock has no queue, and a server must never
// run two changes at once.
import { createInTurn } from '../../../shared/lib/in-turn.ts';

export interface Turns {
  /** Runs `work` after all earlier tasks have ended; null if too many are waiting. */
  take<T>(work: () => Promise<T>): Promise<T> | null;
  /** Resolves when no task is running or waiting. */
  idle(): Promise<void>;
}

/** Allows at most `limit` running and waiting tasks. */
export function createTurns(limit: number): Turns {
  const inTurn = createInTurn();
  let taken = 0;
  return {
    take(work) {
      if (taken >= limit) return null;
      taken += 1;
      return inTurn(work).finally(() => {
        taken -= 1;
      });
    },
    async idle() {
      while (taken > 0) await inTurn(() => {});
    },
  };
}
