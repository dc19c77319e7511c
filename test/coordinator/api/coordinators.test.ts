// Invalid requests for standby coordinators are refused with the place of the error.
import { expect, test } from 'vitest';
import { buildState } from '../../support/clusters/cluster-builder.ts';
import { serveState } from './served-state.ts';

const { api } = await serveState(buildState({ servers: {}, volumes: {} }));

test.each([
  ['POST', '/v1/coordinator-tokens', { ttlSeconds: '2d' }, 'ttlSeconds'],
  ['POST', '/v1/coordinator-tokens', { uses: 2 }, 'uses'],
  ['POST', '/v1/coordinators/join', {}, 'token'],
  ['DELETE', '/v1/coordinators/a=b', {}, 'name'],
] as const)('%s %s with %j', async (method, url, payload, field) => {
  const response = await api.inject({ method, url, payload });
  expect(response.json()).toMatchObject({ code: 'bad-input', detail: expect.stringContaining(field) });
});
