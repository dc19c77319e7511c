// Compiles the NFS exports of a gateway from the shares.
import { sortedByText } from '../../../shared/lib/compare-text.ts';
import type { BundleContent } from '../../../shared/model/configuration/bundle.ts';
import type {
  FloatingContent,
  NfsContent,
  NfsExport,
} from '../../../shared/model/configuration/nfs-content.ts';
import type { DeclaredCluster } from '../../../shared/model/declared/declared-cluster.ts';
import { exportIdOf } from '../../../shared/model/share/export-ids.ts';
import { filesOfShare, type Share } from '../../../shared/model/share/share.ts';
import { type MountableVolumes, unknownVolumes, volumeForGateway, volumeNamed } from './compile-mounts.ts';
import { outermost } from './firewall-allow-list.ts';

const highestPriority = 200;
/**
 * The maximum number of characters that the parts for NFS add to the configuration of a gateway: enough for 850 shares with a network each, and
 * leaves room for a thousand machines.
 */
export const mostNfsChars = 140_000;

/** The parts of the configuration of `server` that depend on shares; none if it is not a gateway. */
export function compileNfs(
  cluster: DeclaredCluster,
  server: string,
  shares: readonly Share[],
  volumes: MountableVolumes,
  firewall: BundleContent['firewall'],
): Pick<BundleContent, 'nfs' | 'firewall'> {
  if (!cluster.nfs?.gateways.some((name) => name === server)) return {};
  const exports = exportsOf(shares, volumes);
  const nfs: NfsContent = { exports, floating: floatingOf(cluster, server) };
  if (firewall === undefined) return { nfs };
  return { nfs, firewall: { ...firewall, nfs: outermost(exports.flatMap(({ allow }) => allow)) } };
}

function exportsOf(shares: readonly Share[], volumes: MountableVolumes): NfsExport[] {
  const exported = shares.filter((share) => share.nfs);
  const exports = sortedByText(exported, ({ name }) => name).map((share) => {
    const { name, volume, allow, keys } = share;
    const { waits } = volumeForGateway(volume, volumes);
    const directory = keys === undefined ? {} : { directory: filesOfShare(share) };
    const squash = share.rootSquash ? { rootSquash: true as const } : {};
    return { id: exportIdOf(share), share: name, volume, allow, waits, ...directory, ...squash };
  });
  return fittingIn(mostNfsChars, exports);
}

/** The first `shares` that fit into `mostChars`. The others are left out, which is a finding. */
export function fittingIn<T extends Pick<NfsExport, 'volume' | 'allow' | 'waits'>>(
  mostChars: number,
  shares: readonly T[],
): T[] {
  let chars = 0;
  return shares.filter((one) => {
    // With the longest reason to wait, so that no share is left out because its volume stops.
    const { waits } = volumeNamed(one.volume, unknownVolumes);
    // The clients are sent again for the firewall.
    chars += JSON.stringify([{ ...one, waits }, one.allow]).length;
    return chars <= mostChars;
  });
}

function floatingOf({ nfs, servers }: DeclaredCluster, server: string): FloatingContent | null {
  if (nfs?.address === undefined) return null;
  const gateways = nfs.gateways.flatMap((name) => servers.find((each) => each.name === name) ?? []);
  const place = gateways.findIndex(({ name }) => name === server);
  const own = gateways[place]?.address;
  if (own === undefined) return null;
  const peers = gateways.map(({ address }) => address).filter((address) => address !== own);
  return { address: nfs.address, own, peers, priority: highestPriority - place };
}
