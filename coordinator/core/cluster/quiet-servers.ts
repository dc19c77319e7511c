// The sections of a quiet agent can be a minute old. They are good for findings, but nothing is ordered by them: the agents are woken
// first (loop/pace-agents.ts).
import type { Cluster, ClusterServer } from './cluster.ts';

/** Clients are woken too, but must not be able to hold back a plan. */
export function quietServers({ servers }: Pick<Cluster, 'servers'>): ClusterServer[] {
  return servers.filter(({ isFresh, role, state }) => state.report.isQuiet && isFresh && role !== 'client');
}
