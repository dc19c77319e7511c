// Where the port speaks TLS, and with which certificate.
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { portCertificate, portUrl } from '../../../coordinator/api/port-certificate.ts';
import { CoordinatorConfig } from '../../../coordinator/config.ts';
import { type Certificate, ownCertificate } from '../../../coordinator/trust/certificate.ts';
import { parseConfig } from '../../../shared/runtime/config-file.ts';

let directory: string;
let certificate: Certificate;
beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), 'mortar-port-'));
  certificate = await ownCertificate(directory, []);
});
afterAll(() => rm(directory, { recursive: true }));

const http = (lines: string) => parseConfig('coordinator.toml', `[http]\n${lines}`, CoordinatorConfig).http;
const own = { certificatePem: 'own', keyPem: 'own', fingerprint: 'own' };

test.each([
  ['', null, 'http://127.0.0.1:7480'],
  ['host = "::1"', null, 'http://[::1]:7480'],
  ['host = "localhost"', null, 'http://localhost:7480'],
  ['host = "192.0.2.1"', own, 'https://192.0.2.1:7480'],
  ['host = "0.0.0.0"\nport = 443', own, expect.stringMatching(/^https:\/\/[^0].*:443$/)],
  ['host = "localhost.example"', own, 'https://localhost.example:7480'],
])('[http] %s', async (lines, expected, url) => {
  const found = await portCertificate(http(lines), async () => own);
  expect(found).toEqual(expected);
  expect(portUrl(http(lines), found)).toEqual(url);
});

test('the configuration’s certificate is taken everywhere, and refused when it is none', async () => {
  const { certificatePath, keyPath, certificatePem, keyPem, fingerprint } = certificate;
  const lines = `tls = { certificate = "${certificatePath}", key = "${keyPath}" }`;
  expect(await portCertificate(http(lines), async () => own)).toEqual({
    certificatePem,
    keyPem,
    fingerprint,
  });
  await writeFile(keyPath, 'nonsense');
  await expect(portCertificate(http(lines), async () => own)).rejects.toMatchObject({
    code: 'bad-config',
    message: `${certificatePath} and ${keyPath} ([http.tls]) are not a certificate and its key`,
  });
});
