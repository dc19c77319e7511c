// Finds which directories of volumes a machine has mounted over NFS.

import { normalizeAddress } from '../../../shared/lib/ip-address.ts';
import { memoize } from '../../../shared/lib/memoize.ts';
import type { Declaration } from '../../../shared/model/declared/declared-cluster.ts';
import { floatingHost } from '../../../shared/model/declared/declared-nfs.ts';
import type { NfsMount } from '../../../shared/model/report/nfs-mount.ts';
import { seen } from '../../../shared/model/report/section.ts';
import { filesOfShare, type Share } from '../../../shared/model/share/share.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { serverNamed } from '../cluster/cluster.ts';
import type { State } from '../cluster/state.ts';

export interface ExportedShares {
  /** The addresses of the gateways, and the one that moves between them. */
  readonly addresses: ReadonlySet<string | null>;
  /** The directory of each share with its volume, such as `films/shares/photos`, by the name of its export. */
  readonly directories: ReadonlyMap<string, string>;
}

/** The same object until the declaration, the shares or the addresses of the gateways among `servers` change. */
export function exportedShares(
  { shares, declaration }: Pick<State, 'shares' | 'declaration'>,
  { servers }: Pick<Cluster, 'servers'>,
): ExportedShares {
  const gateways = (declaration?.cluster.nfs?.gateways ?? []).flatMap(
    (name) => serverNamed({ servers }, name) ?? [],
  );
  const reported = gateways.flatMap(({ state }) => seen(state.report.sections.addresses) ?? []);
  return exportedAt(shares, declaration, reported.join(' '));
}

const exportedAt = memoize(
  (shares: readonly Share[], declaration: Declaration | null, reported: string): ExportedShares => {
    const { nfs, servers = [] } = declaration?.cluster ?? {};
    const gateways = servers.filter(({ name }) => nfs?.gateways.includes(name));
    const floating = nfs?.address ? [floatingHost(nfs.address)] : [];
    const addresses = [...gateways.map(({ address }) => address), ...floating, ...reported.split(' ')];
    const exported = shares.filter((share) => share.nfs);
    return {
      addresses: new Set(addresses.map(normalizeAddress)),
      directories: new Map(exported.map((share) => [share.name, `${share.volume}${filesOfShare(share)}`])),
    };
  },
);

/** The directories of volumes behind the NFS `mounts`. Those of other NFS servers are left out. */
export function directoriesBehind(
  mounts: readonly NfsMount[],
  { addresses, directories }: ExportedShares,
): string[] {
  return mounts.flatMap(({ address, path }) => {
    const [, share = '', ...below] = path.split('/');
    const directory = directories.get(share);
    if (directory === undefined || !addresses.has(normalizeAddress(address))) return [];
    return [[directory, ...below].join('/').replace(/\/+$/, '')];
  });
}
