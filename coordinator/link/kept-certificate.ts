// Keeps the coordinator's certificate in files, for nats-server, and in intents.db. Servers therefore recognise a coordinator that is
// restored from a backup on another host.

import { join } from 'node:path';
import { Type } from 'typebox';
import { systemFilesystem } from '../../shared/runtime/filesystem.ts';
import { type Certificate, ownCertificate, writeCertificate } from '../certificate.ts';
import type { Store } from '../store/open-store.ts';
import { readerOf } from '../store/stored-json.ts';

const readKept = readerOf(Type.Object({ certificatePem: Type.String(), keyPem: Type.String() }));

/** Returns the certificate in `directory`, else the one in `store`, else a new one for `names`. Throws as `ownCertificate` does. */
export async function keptCertificate(
  store: Pick<Store, 'keepSecret' | 'knownSecret'>,
  directory: string,
  names: readonly string[],
): Promise<Certificate> {
  const kept = store.knownSecret('certificate');
  if (kept !== null && !(await isThere(join(directory, 'certificate.pem')))) {
    await writeCertificate(directory, readKept(kept, 'the certificate in intents.db'));
  }
  const certificate = await ownCertificate(directory, names);
  const { certificatePem, keyPem } = certificate;
  // This also stores a certificate that an operator replaced, for the next backup.
  store.keepSecret('certificate', JSON.stringify({ certificatePem, keyPem }));
  return certificate;
}

function isThere(path: string): Promise<boolean> {
  return systemFilesystem.lstat(path).then(
    () => true,
    () => false,
  );
}
