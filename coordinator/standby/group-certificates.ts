// The certificate authority of a group. It signs one certificate for each coordinator and none for an agent, so it alone decides who may use
// etcd, the routes of NATS and the port between the coordinators.
import type { CoordinatorPlace } from '../store/group.ts';
import { makeCertificate, onlyExtensions, type PemPair, signCertificate } from '../trust/certificate.ts';

export function makeAuthority(): Promise<PemPair> {
  const extensions = onlyExtensions('basicConstraints=critical,CA:TRUE', 'keyUsage=critical,keyCertSign');
  return makeCertificate('Mortar coordinators', [], extensions);
}

/** The certificate is for servers and clients, at `host` and on the loopback. */
export function issueCertificate(
  authority: PemPair,
  { name, host }: Pick<CoordinatorPlace, 'name' | 'host'>,
): Promise<PemPair> {
  return signCertificate(authority, name, [host, '127.0.0.1'], 'serverAuth,clientAuth');
}
