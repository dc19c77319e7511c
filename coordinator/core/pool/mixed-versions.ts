// What fails while a pool runs both GlusterFS 10 and 11. Version 11 cannot copy the configuration of a volume from version 10. Their bricks
// also answer some operations differently, and clients of a dispersed volume take that for damage.
import { memoize } from '../../../shared/lib/memoize.ts';
import { followUpgradeGuide } from '../../../shared/model/findings/catalogue/mixed-versions.ts';
import { isAtLeast11 } from '../../../shared/model/report/gluster.ts';
import type { Cluster, ClusterServer, ClusterVolume } from '../cluster/cluster.ts';
import { allMembersAmong, type Member } from '../cluster/members.ts';
import type { PoolServer } from './peer-names.ts';

/** Why `joining` would be left without the volumes of `member`; null if it would not, has volumes already, or a version is unknown. */
export function whyTooNewToJoin(joining: PoolServer, member: PoolServer): string | null {
  const [own, pool] = [joining.gluster, member.gluster];
  if (own === null || pool === null || own.volumes.length > 0 || pool.volumes.length === 0) return null;
  if (!isAtLeast11(own.version) || isAtLeast11(pool.version)) return null;
  return `GlusterFS ${own.version} on ${joining.name} cannot copy the volumes of ${member.name}, which runs ${pool.version}: to upgrade the pool first, ${followUpgradeGuide}`;
}

/** Why clients of `volume` can get errors now; null unless it is dispersed and a subvolume has bricks of both versions. */
export function whyBrickVersionsDiffer(volume: ClusterVolume): string | null {
  const { kind, name } = volume.volume;
  return kind === 'disperse' && mixedSubvolumes(volume).length > 0
    ? `the dispersed volume ${name} has bricks on both GlusterFS 10 and 11: renames and fallocate can fail, and leave files that do not heal`
    : null;
}

function mixedSubvolumes({ subvolumes }: ClusterVolume): number[] {
  return subvolumes.flatMap(({ index, bricks }) => {
    const versions = bricks.flatMap(({ server }) => server?.gluster?.version ?? []);
    return new Set(versions.map(isAtLeast11)).size > 1 ? [index] : [];
  });
}

/** A warning for a maintenance of `server`, which may be the first of an upgrade; null if an upgrade would not harm `volume`. */
export function upgradeWarning({ volume }: ClusterVolume, { name, gluster }: ClusterServer): string | null {
  return volume.kind === 'disperse' && gluster !== null && !isAtLeast11(gluster.version)
    ? `if you upgrade ${name} to GlusterFS 11 (Debian 13), the dispersed volume ${volume.name} must be stopped first: ${followUpgradeGuide}`
    : null;
}

/** Why new bricks or moved files put `volume` at risk; null if they do not. The whole pool counts, because any server can get a brick. */
export function whyPoolVersionsDiffer(
  { servers }: Cluster,
  { volume, knownBy }: ClusterVolume,
): string | null {
  const mixed = inMixedPools(servers);
  return volume.kind === 'disperse' && knownBy.some((name) => mixed.has(name))
    ? `${volume.name} is dispersed, and its files can lose their redundancy while the pool runs both GlusterFS 10 and 11: to finish the upgrade, ${followUpgradeGuide}`
    : null;
}

/** The names of the servers whose pool runs both versions. An offline server counts with its last report. */
export function inMixedPools(servers: Cluster['servers']): ReadonlySet<string> {
  return mixedAmong(allMembersAmong(servers));
}

const mixedAmong = memoize((members: readonly Member[]): ReadonlySet<string> => {
  const isNew = new Map(members.map(({ gluster }) => [gluster.uuid, isAtLeast11(gluster.version)]));
  if (new Set(isNew.values()).size < 2) return new Set();
  const mixed = members.filter(({ gluster }) =>
    gluster.peers.some(({ uuid }) => isNew.get(uuid) === !isNew.get(gluster.uuid)),
  );
  return new Set(mixed.map(({ name }) => name));
});
