// The servers with a glusterd, without what beats change. Between two reports they are the same objects in successive clusters, so what
// follows from them is found only once.

import { memoize, memoizeLast } from '../../../shared/lib/memoize.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import type { Gluster } from '../../../shared/model/report/gluster.ts';
import type { ClusterServer } from './cluster.ts';
import { collectReported, type ReportedServer } from './collect-reported.ts';

export interface Member extends Pick<ClusterServer, 'name' | 'role' | 'isFresh'> {
  readonly gluster: Gluster;
}

/** Those of `servers` that have a glusterd, online or not, in the same order. */
export const allMembersAmong = memoize(
  collectReported(
    ({ gluster, name, role, isFresh }: ReportedServer) => gluster && memberOf(gluster, name, role, isFresh),
  ),
);

/** The online servers that have a glusterd. */
export function membersAmong(servers: readonly ClusterServer[]): readonly Member[] {
  return onlineAmong(allMembersAmong(servers));
}

const onlineAmong = memoize((members: readonly Member[]) => members.filter(({ isFresh }) => isFresh));

const memberOf = memoizeLast(
  (gluster: Gluster, name: ServerName, role: ClusterServer['role'], isFresh: boolean): Member => ({
    name,
    role,
    isFresh,
    gluster,
  }),
);
