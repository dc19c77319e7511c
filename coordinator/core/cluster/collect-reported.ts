// Derives lists from the reports of the servers. A server sends thirty beats for each report, and none of them changes these lists.
import { memoizeLast } from '../../../shared/lib/memoize.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import type { Gluster } from '../../../shared/model/report/gluster.ts';
import type { Report } from '../../../shared/model/report/report.ts';
import type { ClusterServer } from './cluster.ts';
import { collectChanged, searchChanged } from './collect-changed.ts';
import type { Role } from './role.ts';

/** A server without the values that beats and views change. */
export interface ReportedServer extends Pick<ClusterServer, 'name' | 'role' | 'isFresh' | 'gluster'> {
  readonly report: Report;
}

/** `collectChanged` for a `pick` that needs no beats. */
export function collectReported<O extends readonly unknown[], V>(
  pick: (server: ReportedServer, ...others: O) => V | null,
): (servers: readonly ClusterServer[], ...others: O) => readonly V[] {
  const collect = collectChanged(pick);
  return (servers, ...others) => collect(withoutBeats(servers), ...others);
}

/** `searchChanged` for a `search` that needs no beats. */
export function searchReported<O extends readonly unknown[], V>(
  search: (server: ReportedServer, ...others: O) => readonly V[],
): (servers: readonly ClusterServer[], ...others: O) => V[] {
  const collect = searchChanged(search);
  return (servers, ...others) => collect(withoutBeats(servers), ...others);
}

const withoutBeats = collectChanged(({ state, name, role, isFresh, gluster }: ClusterServer) =>
  toReported(state.report, name, role, isFresh, gluster),
);

const toReported = memoizeLast(
  (
    report: Report,
    name: ServerName,
    role: Role,
    isFresh: boolean,
    gluster: Gluster | null,
  ): ReportedServer => ({ name, role, isFresh, gluster, report }),
);
