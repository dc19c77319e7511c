// The servers with a glusterd, without what beats change. Between two reports they are the same objects in successive clusters, so what
// follows from them is found only once.
import { memoize, memoizeLast, memoizeList } from '../../../shared/lib/memoize.ts';
import type { Gluster } from '../../../shared/model/gluster.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import type { ClusterServer } from './cluster.ts';
import { collectChanged } from './collect-changed.ts';

export interface Member extends Pick<ClusterServer, 'name' | 'role'> {
  readonly gluster: Gluster;
}

/** The online ones of `servers` that have a glusterd, in the same order. */
export const membersAmong = memoize((servers: readonly ClusterServer[]): readonly Member[] =>
  sameList(membersOf(servers)),
);

const membersOf = collectChanged(({ name, role, isFresh, gluster }: ClusterServer) =>
  isFresh && gluster !== null ? memberOf(gluster, name, role) : null,
);

const sameList = memoizeList((members: readonly Member[]) => members);

const memberOf = memoizeLast(
  (gluster: Gluster, name: ServerName, role: ClusterServer['role']): Member => ({ name, role, gluster }),
);
