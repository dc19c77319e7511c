// Describes the parts of a server's configuration as text, for the command and the dashboard.
import type { BundleContent } from './bundle.ts';
import type { PartKind } from './part-kinds.ts';

/** How manual changes are handled, by the setting `drift`. */
export const driftWords = { repair: 'reverted', report: 'reported' } as const;

export interface DescribedPart {
  readonly title: string;
  /** One line for each item of the part. */
  readonly details: readonly string[];
}

const descriptions: { readonly [K in PartKind]: (content: BundleContent[K]) => DescribedPart | null } = {
  hosts: (entries) => ({
    title: '/etc/hosts',
    details: entries.map(({ address, names }) => `${address}  ${names.join(' ')}`),
  }),
  firewall: (rules) => {
    if (rules === undefined) return null;
    const nats = rules.natsPort === null ? [] : [`NATS on port ${rules.natsPort}`];
    const ports = [...(rules.gluster ? ['glusterd', 'bricks'] : []), ...nats];
    return {
      title: 'the table inet mortar of nftables',
      details: [
        `closed to other hosts: ${ports.join(', ')}`,
        `open to: ${rules.allow.join(', ')}`,
        ...(rules.nfs === undefined ? [] : [`NFS open to: ${rules.nfs.join(', ') || 'no clients'}`]),
        ...(rules.s3 === undefined ? [] : [`S3 open to: ${rules.s3.allow.join(', ') || 'no clients'}`]),
      ],
    };
  },
  mounts: (mounts) => {
    if (mounts === undefined) return null;
    const details = mounts.map(({ volume, at, servers, options, waits }) => {
      const from = servers.length === 0 ? '' : ` from ${servers.join(', ')}`;
      const how = options.length === 0 ? '' : `, ${options.join(',')}`;
      return `${at}  ${volume}${from}${how}${waits === null ? '' : ` (waits: ${waits})`}`;
    });
    return { title: 'mounts', details };
  },
  nfs: (nfs) => {
    if (nfs === undefined) return null;
    const address = nfs.floating === null ? [] : [`${nfs.floating.address} moves between the gateways`];
    const exports = nfs.exports.map(({ share, volume, allow, waits }) => {
      const clients = allow.length === 0 ? 'no clients' : allow.join(', ');
      return `/${share}  ${volume} to ${clients}${waits === null ? '' : ` (waits: ${waits})`}`;
    });
    return { title: 'NFS exports', details: [...address, ...exports] };
  },
  s3: (s3) => {
    if (s3 === undefined) return null;
    const shares = s3.shares.map(({ share, volume, allow, waits, keys }) => {
      const names = keys.map(({ name }) => name).join(', ') || 'none';
      const clients = allow.length === 0 ? 'no clients' : allow.join(', ');
      return `${share}  ${volume} to ${clients}, keys: ${names}${waits === null ? '' : ` (waits: ${waits})`}`;
    });
    return { title: `S3 and Swift on port ${s3.port}`, details: shares };
  },
  retired: (servers) => {
    if (servers === undefined) return null;
    const details = servers.map(({ server, addresses }) => `${server}  ${addresses.join(' ')}`);
    return { title: 'blocked retired servers', details };
  },
};

/** Describes the part `kind` of `content`. Returns null if nothing is configured for it. */
export function describePart<K extends PartKind>(kind: K, content: BundleContent): DescribedPart | null {
  return descriptions[kind](content[kind]);
}
