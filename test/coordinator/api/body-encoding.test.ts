// Bodies from shells and editors that do not save UTF-8: letters are never replaced by others.
import { expect, test } from 'vitest';
import { buildState } from '../../support/clusters/cluster-builder.ts';
import { serveState } from './served-state.ts';

const served = await serveState(buildState({ servers: {}, volumes: {} }));
const reason = 'Büro zieht um';
const text = JSON.stringify({ isFrozen: true, freezeReason: reason }, null, 2);

async function patch(payload: Buffer) {
  const headers = { 'content-type': 'application/json' };
  const response = await served.api.inject({ method: 'PATCH', url: '/v1/cluster', headers, payload });
  return { status: response.statusCode, ...response.json() };
}

test('a body in Latin-1 is refused with the line, and changes nothing', async () => {
  expect(await patch(Buffer.from(text, 'latin1'))).toMatchObject({
    ...{ status: 400, code: 'bad-input' },
    detail:
      'cannot read the body: line 3 is not UTF-8, but in another encoding such as Windows-1252; save the text as UTF-8',
  });
  expect((await served.api.inject('/v1/cluster')).json()).toMatchObject({ isFrozen: false });
});

test('a body with a mistake is refused with its place', async () => {
  expect(await patch(Buffer.from('{ "isFrozen": True }'))).toMatchObject({
    detail: 'cannot read the body: invalid JSON: line 1, column 15: write true, false or null, in lower case',
  });
});

test.each([
  ['UTF-8', Buffer.from(text)],
  ['UTF-8 with a byte-order mark', Buffer.from(`\uFEFF${text}`)],
  ['UTF-16', Buffer.from(`\uFEFF${text}`, 'utf16le')],
])('a body in %s is read', async (_, payload) => {
  expect(await patch(payload)).toMatchObject({ status: 200, freezeReason: reason });
});
