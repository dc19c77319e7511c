// The addresses, certificate and user for a connection to the bus, and their conversion to options of the NATS library.
import type { ConnectionOptions, TlsOptions } from 'nats';
import { MortarError } from '../lib/errors.ts';
import { signWithNkey } from './nkey.ts';

export interface BusAccess {
  /** `nats://host:port` or `tls://host:port`. Several addresses must belong to the same NATS cluster. */
  readonly servers: readonly string[];
  /** Whether they serve a group of coordinators. Each then gets a short turn, because another one probably works. */
  readonly takesTurns?: boolean;
  /** PEM of the only certificate that the bus may use, whatever its host name is. Without it, the CAs of the system decide. */
  readonly certificate?: string;
  /** The user's JWT and the seed of its key. Without it, the connection is anonymous. */
  readonly user?: { readonly jwt: string; readonly seed: string };
}

export function connectionOptionsOf({ servers, certificate, user }: BusAccess): ConnectionOptions {
  return {
    servers: [...servers],
    ...(certificate === undefined ? {} : { tls: trustOnly(certificate) }),
    ...(user === undefined
      ? {}
      : {
          authenticator: (nonce = '') => ({
            jwt: user.jwt,
            sig: signWithNkey(user.seed, new TextEncoder().encode(nonce)).toString('base64url'),
          }),
        }),
  };
}

/** Throws MortarError('bad-config') unless `server` is an address such as `nats://host:4222`. */
export function checkNatsAddress(server: string): void {
  const url = URL.parse(server.includes('://') ? server : `nats://${server}`);
  if (!url?.hostname || !['nats:', 'tls:'].includes(url.protocol)) {
    throw new MortarError('bad-config', `"${withoutCredentials(server)}" is no address of a NATS server`);
  }
}

/** Returns `server` in a form that may be logged. */
export function withoutCredentials(server: string): string {
  return server.replace(/\/\/.*@/, '//');
}

/** Does not check the host name: only the owner of the key can present this certificate. */
function trustOnly(certificate: string): TlsOptions {
  const options = { ca: certificate, checkServerIdentity: () => undefined };
  return options;
}
