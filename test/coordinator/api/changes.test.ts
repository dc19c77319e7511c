// Parts of a setting can be changed alone, and a client that replaces all of it can name the version that it has read.
import { expect, test } from 'vitest';
import { buildApi } from '../../../coordinator/api/build-api.ts';
import { defaultPolicy } from '../../../shared/model/policy/policy.ts';
import { alikeServers, buildState, policyWith } from '../../support/clusters/cluster-builder.ts';
import { serveState } from './served-state.ts';

const full = {
  servers: alikeServers(2, { b1: { freePercent: 10 }, b2: {} }),
  volumes: {
    vol1: { kind: 'replicate' as const, members: 2, bricks: ['gluster1:b1/vol1', 'gluster2:b1/vol1'] },
  },
};
const policyUrl = '/v1/volumes/vol1/policy';

test('a PATCH changes what it names, also as a merge patch by name', async () => {
  const { api, store } = await serveState(buildState(full));
  const frozen = await api.inject({ method: 'PATCH', url: '/v1/cluster', payload: { isFrozen: true } });
  expect(frozen.json()).toMatchObject({ isFrozen: true, defaults: defaultPolicy });
  const policy = await api.inject({
    ...{ method: 'PATCH', url: policyUrl, payload: '{"level":{"freePercent":25},"forecast":null}' },
    headers: { 'content-type': 'application/merge-patch+json' },
  });
  const expected = { ...defaultPolicy, level: { ...defaultPolicy.level, freePercent: 25 }, forecast: null };
  expect(policy.json()).toEqual({ volume: 'vol1', policy: expected, isDefault: false });
  expect([...store.load().policies.values()]).toEqual([expected]);
});

test('a request without a body may name its type, as many clients do', async () => {
  const { api } = await serveState(buildState(full));
  const headers = { 'content-type': 'application/json' };
  const url = '/v1/servers/gluster7';
  expect((await api.inject({ method: 'DELETE', url, headers })).json().code).toBe('not-found');
  const put = await api.inject({ method: 'PUT', url: policyUrl, headers });
  expect([put.statusCode, put.json().detail]).toEqual([400, 'the body is missing; it must be an object']);
});

test('a PUT without a body changes nothing', async () => {
  const own = policyWith({ mode: 'off' });
  const { api, store } = await serveState(buildState(full, { policies: { vol1: own } }));
  const answer = await api.inject({ method: 'PUT', url: policyUrl });
  expect([answer.statusCode, answer.json().code]).toEqual([400, 'bad-input']);
  expect((await api.inject(policyUrl)).json()).toMatchObject({ policy: own, isDefault: false });
  expect(store.load().policies.size).toBe(0);
});

test('a PUT takes the default for whatever a script does not know yet', async () => {
  const { api } = await serveState(buildState(full));
  const { rebalance: _, longWork: __, ...older } = { ...defaultPolicy, mode: 'off' };
  const set = await api.inject({
    method: 'PUT',
    url: policyUrl,
    payload: { ...older, level: { freePercent: 25 } },
  });
  expect(set.json().policy).toEqual({
    ...{ ...defaultPolicy, mode: 'off' },
    level: { ...defaultPolicy.level, freePercent: 25 },
  });
  const { freezeReason: ___, changedAt: ____, ...cluster } = (await api.inject('/v1/cluster')).json();
  const whole = await api.inject({
    method: 'PUT',
    url: '/v1/cluster',
    payload: { ...cluster, defaults: older },
  });
  expect(whole.json()).toMatchObject({ defaults: { mode: 'off', rebalance: 'layout' }, freezeReason: null });
});

test('a PUT without a word about the freeze is refused, because it would lift it', async () => {
  const { api, store } = await serveState(buildState(full));
  await api.inject({ method: 'PATCH', url: '/v1/cluster', payload: { isFrozen: true } });
  const answer = await api.inject({
    method: 'PUT',
    url: '/v1/cluster',
    payload: { defaults: defaultPolicy },
  });
  expect(answer.json()).toMatchObject({
    status: 400,
    errors: [{ pointer: '/isFrozen', detail: 'is missing; it must be true or false' }],
  });
  expect(store.load().intent.isFrozen).toBe(true);
});

