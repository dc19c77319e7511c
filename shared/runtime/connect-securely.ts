// Opens a TLS connection and verifies the server before any data is sent: by the fingerprint of its certificate, or by a CA that this host
// trusts.
import { isIP } from 'node:net';
import { connect, getCACertificates, type TLSSocket } from 'node:tls';
import { describeError, MortarError } from '../lib/errors.ts';
import { parseFingerprint } from '../lib/fingerprint.ts';
import { hostInUrl } from '../lib/ip-address.ts';

export interface SecurePlace {
  readonly host: string;
  readonly port: number;
  /** SHA-256 of the certificate in hexadecimal digits. Null if a CA has to vouch for it. */
  readonly fingerprint: string | null;
  readonly signal: AbortSignal;
}

/**
 * Resolves with the connection. Throws MortarError('bad-output') if the server has another certificate or an untrusted one. Rejects with
 * the error of the connection if that fails.
 */
export function connectSecurely({ host, port, fingerprint, signal }: SecurePlace): Promise<TLSSocket> {
  return new Promise((resolve, reject) => {
    const socket = connect({
      host,
      port,
      ...(isIP(host) === 0 ? { servername: host } : {}),
      // The certificate is checked below, with better error messages.
      rejectUnauthorized: false,
      ...(fingerprint === null ? { ca: authorities() } : {}),
    });
    const fail = (error: Error) => {
      socket.destroy();
      reject(error);
    };
    signal.addEventListener('abort', () => fail(signal.reason), { once: true });
    socket.once('error', fail);
    socket.once('secureConnect', () => {
      const problem = fingerprint === null ? whyUntrusted(socket) : whyAnother(socket, fingerprint);
      if (problem === null) return resolve(socket);
      fail(new MortarError('bad-output', `${hostInUrl(host)}:${port} ${problem}`));
    });
  });
}

/** The CAs of Node and those of the system, which may include the CA of a company. */
export function authorities(): string[] {
  return [...getCACertificates('default'), ...getCACertificates('system')];
}

function whyAnother(socket: TLSSocket, fingerprint: string): string | null {
  const certificate = socket.getPeerX509Certificate();
  if (certificate !== undefined && parseFingerprint(certificate.fingerprint256) === fingerprint) return null;
  return 'shows another certificate than the one with this fingerprint: check both, and what stands in between';
}

function whyUntrusted(socket: TLSSocket): string | null {
  if (socket.authorized) return null;
  return `shows a certificate that this machine does not trust (${describeError(socket.authorizationError)}): give its fingerprint`;
}
