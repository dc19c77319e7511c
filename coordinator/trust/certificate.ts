// The coordinator's self-signed TLS certificate. It is created once, and clients identify it by its fingerprint, not by a CA. The bus, the
// join port and the remote API all use it.
import { createPrivateKey, X509Certificate } from 'node:crypto';
import { mkdir, mkdtempDisposable } from 'node:fs/promises';
import { isIP } from 'node:net';
import { hostname, tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { errorCodeOf, MortarError } from '../../shared/lib/errors.ts';
import { parseFingerprint } from '../../shared/lib/fingerprint.ts';
import { tryOrNull } from '../../shared/runtime/failures.ts';
import { readTextFile, writeFileDurably } from '../../shared/runtime/files.ts';
import { systemFilesystem } from '../../shared/runtime/filesystem.ts';
import { runCommand } from '../../shared/runtime/run-command.ts';

export interface Certificate {
  /** PEM files of one certificate; only their owner can read the key. */
  certificatePath: string;
  keyPath: string;
  /** The content of the certificate file. */
  certificatePem: string;
  keyPem: string;
  /** SHA-256 of the certificate as 64 lower-case hexadecimal digits. Clients compare it. */
  fingerprint: string;
}

export type PemPair = Pick<Certificate, 'certificatePem' | 'keyPem'>;
type PemPaths = Pick<Certificate, 'certificatePath' | 'keyPath'>;

/** Clients pin the fingerprint, so with a new certificate every server has to join again. */
const validDays = 36_500;
const maxPemBytes = 64 * 1024;

/**
 * Returns the certificate in `directory`. Creates it and its key on the first call, for `names` (host names and addresses). Throws
 * MortarError: `not-installed` without the program openssl, `bad-config` if the files are not a matching certificate and key.
 */
export async function ownCertificate(directory: string, names: readonly string[]): Promise<Certificate> {
  const paths = pathsIn(directory);
  const known = await readPem(paths.certificatePath);
  if (known !== null) {
    const keyPem = (await readPem(paths.keyPath)) ?? '';
    return checkPair(paths, { certificatePem: known, keyPem });
  }
  const made = await makeCertificate('mortar-coordinator', ['mortar-coordinator', ...names]);
  await writeCertificate(directory, made);
  return checkPair(paths, made);
}

/** The names and addresses by which users reach this host, with the settings of [http]. */
export function namesOfHost(http: { readonly host: string; readonly names: readonly string[] }): string[] {
  const names = new Set([hostname().toLowerCase(), http.host, ...http.names, 'localhost', '127.0.0.1']);
  return [...names].filter((name) => /^[\w.:-]+$/.test(name) && !['0.0.0.0', '::'].includes(name));
}

/**
 * Returns a certificate for `names`, signed by `own`; null if `own` has them all. It is kept beside `own`, because a
 * browser asks again for each new one.
 */
export async function namedCertificate(own: Certificate, names: readonly string[]): Promise<PemPair | null> {
  const issuer = new X509Certificate(own.certificatePem);
  const fits = (certificate: X509Certificate): boolean =>
    names.every((name) => (isIP(name) === 0 ? certificate.checkHost(name) : certificate.checkIP(name)));
  if (fits(issuer) || !issuer.ca) return null;
  const directory = join(dirname(own.certificatePath), 'named');
  const [certificatePem, keyPem] = await Promise.all(Object.values(pathsIn(directory)).map(readPem));
  const isUsable = (kept: X509Certificate): boolean =>
    fits(kept) && kept.verify(issuer.publicKey) && kept.checkPrivateKey(createPrivateKey(keyPem ?? ''));
  if (certificatePem && keyPem && tryOrNull(() => isUsable(new X509Certificate(certificatePem))))
    return { certificatePem, keyPem };
  const made = await signCertificate(own, 'mortar-api', names, 'serverAuth');
  await writeCertificate(directory, made);
  return made;
}

export function fingerprintOf(certificatePem: string): string {
  return parseFingerprint(new X509Certificate(certificatePem).fingerprint256);
}

function checkPair(paths: PemPaths, pair: PemPair): Certificate {
  try {
    const certificate = new X509Certificate(pair.certificatePem);
    if (!certificate.checkPrivateKey(createPrivateKey(pair.keyPem)))
      throw new Error('its key is another one');
    return { ...paths, ...pair, fingerprint: fingerprintOf(pair.certificatePem) };
  } catch (cause) {
    const what = `${paths.certificatePath} is not a certificate for the key in ${paths.keyPath}`;
    const advice = 'restore both, or remove both and join all servers again';
    throw new MortarError('bad-config', `${what}: ${advice}`, { cause });
  }
}

/** The certificate is written last: if it is missing after a crash, both files are written again, and no client has seen the first pair. */
export async function writeCertificate(
  directory: string,
  { certificatePem, keyPem }: PemPair,
): Promise<void> {
  const { certificatePath, keyPath } = pathsIn(directory);
  await mkdir(directory, { recursive: true, mode: 0o750 });
  await writeFileDurably(systemFilesystem, keyPath, keyPem, { mode: 0o600 });
  await writeFileDurably(systemFilesystem, certificatePath, certificatePem, { mode: 0o644 });
}

export function pathsIn(directory: string): PemPaths {
  return { certificatePath: join(directory, 'certificate.pem'), keyPath: join(directory, 'key.pem') };
}

async function readPem(path: string): Promise<string | null> {
  try {
    return await readTextFile(systemFilesystem, path, { maxBytes: maxPemBytes });
  } catch (error) {
    if (errorCodeOf(error) === 'not-found') return null;
    throw error;
  }
}

/** Calls openssl, with further `options`, because Node cannot create certificates. Debian installs it together with the CA certificates. */
export async function makeCertificate(
  commonName: string,
  names: readonly string[],
  options: readonly string[] = [],
): Promise<PemPair> {
  const subjects = names.map((name) => `${isIP(name) === 0 ? 'DNS' : 'IP'}:${name}`);
  const { code, stdout, stderr } = await runCommand({
    file: 'openssl',
    args: [
      ...['req', '-x509', '-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:prime256v1', '-nodes', '-batch'],
      ...['-days', String(validDays), '-subj', `/CN=${commonName}`],
      ...(subjects.length === 0 ? [] : ['-addext', `subjectAltName=${subjects.join(',')}`]),
      ...options,
      ...['-keyout', '-'],
    ],
    timeoutMs: 30_000,
    maxOutputBytes: maxPemBytes,
  }).catch((cause: unknown) => {
    throw new MortarError('not-installed', 'there is no openssl: install the package openssl', { cause });
  });
  const keyPem = blockOf(stdout, 'PRIVATE KEY');
  const certificatePem = blockOf(stdout, 'CERTIFICATE');
  if (code !== 0 || keyPem === null || certificatePem === null) {
    throw new MortarError('command-failed', `openssl made no certificate: ${stderr.trim()}`);
  }
  return { certificatePem, keyPem };
}

/** Without the host's openssl.cnf, which makes every certificate an authority. */
export function onlyExtensions(...extensions: string[]): string[] {
  return ['-config', '/dev/null', ...extensions.flatMap((each) => ['-addext', each])];
}

/** Makes a certificate that `authority` has signed. `uses` is its extendedKeyUsage. */
export async function signCertificate(
  authority: PemPair,
  commonName: string,
  names: readonly string[],
  uses: string,
): Promise<PemPair> {
  await using directory = await mkdtempDisposable(join(tmpdir(), 'mortar-authority-'));
  await writeCertificate(directory.path, authority);
  const { certificatePath, keyPath } = pathsIn(directory.path);
  return await makeCertificate(commonName, names, [
    ...onlyExtensions('basicConstraints=critical,CA:FALSE', `extendedKeyUsage=${uses}`),
    ...['-CA', certificatePath, '-CAkey', keyPath],
  ]);
}

function blockOf(text: string, kind: string): string | null {
  return new RegExp(`-----BEGIN ${kind}-----.*?-----END ${kind}-----\n`, 's').exec(text)?.[0] ?? null;
}
