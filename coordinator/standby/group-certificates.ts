// The certificate authority of a group. It signs one certificate for each coordinator and none for an agent, so it alone decides who may use
// etcd, the routes of NATS and the port between the coordinators.
import { mkdtempDisposable } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { CoordinatorPlace } from '../store/group.ts';
import { makeCertificate, type PemPair, pathsIn, writeCertificate } from '../trust/certificate.ts';

/** Without the host's openssl.cnf, which makes every certificate an authority. */
function onlyExtensions(...extensions: string[]): string[] {
  return ['-config', '/dev/null', ...extensions.flatMap((each) => ['-addext', each])];
}

export function makeAuthority(): Promise<PemPair> {
  const extensions = onlyExtensions('basicConstraints=critical,CA:TRUE', 'keyUsage=critical,keyCertSign');
  return makeCertificate('Mortar coordinators', [], extensions);
}

/** The certificate is for servers and clients, at `host` and on the loopback. */
export async function issueCertificate(
  authority: PemPair,
  { name, host }: Pick<CoordinatorPlace, 'name' | 'host'>,
): Promise<PemPair> {
  await using directory = await mkdtempDisposable(join(tmpdir(), 'mortar-authority-'));
  await writeCertificate(directory.path, authority);
  const { certificatePath, keyPath } = pathsIn(directory.path);
  const options = [
    ...onlyExtensions('basicConstraints=critical,CA:FALSE', 'extendedKeyUsage=serverAuth,clientAuth'),
    ...['-CA', certificatePath, '-CAkey', keyPath],
  ];
  return await makeCertificate(name, [host, '127.0.0.1'], options);
}
