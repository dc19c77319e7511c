// Keeps the coordinator's certificate in files, for nats-server, and in intents.db. Servers therefore recognise a coordinator that is
// restored from a backup on another host.

import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Type } from 'typebox';
import { unlessMissing } from '../../shared/runtime/files.ts';
import type { Store } from '../store/open-store.ts';
import { readerOf } from '../store/stored-json.ts';
import { type Certificate, ownCertificate, type PemPair, pathsIn, writeCertificate } from './certificate.ts';

const readKept = readerOf(Type.Object({ certificatePem: Type.String(), keyPem: Type.String() }));

/** Returns the certificate in `directory`, else the one in `store`, else a new one for `names`. Throws as `ownCertificate` does. */
export async function keptCertificate(
  store: Pick<Store, 'keepSecret' | 'knownSecret'>,
  directory: string,
  names: readonly string[],
): Promise<Certificate> {
  const kept = store.knownSecret('certificate');
  if (kept !== null && !existsSync(join(directory, 'certificate.pem'))) {
    await writeCertificate(directory, storedCertificate(store));
  }
  const certificate = await ownCertificate(directory, names);
  const { certificatePem, keyPem } = certificate;
  // This also stores a certificate that an operator replaced, for the next backup.
  store.keepSecret('certificate', JSON.stringify({ certificatePem, keyPem }));
  return certificate;
}

/** Returns the certificate of a group, which replaces any other in `directory`: servers must recognise every member. */
export async function groupCertificate(
  store: Pick<Store, 'knownSecret'>,
  directory: string,
): Promise<Certificate> {
  const kept = storedCertificate(store);
  const own = await unlessMissing(readFile(pathsIn(directory).certificatePath, 'utf8'));
  if (own !== kept.certificatePem) await writeCertificate(directory, kept);
  return ownCertificate(directory, []);
}

export function storedCertificate(store: Pick<Store, 'knownSecret'>): PemPair {
  return readKept(store.knownSecret('certificate') ?? '', 'the certificate in intents.db');
}
