// The server behind an address is verified before anything is sent to it. With a real certificate and a real listener.
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createServer, type Server } from 'node:tls';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type Certificate, ownCertificate } from '../../../coordinator/trust/certificate.ts';
import { connectSecurely } from '../../../shared/runtime/connect-securely.ts';

let directory: string;
let certificate: Certificate;
let server: Server;
let heard = '';
beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), 'mortar-secure-'));
  certificate = await ownCertificate(directory, ['127.0.0.1']);
  server = createServer({ cert: certificate.certificatePem, key: certificate.keyPem }, (socket) => {
    socket.on('error', () => {});
    socket.on('data', (data) => {
      heard += data;
      socket.end('well');
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
});
afterAll(async () => {
  server.close();
  await rm(directory, { recursive: true });
});

const connectTo = (fingerprint: string | null) =>
  connectSecurely({
    host: '127.0.0.1',
    port: (server.address() as AddressInfo).port,
    fingerprint,
    signal: AbortSignal.timeout(10_000),
  });

test.each([
  ['another fingerprint', 'f'.repeat(64), /shows another certificate than the one with this fingerprint/],
  ['an empty one', '', /shows another certificate/],
  [
    'none, where no authority vouches for it',
    null,
    /does not trust \(.*self.signed.*\): give its fingerprint$/i,
  ],
])('with %s nothing is said', async (_, fingerprint, message) => {
  await expect(connectTo(fingerprint)).rejects.toMatchObject({
    code: 'bad-output',
    message: expect.stringMatching(message),
  });
  expect(heard).toBe('');
});

test('with the right one there is a connection', async () => {
  const socket = await connectTo(certificate.fingerprint);
  socket.write('hello');
  expect(String((await once(socket, 'data'))[0])).toBe('well');
  expect(heard).toBe('hello');
});
