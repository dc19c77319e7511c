// The servers with a glusterd. Each lists all peers and volumes, so reading all of them costs the square of the size of the pool. These
// lists stay the same objects until a glusterd has news, which makes them the key for `memoize` of such work.

import { memoize } from '../../../shared/lib/memoize.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import type { Gluster } from '../../../shared/model/report/gluster.ts';
import type { ClusterServer } from './cluster.ts';
import { stableList } from './stable-list.ts';

export interface ReportingMember extends Pick<ClusterServer, 'name' | 'role' | 'isFresh'> {
  readonly gluster: Gluster;
}

/** Those of `servers` that have a glusterd, online or not, in the same order. */
export const allMembersAmong = memoize((servers: readonly ClusterServer[]): readonly ReportingMember[] =>
  stableList(
    servers.flatMap(({ gluster, name, role, isFresh }) =>
      gluster === null ? [] : memberOf(gluster, name, role, isFresh),
    ),
  ),
);

/** The online servers that have a glusterd. */
export function membersAmong(servers: readonly ClusterServer[]): readonly ReportingMember[] {
  return onlineAmong(allMembersAmong(servers));
}

const onlineAmong = memoize((members: readonly ReportingMember[]) =>
  members.filter(({ isFresh }) => isFresh),
);

const memberOf = memoize(
  (gluster: Gluster, name: ServerName, role: ClusterServer['role'], isFresh: boolean): ReportingMember => ({
    name,
    role,
    isFresh,
    gluster,
  }),
);
