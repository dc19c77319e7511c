// The last configuration of a retired server. PURE. The coordinator cannot push one any more, so it is derived from the one before. The
// generation stays, and the coordinator replaces it if the server joins again.
import type { Bundle } from '../../../../shared/model/configuration/bundle.ts';
import type { RetiredServer } from '../../../../shared/model/configuration/retired-server.ts';

/** The gateways end, because they are clients of the old volumes. Mounts are not removed, which would make their directories writable. */
export function dismissedBundle(known: Bundle | null, retired: RetiredServer): Bundle {
  const { nfs: _nfs, s3: _s3, mounts, ...kept } = known?.content ?? { drift: 'report', hosts: [] };
  const content = {
    ...kept,
    ...(mounts && { mounts: mounts.map((mount) => ({ ...mount, waits: 'this server is retired' })) }),
    retired: [{ ...retired, addresses: [] }],
  };
  return { kind: 'bundle', server: retired.server, epoch: 1, generation: 1, ...known, content };
}
