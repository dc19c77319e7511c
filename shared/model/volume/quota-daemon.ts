// A fault of the quota daemon of GlusterFS 11. It uses the inode table of its first volume for all others, and since 11.0 a table only has
// room for one volume. A request for another one corrupts its memory, and clients that wait for the answer hang.
import { memoize } from '../../lib/memoize.ts';
import type { Gluster } from '../report/gluster.ts';
import { versionNumbers } from '../report/gluster-version.ts';
import { hasQuota } from './volume.ts';

/** Whether only one volume of a pool may have quotas with this version. */
export function servesOneQuota(version: string): boolean {
  return versionNumbers(version).major === 11;
}

/** The names of the volumes that the daemon of a server serves. */
export function servedQuotasOn({ volumes }: Gluster): string[] {
  return volumes.filter((volume) => volume.status === 'started' && hasQuota(volume)).map(({ name }) => name);
}

/** The same if they are too many; otherwise empty. */
export const unsafeQuotasOn = memoize((gluster: Gluster): readonly string[] => {
  if (!servesOneQuota(gluster.version)) return [];
  const served = servedQuotasOn(gluster);
  return served.length < 2 ? [] : served;
});

/** Why `volume` gets no share beside those of `other`, and what to do. */
export function describeSecondQuota(volume: string, other: string): string {
  return `${volume} cannot have shares while ${other} has shares or quotas: with quotas on two volumes, clients of GlusterFS 11 hang. Keep all shares on one volume: see "Quotas on several volumes" in /usr/share/doc/mortar-cli/guide/recovery.md on the coordinator host`;
}
