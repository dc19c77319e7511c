// Finds pools that run both GlusterFS 10 and 11. Version 11 cannot copy the configuration of a volume from version 10.

import { memoize } from '../../../shared/lib/memoize.ts';
import { followUpgradeGuide } from '../../../shared/model/findings/catalogue/mixed-versions.ts';
import { isAtLeast11 } from '../../../shared/model/report/gluster-version.ts';
import type { Cluster, ClusterServer } from '../cluster/cluster.ts';
import { allMembersAmong, type ReportingMember } from '../cluster/members.ts';

/** Why `joining` would be left without the volumes of `member`; null if it would not, has volumes already, or a version is unknown. */
export function whyTooNewToJoin(
  joining: Pick<ClusterServer, 'name' | 'gluster'>,
  member: Pick<ClusterServer, 'name' | 'gluster'>,
): string | null {
  const [own, pool] = [joining.gluster, member.gluster];
  if (own === null || pool === null || own.volumes.length > 0 || pool.volumes.length === 0) return null;
  if (!isAtLeast11(own.version) || isAtLeast11(pool.version)) return null;
  return `GlusterFS ${own.version} on ${joining.name} cannot copy the volumes of ${member.name}, which runs ${pool.version}: to upgrade the pool first, ${followUpgradeGuide}`;
}

/** The names of the servers whose pool runs both versions. An offline server counts with its last report. */
export function inMixedPools(servers: Cluster['servers']): ReadonlySet<string> {
  return mixedAmong(allMembersAmong(servers));
}

const mixedAmong = memoize((members: readonly ReportingMember[]): ReadonlySet<string> => {
  const isNew = new Map(members.map(({ gluster }) => [gluster.uuid, isAtLeast11(gluster.version)]));
  if (new Set(isNew.values()).size < 2) return new Set();
  const mixed = members.filter(({ gluster }) =>
    gluster.peers.some(({ uuid }) => isNew.get(uuid) === !isNew.get(gluster.uuid)),
  );
  return new Set(mixed.map(({ name }) => name));
});
