// GlusterFS 11 cannot copy the configuration of a volume from version 10, as glusterd otherwise does when it joins or returns to a pool.
import { memoize } from '../../../shared/lib/memoize.ts';
import { type Gluster, isAtLeast11 } from '../../../shared/model/gluster.ts';
import type { Member } from '../cluster/members.ts';

export const upgradeAdvice =
  'follow /usr/share/doc/mortar-cli/guide/gluster-upgrade.md on the coordinator host';

/** Whether `joining` would be left without the volumes of `member`. */
export function cannotCopyVolumes(joining: Gluster, member: Gluster): boolean {
  return member.volumes.length > 0 && isAtLeast11(joining.version) && !isAtLeast11(member.version);
}

/** The members of pools that have both versions. */
export const inMixedPools = memoize((members: readonly Member[]): readonly Member[] => {
  const isNew = new Map(members.map(({ gluster }) => [gluster.uuid, isAtLeast11(gluster.version)]));
  if (new Set(isNew.values()).size < 2) return [];
  return members.filter(({ gluster }) =>
    gluster.peers.some(({ uuid }) => isNew.get(uuid) === !isNew.get(gluster.uuid)),
  );
});
