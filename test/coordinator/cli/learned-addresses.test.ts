// To whom the command sends its token after a coordinator has named other addresses.
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import type { RequestListener } from 'node:http';
import { createServer as createPlainServer } from 'node:http';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { splitAddresses } from '../../../coordinator/cli/read-access.ts';
import { fingerprintOf, makeCertificate, type PemPair } from '../../../coordinator/trust/certificate.ts';
import { runMortar } from './run-mortar.ts';

async function serve(pair: PemPair | null, named: readonly { url: string }[] = []) {
  const requests: unknown[] = [];
  const answer: RequestListener = ({ url }, response) => {
    requests.push(url);
    response.writeHead(200, {
      server: 'mortar',
      'x-mortar-coordinators': named.map((each) => each.url).join(),
    });
    response.end('{"status":"ready","items":[]}');
  };
  const server = pair
    ? createServer({ cert: pair.certificatePem, key: pair.keyPem }, answer)
    : createPlainServer(answer);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const close = (): void => server.close().closeAllConnections();
  onTestFinished(close);
  return {
    url: `${pair ? 'https' : 'http'}://127.0.0.1:${(server.address() as AddressInfo).port}`,
    requests,
    close,
  };
}

test('only a learned address with the same certificate is used, and none with --url', async () => {
  const [own, other] = [await makeCertificate('own', []), await makeCertificate('other', [])];
  const [plain, foreign, standby] = [await serve(null), await serve(other), await serve(own)];
  const first = await serve(own, [plain, foreign, standby]);
  const state = await mkdtemp(join(tmpdir(), 'mortar-learned-'));
  onTestFinished(() => rm(state, { recursive: true }));
  const env = { XDG_STATE_HOME: state, MORTAR_FINGERPRINT: fingerprintOf(own.certificatePem) };
  const list = async (...words: string[]) =>
    (await runMortar(['coordinator', 'list', ...words], { url: first.url, token: 'secret', env })).code;

  expect(await list()).toBe(0);
  first.close();
  expect(await list('--url', first.url)).toBe(1);
  expect(await list()).toBe(0);
  // The standby names no members, as the last coordinator of a group.
  expect(await list()).toBe(0);
  expect(standby.requests).toContain('/v1/coordinators');
  expect([plain.requests, foreign.requests]).toEqual([[], []]);
});

test.each([
  ['gluster1, gluster2', ['gluster1', 'gluster2']],
  ['"https://a:7480,https://[::1]:7480"', ['https://a:7480', 'https://[::1]:7480']],
  ['unix:/run/a,b/api.sock', ['unix:/run/a,b/api.sock']],
  ['https://proxy/a,b', ['https://proxy/a,b']],
])('%s has the addresses %j', (list, addresses) => {
  expect(splitAddresses(list)).toEqual(addresses);
});
