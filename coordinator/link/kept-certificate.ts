// Keeps the coordinator's certificate in files, for nats-server, and in intents.db. Servers therefore recognise a coordinator that is
// restored from a backup on another host.
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { Type } from 'typebox';
import { writeFileDurably } from '../../shared/runtime/files.ts';
import { systemFilesystem } from '../../shared/runtime/filesystem.ts';
import { type Certificate, ownCertificate } from '../certificate.ts';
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
    const { certificatePem, keyPem } = readKept(kept, 'the certificate in intents.db');
    await mkdir(directory, { recursive: true, mode: 0o750 });
    // Write the certificate last: if it is missing after a crash, both files are restored again.
    await writeFileDurably(systemFilesystem, join(directory, 'key.pem'), keyPem, { mode: 0o600 });
    await writeFileDurably(systemFilesystem, join(directory, 'certificate.pem'), certificatePem, {
      mode: 0o644,
    });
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
