// Headers of requests without access change nothing, and the API survives them: random headers as bytes on
// a real socket, since a client would refuse to send most of them.
import { once } from 'node:events';
import { type AddressInfo, connect } from 'node:net';
import { text } from 'node:stream/consumers';
import * as fc from 'fast-check';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { buildApi } from '../../../coordinator/api/build-api.ts';
import { recogniseByToken } from '../../../coordinator/api/callers.ts';
import type { Api } from '../../../coordinator/api/typed-instance.ts';
import { buildState } from '../../support/clusters/cluster-builder.ts';
import { randomCases } from '../../support/random/random-cases.ts';
import { type ServedState, serveState, stored } from './served-state.ts';

let served: ServedState;
let api: Api;

beforeAll(async () => {
  served = await serveState(buildState({ servers: {}, volumes: {} }), {
    recognise: ({ tokens }, now) => recogniseByToken(tokens, now, null),
  });
  api = buildApi({ ...served.apiOptions, limits: { caller: 100_000, stranger: 100_000 } });
  await api.listen({ host: '127.0.0.1', port: 0 });
});
afterAll(() => api.close());

const body = '{"name":"me","role":"admin","lifeSeconds":60}';
/** What a client would write, which other headers then contradict. */
const usual = ['host: localhost', 'content-type: application/json', `content-length: ${body.length}`];

const names = fc.oneof(
  fc.constantFrom(
    ...['authorization', 'content-type', 'content-length', 'content-encoding', 'transfer-encoding'],
    ...['host', 'origin', 'sec-fetch-site', 'cookie', 'accept', 'accept-encoding', 'range', 'expect'],
    ...['upgrade', 'connection', 'te', 'trailer', 'forwarded', 'x-forwarded-for', 'x-forwarded-host'],
    ...['x-http-method-override', 'x-mortar-user', 'if-none-match', '__proto__', 'constructor'],
  ),
  fc.string({ maxLength: 20 }),
);
const values = fc.oneof(
  fc.constantFrom(
    ...['Bearer ', 'Bearer null', 'Basic YWRtaW46YWRtaW4=', 'bearer  x.y', 'application/json', 'text/plain'],
    ...['chunked', 'chunked, chunked', '0', '-1', '99999999999999999999', '2, 2', 'identity', 'gzip'],
    ...['localhost', '127.0.0.1', 'same-origin', '100-continue', 'websocket', 'Upgrade', 'close', 'root'],
  ),
  fc.string({ unit: 'binary', maxLength: 50 }),
  fc.string({ unit: 'grapheme-ascii', minLength: 1000, maxLength: 10_000 }),
);

test('a request without access changes nothing, whatever its headers', () =>
  fc.assert(
    fc.property(fc.array(fc.tuple(names, values), { maxLength: 8 }), async (headers) => {
      const lines = [...usual, ...headers.map(([name, value]) => `${name}: ${value}`)];
      const answer = await exchange(`POST /v1/tokens HTTP/1.1\r\n${lines.join('\r\n')}\r\n\r\n${body}`);
      // Nothing at all is an answer, too: the connection was closed.
      expect(answer).toMatch(/^(HTTP\/1\.1 (100 Continue\r\n\r\nHTTP\/1\.1 )?4\d\d |$)/);
      expect(served.store.tokens.list(0)).toEqual([]);
      expect(stored(served.store)).toEqual({ policies: [], plans: [], statuses: [] });
      expect((await api.inject('/livez')).statusCode).toBe(200);
    }),
    { numRuns: randomCases(500) },
  ));

/** All that is answered to `request`, after which this side says nothing more. */
async function exchange(request: string): Promise<string> {
  const { port } = api.server.address() as AddressInfo;
  const socket = connect(port, '127.0.0.1');
  await once(socket, 'connect');
  // The server may close while it is still being sent to; what it said by then is what counts.
  socket.on('error', () => {});
  socket.end(request);
  return text(socket).catch(() => '');
}
