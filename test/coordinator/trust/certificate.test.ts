// The coordinator's certificate, with the real openssl and the real TLS of Node.
import { mkdtemp, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect } from 'node:tls';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type Certificate, ownCertificate } from '../../../coordinator/trust/certificate.ts';

let directory: string;
let certificate: Certificate;
beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), 'mortar-certificate-'));
  certificate = await ownCertificate(join(directory, 'tls'), ['storage.example', '127.0.0.1']);
});
afterAll(() => rm(directory, { recursive: true }));

test('it is made once and stays the same, and its key is for its owner alone', async () => {
  expect(await ownCertificate(join(directory, 'tls'), [])).toEqual(certificate);
  expect(certificate.fingerprint).toMatch(/^[0-9a-f]{64}$/);
  expect((await stat(certificate.keyPath)).mode & 0o777).toBe(0o600);
});

test('only a client that trusts it is served, under each of its names', async () => {
  const server = createServer({ cert: certificate.certificatePem, key: certificate.keyPem });
  await new Promise<void>((resolve) => void server.listen(0, '127.0.0.1', resolve));
  const { port } = server.address() as AddressInfo;
  const names = ['127.0.0.1', 'storage.example', 'mortar-coordinator'];
  for (const host of [...names, 'elsewhere.example']) {
    const answer = await new Promise<string>((resolve) => {
      const ca = certificate.certificatePem;
      const isName = host !== '127.0.0.1';
      const socket = connect({ port, host: '127.0.0.1', ca, ...(isName ? { servername: host } : {}) });
      socket.once('secureConnect', () => resolve('trusted'));
      socket.once('error', (error: NodeJS.ErrnoException) => resolve(error.code ?? error.message));
      socket.once('close', () => resolve('closed'));
      socket.once('secureConnect', () => socket.end());
    });
    expect([host, answer]).toEqual([host, names.includes(host) ? 'trusted' : 'ERR_TLS_CERT_ALTNAME_INVALID']);
  }
  server.close();
});

test.each([
  ['a certificate that is damaged', 'certificate.pem', 'nonsense'],
  ['a key that is gone', 'key.pem', ''],
])('%s is an error with a remedy, and nothing is recreated', async (_, name, text) => {
  const path = join(directory, 'tls', name);
  const before = await readFile(path, 'utf8');
  await writeFile(path, text);
  await expect(ownCertificate(join(directory, 'tls'), [])).rejects.toMatchObject({
    code: 'bad-config',
    message: expect.stringContaining('remove both and join all servers again'),
  });
  expect(await readFile(path, 'utf8')).toBe(text);
  await writeFile(path, before);
});
