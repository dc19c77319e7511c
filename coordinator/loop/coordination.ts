// The interface of the loop for the API and other callers. Queries are answered from memory. Changes are saved durably before the call
// returns, so a crash cannot undo an acknowledged change.

import type { ListedFinding } from '../../shared/model/findings/finding.ts';
import type { Decision } from '../../shared/model/policy/decision.ts';
import type { Clock } from '../../shared/runtime/clock.ts';
import type { Cluster } from '../core/cluster/cluster.ts';
import type { State } from '../core/cluster/state.ts';
import type { createCoordination } from './create-coordination.ts';
import type { LiveChange, LiveState } from './live-state.ts';

/** The current state and cluster, with the findings and decisions of the newest activation. */
export interface Snapshot {
  readonly state: State;
  readonly cluster: Cluster;
  readonly findings: readonly ListedFinding[];
  readonly decisions: readonly Decision[];
  /** ms since 1970; ages are relative to this time. */
  readonly now: number;
}

export type Coordination = ReturnType<typeof createCoordination>;

/** What the handlers of requests need. */
export interface RequestEdges {
  readonly live: Pick<LiveState, 'view'>;
  readonly clock: Clock;
  /** Saves the change durably, applies it in memory, and requests an activation. */
  readonly commit: (change: LiveChange) => void;
}
