// A certificate that is renewed under a port that is open, over real TLS: who connects next is shown the new one.
import { once } from 'node:events';
import { copyFile, mkdtemp, rm, writeFile } from 'node:fs/promises';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createServer } from 'node:tls';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { followCertificate, portCertificate } from '../../../coordinator/api/port-certificate.ts';
import { CoordinatorConfig } from '../../../coordinator/config.ts';
import { type Certificate, ownCertificate } from '../../../coordinator/trust/certificate.ts';
import { present } from '../../../shared/lib/assert.ts';
import { minuteMs } from '../../../shared/lib/time.ts';
import { parseConfig } from '../../../shared/runtime/config-file.ts';
import { connectSecurely } from '../../../shared/runtime/connect-securely.ts';
import { recordLog } from '../../support/runtime/log-recorder.ts';
import { createManualClock } from '../../support/runtime/manual-clock.ts';

let directory: string;
let [old, next]: Certificate[] = [];
beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), 'mortar-renewed-'));
  old = await ownCertificate(join(directory, 'old'), []);
  next = await ownCertificate(join(directory, 'next'), []);
});
afterAll(() => rm(directory, { recursive: true }));

test('the new one is shown within a minute, and half a one never', async () => {
  const [first, second] = [present(old, 'the old one'), present(next, 'the new one')];
  const tls = `tls = { certificate = "${first.certificatePath}", key = "${first.keyPath}" }`;
  const { http } = parseConfig('coordinator.toml', `[http]\n${tls}`, CoordinatorConfig);
  const read = async () => present(await portCertificate(http, async () => first), 'a certificate');

  const server = createServer({ cert: first.certificatePem, key: first.keyPem }, (socket) => socket.end());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  const signal = AbortSignal.timeout(60_000);
  const shows = async ({ fingerprint }: Certificate) => {
    const socket = await connectSecurely({ host: '127.0.0.1', port, fingerprint, signal });
    socket.destroy();
  };

  const clock = createManualClock();
  const { log, records } = recordLog();
  const heard = Promise.withResolvers<void>();
  const following = followCertificate({
    ...{ first, read, clock, log },
    show({ certificatePem: cert, keyPem: key }) {
      server.setSecureContext({ cert, key });
      heard.resolve();
    },
  });
  following.start();
  await shows(first);

  await writeFile(first.certificatePath, second.certificatePem);
  await expect.poll(async () => clock.advance(minuteMs).then(() => records.length)).toBe(1);
  expect(records[0]).toMatchObject({
    level: 'warn',
    message: 'invalid new certificate; the API keeps the old one',
  });
  await shows(first);

  await copyFile(second.keyPath, first.keyPath);
  await expect.poll(async () => clock.advance(minuteMs).then(() => records.length)).toBe(2);
  await heard.promise;
  await shows(second);
  await expect(shows(first)).rejects.toMatchObject({ code: 'bad-output' });
  await following.stop();
  server.close();
});
