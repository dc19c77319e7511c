// The interface of the loop for the API and other callers. Queries are answered from memory. Changes are saved durably before the call
// returns, so a crash cannot undo an acknowledged change.

import type { ListedFinding } from '../../shared/model/findings/finding.ts';
import type { Decision } from '../../shared/model/policy/decision.ts';
import type { Cluster } from '../core/cluster/cluster.ts';
import type { State } from '../core/cluster/state.ts';
import type { createCoordination } from './create-coordination.ts';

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
