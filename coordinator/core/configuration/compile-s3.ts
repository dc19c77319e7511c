// Compiles the configuration of the S3 gateway from the shares with objects: their keys, their clients, and the mounts of their volumes.
import { sortedByText } from '../../../shared/lib/compare-text.ts';
import type { BundleContent } from '../../../shared/model/configuration/bundle.ts';
import {
  mountPointForS3,
  type S3Content,
  type S3Share,
} from '../../../shared/model/configuration/s3-content.ts';
import type { DeclaredCluster } from '../../../shared/model/declared/declared-cluster.ts';
import { mostMountsOnOne } from '../../../shared/model/declared/declared-mounts.ts';
import type { VolumeName } from '../../../shared/model/names.ts';
import type { Share } from '../../../shared/model/share/share.ts';
import { whyUnsafeForObjects } from '../clients/whole-volume.ts';
import { charsOfMount, type MountableVolumes, volumeForGateway } from './compile-mounts.ts';
import { fittingIn } from './compile-nfs.ts';
import { outermost } from './firewall-allow-list.ts';

/** The maximum number of characters that the parts for S3 add to the configuration of the gateway: enough for 200 shares with a key each. */
export const mostS3Chars = 60_000;

/** The volumes with objects, and those of them that the gateway can mount beside its declared mounts. */
function volumesOf({ s3, mounts = [] }: DeclaredCluster, shares: readonly Share[]) {
  const all = [...new Set(shares.flatMap(({ keys, volume }) => (keys === undefined ? [] : volume)))];
  const declared = mounts.filter(({ on }) => on.some((name) => name === s3?.gateway));
  return { all, mounted: all.slice(0, Math.max(0, mostMountsOnOne - declared.length)) };
}

/** `cluster` with the mounts that `server` needs as the S3 gateway. */
export function withS3Mounts(
  cluster: DeclaredCluster,
  server: string,
  shares: readonly Share[],
): DeclaredCluster {
  const { s3, mounts = [] } = cluster;
  if (s3?.gateway !== server) return cluster;
  const { mounted } = volumesOf(cluster, shares);
  if (mounted.length === 0) return cluster;
  const needed = mounted.map((volume) => ({
    volume,
    on: [s3.gateway],
    options: ['nodev', 'nosuid'],
    at: mountPointForS3(volume) as NonNullable<DeclaredCluster['mounts']>[number]['at'],
  }));
  return { ...cluster, mounts: [...mounts, ...needed] };
}

/** The volumes whose objects the gateway does not serve, each with the reason in a sentence. */
export function unservedVolumes(
  cluster: DeclaredCluster,
  shares: readonly Share[],
  { byName }: MountableVolumes,
): ReadonlyMap<VolumeName, string> {
  const { all, mounted } = volumesOf(cluster, shares);
  const reasons = all.map((volume) => {
    const known = byName.get(volume);
    const exposed = known === undefined ? null : whyUnsafeForObjects(volume, known.allow, cluster.servers);
    const tooMany = `${cluster.s3?.gateway} would have more than ${mostMountsOnOne} mounts`;
    return [volume, mounted.includes(volume) ? exposed : tooMany] as const;
  });
  return new Map(reasons.flatMap(([volume, reason]) => (reason === null ? [] : [[volume, reason] as const])));
}

/** The parts of the configuration of `server` for S3 and Swift; none if it is not the gateway. */
export function compileS3(
  cluster: DeclaredCluster,
  server: string,
  shares: readonly Share[],
  volumes: MountableVolumes,
  firewall: BundleContent['firewall'],
): Pick<BundleContent, 's3' | 'firewall'> {
  const { s3, servers } = cluster;
  const address = servers.find(({ name }) => name === server)?.address;
  if (s3?.gateway !== server || address === undefined) return {};
  const { host = address, port, certificate = null } = s3;
  const unserved = unservedVolumes(cluster, shares, volumes);
  const served = shares.filter(({ volume }) => !unserved.has(volume));
  const mostChars = mostS3Chars - charsOfMount * volumesOf(cluster, shares).mounted.length;
  const fitting = fittingIn(mostChars, sharesOf(served, volumes));
  const content: S3Content = { address, host, port, certificate, shares: fitting };
  if (firewall === undefined) return { s3: content };
  const allow = outermost(content.shares.flatMap((share) => share.allow));
  return { s3: content, firewall: { ...firewall, s3: { port, allow } } };
}

function sharesOf(shares: readonly Share[], volumes: MountableVolumes): S3Share[] {
  return sortedByText(shares, ({ name }) => name).flatMap(({ name, volume, allow, keys }): S3Share[] => {
    if (keys === undefined) return [];
    const { waits } = volumeForGateway(volume, volumes);
    return [{ share: name, volume, allow, waits, keys: keys.map(({ name, secret }) => ({ name, secret })) }];
  });
}
