// What the handlers of requests need.

import type { Clock } from '../../shared/runtime/clock.ts';
import type { LiveChange, LiveState } from './live-state.ts';

export interface RequestEdges {
  readonly live: Pick<LiveState, 'view'>;
  readonly clock: Clock;
  /** Saves the change durably, applies it in memory, and requests an activation. */
  readonly commit: (change: LiveChange) => void;
}
