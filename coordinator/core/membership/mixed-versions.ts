// GlusterFS 11 cannot copy the configuration of a volume from version 10, as glusterd otherwise does when it joins or returns to a pool.
import { memoize } from '../../../shared/lib/memoize.ts';
import { isAtLeast11 } from '../../../shared/model/gluster.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { type Member, membersAmong } from '../cluster/members.ts';
import type { PoolServer } from './peer-names.ts';

export const upgradeAdvice =
  'follow /usr/share/doc/mortar-cli/guide/gluster-upgrade.md on the coordinator host';

/** Why `joining` would be left without the volumes of `member`; null if it would not, has volumes already, or a version is unknown. */
export function whyTooNewToJoin(joining: PoolServer, member: PoolServer): string | null {
  const [own, pool] = [joining.gluster, member.gluster];
  if (own === null || pool === null || own.volumes.length > 0 || pool.volumes.length === 0) return null;
  if (!isAtLeast11(own.version) || isAtLeast11(pool.version)) return null;
  return `GlusterFS ${own.version} on ${joining.name} cannot copy the volumes of ${member.name}, which runs ${pool.version}: to upgrade the pool first, ${upgradeAdvice}`;
}

/** Why a volume that is created on `server` would differ between the servers at once; null if it would not. */
export function whyNewVolumeDiverges({ servers }: Cluster, server: ServerName): string | null {
  return inMixedPools(membersAmong(servers)).some(({ name }) => name === server)
    ? `the pool runs both GlusterFS 10 and 11, which store a new volume differently: to finish the upgrade first, ${upgradeAdvice}`
    : null;
}

/** The members of pools that have both versions. */
export const inMixedPools = memoize((members: readonly Member[]): readonly Member[] => {
  const isNew = new Map(members.map(({ gluster }) => [gluster.uuid, isAtLeast11(gluster.version)]));
  if (new Set(isNew.values()).size < 2) return [];
  return members.filter(({ gluster }) =>
    gluster.peers.some(({ uuid }) => isNew.get(uuid) === !isNew.get(gluster.uuid)),
  );
});
