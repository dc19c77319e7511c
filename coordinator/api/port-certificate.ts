// Chooses the certificate of the API port. The loopback uses plain HTTP; a port that other hosts can reach always uses TLS.

import { X509Certificate } from 'node:crypto';
import { hostname } from 'node:os';
import { createSecureContext, type TLSSocket, type TlsOptions } from 'node:tls';
import { describeError, MortarError } from '../../shared/lib/errors.ts';
import { parseFingerprint } from '../../shared/lib/fingerprint.ts';
import { hostInUrl } from '../../shared/lib/ip-address.ts';
import { minuteMs } from '../../shared/lib/time.ts';
import type { Clock } from '../../shared/runtime/clock.ts';
import { readInputText } from '../../shared/runtime/input/read-input.ts';
import type { Log } from '../../shared/runtime/log.ts';
import { createPeriodic, type Periodic } from '../../shared/runtime/periodic.ts';
import type { CoordinatorConfig } from '../config.ts';
import { isLoopbackHost } from '../settings/host-setting.ts';
import type { Certificate, PemPair } from '../trust/certificate.ts';

type Http = CoordinatorConfig['http'];
export type PortCertificate = Pick<Certificate, 'certificatePem' | 'keyPem' | 'fingerprint'>;

/**
 * Returns the configured certificate, or `own` if other hosts can reach the port, or null for plain HTTP. Throws MortarError('bad-config')
 * if the configured certificate is invalid.
 */
export async function portCertificate(
  { host, tls }: Http,
  own: () => Promise<PortCertificate>,
): Promise<PortCertificate | null> {
  if (tls === undefined) return isLoopbackHost(host) ? null : await own();
  try {
    const [certificatePem, keyPem] = await Promise.all([
      readInputText(tls.certificate),
      readInputText(tls.key),
    ]);
    createSecureContext({ cert: certificatePem, key: keyPem });
    const { fingerprint256 } = new X509Certificate(certificatePem);
    return { certificatePem, keyPem, fingerprint: parseFingerprint(fingerprint256) };
  } catch (cause) {
    const what = `${tls.certificate} and ${tls.key} ([http.tls]) are not a certificate and its key`;
    throw new MortarError('bad-config', what, { cause });
  }
}

/**
 * Returns the options of a port that shows `named` to clients that ask for a host name which `own` lacks. `mortar` knows only the fingerprint
 * of `own`. Unlike browsers and curl, it names no protocol, so it never gets here.
 */
export function choosingByName(own: PemPair, named: PemPair): Pick<TlsOptions, 'ALPNCallback'> {
  const [usual, other] = [new X509Certificate(own.certificatePem), new X509Certificate(named.certificatePem)];
  const context = createSecureContext({ cert: named.certificatePem, key: named.keyPem });
  return {
    ALPNCallback(this: TLSSocket, { servername, protocols }) {
      if (servername && !usual.checkHost(servername) && other.checkHost(servername)) this.setKeyCert(context);
      return protocols.find((protocol) => protocol.startsWith('http/1.'));
    },
  };
}

/** Returns the URL that users on other hosts are most likely to need. `inGroup` is the address at which other coordinators reach this one. */
export function portUrl(
  { host, port, tls }: Http,
  certificate: PortCertificate | null,
  inGroup?: string,
): string {
  // A configured certificate is for a name.
  const own = tls === undefined ? (inGroup ?? hostname()) : hostname();
  const name = ['0.0.0.0', '::'].includes(host) ? own : host;
  return `${certificate === null ? 'http' : 'https'}://${hostInUrl(name)}:${port}`;
}

/**
 * Follows the renewals of the certificate of [http.tls] by other software. Calls `read` every minute, and `show` for each certificate that
 * differs from `first` or the last one. An invalid certificate is logged once and ignored.
 */
export function followCertificate(edges: {
  first: PortCertificate;
  read: () => Promise<PortCertificate>;
  show: (certificate: PortCertificate) => void;
  clock: Clock;
  log: Log;
}): Periodic {
  const { read, show, clock, log } = edges;
  let shown = edges.first;
  let told = '';
  return createPeriodic({
    clock,
    periodMs: minuteMs,
    async task() {
      const found = await read();
      told = '';
      if (found.certificatePem === shown.certificatePem && found.keyPem === shown.keyPem) return;
      show(found);
      shown = found;
      log.info({ fingerprint: found.fingerprint }, 'the API uses its new certificate');
    },
    onError(error) {
      const problem = describeError(error);
      if (problem !== told) log.warn({ problem }, 'invalid new certificate; the API keeps the old one');
      told = problem;
    },
  });
}
