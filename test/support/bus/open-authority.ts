// An authority for simulations whose bus has no authentication: credentials are plain words, and no client is ever removed.
import type { Authority } from '../../../coordinator/loop/membership.ts';

export const openAuthority: Authority = {
  door: { host: '127.0.0.1', port: 7481, fingerprint: '00'.repeat(32) },
  place: { host: '127.0.0.1', joinPort: 7481, natsPort: 4222 },
  isMoved: false,
  isHere: (host) => host === '127.0.0.1',
  bus: { natsServers: ['nats://127.0.0.1:4222'], natsCertificate: null },
  admit: async (server, publicKey, until) => JSON.stringify({ server, publicKey, until }),
  holderOf: ({ jwt }) => JSON.parse(jwt) && { issuedAt: 0, isOwn: true, ...JSON.parse(jwt) },
  serverLines: async (directory) => [`resolver: { type: full, dir: "${directory}" }`],
  revoke: async () => {},
};
