// A server that joins with slots offers them for bricks, so it belongs into the pool. It is declared as if one of its disks had been added.
import { declarationProblems } from '../../../shared/model/declared/declaration-problems.ts';
import { type DeclaredCluster, emptyCluster } from '../../../shared/model/declared/declared-cluster.ts';
import { seen } from '../../../shared/model/report/section.ts';
import type { Cluster, ClusterServer } from '../cluster/cluster.ts';
import { slotsOfServer } from '../cluster/cluster-index.ts';
import type { State } from '../cluster/state.ts';
import { isInPool, largestPool, retiredSince } from '../goals/plan-pool.ts';
import { withServers } from './declare-disks.ts';

/** The declaration with those of `candidates` that offer slots, and with their pool; null if there are none, or not exactly one pool. */
export function declareNewcomers(
  state: State,
  cluster: Cluster,
  candidates: readonly ClusterServer[],
): DeclaredCluster | null {
  const retired = new Set([
    ...retiredSince(state),
    ...(state.intent.retired ?? []).map(({ server }) => server),
  ]);
  const newcomers = candidates.filter(
    ({ name, role, isFresh }) =>
      role === 'server' && isFresh && !retired.has(name) && slotsOfServer(cluster, name).length > 0,
  );
  if (newcomers.length === 0 || state.intent.isFrozen || isDeclarationLost(state, cluster)) return null;
  const pool = largestPool(state, cluster);
  const isOnlyPool = cluster.servers.every(
    (server) => pool.includes(server) || retired.has(server.name) || !isInPool(server),
  );
  if (pool.length === 0 || !isOnlyPool) return null;
  const before = state.declaration?.cluster ?? emptyCluster;
  const joined = withServers(before, newcomers, cluster);
  const declared = withServers(joined, pool, cluster);
  return joined === before || declarationProblems(declared).length > 0 ? null : declared;
}

/** A new one would take the mounts and the firewall rules of the lost one from the servers. */
function isDeclarationLost({ declaration, configurations, own }: State, { servers }: Cluster): boolean {
  const hasUnknown = ({ name, state: { report } }: ClusterServer): boolean =>
    !configurations.has(name) && (seen(report.sections.configuration)?.generation ?? 0) > 0;
  return (
    declaration === null &&
    (own.leftOut.some(({ kind }) => kind === 'declaration') || servers.some(hasUnknown))
  );
}