test('a reason without a freeze is refused', async () => {
  const { api } = await serveState(buildState(full));
  const payload = { freezeReason: 'the racks move' };
  const answer = await api.inject({ method: 'PATCH', url: '/v1/cluster', payload });
  expect(answer.json()).toMatchObject({
    status: 400,
    detail: expect.stringContaining('also set isFrozen to true'),
  });
});

test.each([
  [policyUrl, 'PUT', defaultPolicy, { mode: 'off' }],
  [policyUrl, 'PATCH', { mode: 'plan' }, { mode: 'off' }],
  [
    '/v1/cluster',
    'PUT',
    { defaults: defaultPolicy, isFrozen: false, freezeReason: null },
    { isFrozen: true },
  ],
] as const)(
  '%s: a %s for a version that is not there any more is a conflict',
  async (url, method, mine, theirs) => {
    const { api } = await serveState(buildState(full));
    const { etag = '' } = (await api.inject(url)).headers;
    const write = (headers: Record<string, string>) => api.inject({ method, url, payload: mine, headers });
    await api.inject({ method: 'PATCH', url, payload: theirs });
    const present = (await api.inject(url)).json();
    const refused = await write({ 'if-match': String(etag) });
    expect(refused.json()).toMatchObject({
      status: 409,
      code: 'conflict',
      detail: expect.stringMatching(/read it again/),
    });
    expect((await api.inject(url)).json()).toEqual(present);
    const newest = String((await api.inject(url)).headers.etag);
    const written = await write({ 'if-match': `"0", W/${newest}` });
    expect(written.statusCode).toBe(200);
    expect((await api.inject(url)).headers.etag).toBe(written.headers.etag);
    expect((await write({})).statusCode).toBe(200);
  },
);

test('a declaration for a version that is not there any more is a conflict', async () => {
  const { api } = await serveState(buildState(full));
  const url = '/v1/cluster/declared';
  const { cluster } = (await api.inject('/v1/cluster/export')).json();
  const declare = (headers: Record<string, string>) =>
    api.inject({ method: 'PUT', url, payload: { cluster, remove: [] }, headers });
  const etag = String((await api.inject(url)).headers.etag);
  expect((await declare({ 'if-match': etag })).statusCode).toBe(200);
  expect((await declare({ 'if-match': etag })).json()).toMatchObject({ status: 409, code: 'conflict' });
});

test('a declaration takes the default for what a script does not know yet', async () => {
  const { api, store } = await serveState(buildState(full));
  const servers = [{ name: 'gluster1', address: '10.0.0.1' }];
  const payload = { cluster: { servers } };
  const preview = await api.inject({ method: 'POST', url: '/v1/cluster/declared/preview', payload });
  expect(preview.statusCode).toBe(200);
  const set = await api.inject({ method: 'PUT', url: '/v1/cluster/declared', payload });
  expect(set.statusCode).toBe(200);
  expect(store.load().declaration?.cluster).toEqual({
    servers: [{ ...servers[0], aliases: [] }],
    ...{ clients: [], volumes: [], configuration: { drift: 'repair' } },
  });
});

test('what is previewed and proposed at once is worked out once', async () => {
  const served = await serveState(buildState(full, { policies: { vol1: policyWith({ mode: 'off' }) } }));
  const { coordination } = served.apiOptions;
  let previews = 0;
  const api = buildApi({
    ...served.apiOptions,
    coordination: {
      ...coordination,
      preview(request) {
        previews += 1;
        return coordination.preview(request);
      },
    },
  });
  const payload = { goal: 'grow', propose: true };
  const answer = await api.inject({ method: 'POST', url: '/v1/volumes/vol1/plans', payload });
  expect([answer.statusCode, previews]).toEqual([201, 1]);
  expect([...served.store.load().plans.values()].map(({ plan }) => plan.hash)).toEqual([
    answer.json().plan.hash,
  ]);
});
