// What queries are answered from.
import type { ListedFinding } from '../../shared/model/findings/finding.ts';
import type { Decision } from '../../shared/model/policy/decision.ts';
import type { Cluster } from '../core/cluster/cluster.ts';
import type { State } from '../core/cluster/state.ts';

/** The current state and cluster, with the findings and decisions of the newest activation. */
export interface Current {
  readonly state: State;
  readonly cluster: Cluster;
  readonly findings: readonly ListedFinding[];
  readonly decisions: readonly Decision[];
  /** ms since 1970; ages are relative to this time. */
  readonly now: number;
}
