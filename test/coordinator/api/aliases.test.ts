// A declared server may have other names. Mortar uses only its own one, and says so instead of finding nothing.
import { expect, test } from 'vitest';
import { alikeServers, buildState } from '../../support/clusters/cluster-builder.ts';
import { declare } from '../../support/clusters/declare.ts';
import { serveState } from './served-state.ts';

const cluster = {
  servers: alikeServers(1, { b1: {} }),
  volumes: { vol1: { kind: 'distribute' as const, bricks: ['gluster1:b1/vol1'] } },
};
const declaration = { cluster: declare({ gluster1: '10.0.0.1 storage1' }), changedAt: 0 };
const { api } = await serveState(buildState(cluster, { rest: { declaration } }));

test.each([
  ['GET', '/v1/slots?server=storage1', undefined, 404],
  ['GET', '/v1/bricks?server=storage1', undefined, 404],
  ['GET', '/v1/servers/storage1', undefined, 404],
  ['GET', '/v1/mesh?server=storage1', undefined, 404],
  ['PATCH', '/v1/volumes/vol1/policy', { placement: { excludeServers: ['storage1'] } }, 400],
] as const)('%s %s names the server with this alias', async (method, url, payload, status) => {
  const headers = { prefer: 'handling=strict' };
  const answer = await api.inject({ method, url, headers, ...(payload && { payload }) });
  expect([answer.statusCode, answer.json().detail]).toEqual([
    status,
    expect.stringContaining('storage1 is an alias of gluster1: use that name'),
  ]);
});

test('a finding cannot be muted for an alias', async () => {
  const payload = { subject: 'storage1', forMs: 60_000 };
  const headers = { prefer: 'handling=strict' };
  const answer = await api.inject({
    method: 'POST',
    url: '/v1/findings/server-silent/mute',
    headers,
    payload,
  });
  expect(answer.json().detail).toBe(
    'server-silent cannot be muted: nothing is called storage1; did you mean gluster1?',
  );
});
