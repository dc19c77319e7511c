// Decides when the agent is quiet, and so looks less often (observe/pace.ts). It needs two minutes without news, and the permission of the
// coordinator.
import type { Clock } from '../shared/runtime/clock.ts';

/** Longer than the grace periods in which the coordinator expects a second look at a brief problem. */
export const quietAfterMs = 120_000;
/** The coordinator repeats its permission every 30 s, and one message may be lost. */
const permissionMs = 75_000;

export interface Quiet {
  /** Stays true after `wake` until everything was read again. */
  isQuiet(): boolean;
  permit(): void;
  /** Call on any news. */
  wake(): void;
  /** Call before each periodic report, which is the only time at which the quiet begins. Returns whether all sections must be read. */
  beginRound(): boolean;
}

interface QuietEdges {
  clock: Clock;
  onQuiet: () => void;
  /** Repeats every observation. Never throws. */
  renew: () => Promise<unknown>;
  onRenewed: () => void;
}

export function createQuiet({ clock, onQuiet, renew, onRenewed }: QuietEdges): Quiet {
  let state: 'awake' | 'quiet' | 'waking' = 'awake';
  let newsAt = clock.elapsed();
  let permittedAt = Number.NEGATIVE_INFINITY;
  let isFullRound = true;

  function wake(): void {
    newsAt = clock.elapsed();
    if (state !== 'quiet') return;
    state = 'waking';
    void renew().then(() => {
      state = 'awake';
      onRenewed();
    });
  }

  return {
    isQuiet: () => state !== 'awake',
    permit() {
      permittedAt = clock.elapsed();
    },
    wake,
    beginRound() {
      const now = clock.elapsed();
      const mayBeQuiet = now - newsAt >= quietAfterMs && now - permittedAt < permissionMs;
      isFullRound = state !== 'quiet' || !isFullRound;
      if (state === 'quiet' && !mayBeQuiet) wake();
      if (state === 'awake' && mayBeQuiet) {
        state = 'quiet';
        onQuiet();
      }
      return isFullRound;
    },
  };
}
