// What is not acceptable gets a problem with a stable code, says where it is wrong, and has changed nothing.

import { Compile } from 'typebox/compile';
import { beforeAll, describe, expect, test } from 'vitest';
import { Problem } from '../../../coordinator/api/errors.ts';
import { defaultPolicy } from '../../../shared/model/policy/policy.ts';
import { alikeServers, buildState } from '../../support/clusters/cluster-builder.ts';
import { type ServedState, serveState, stored } from './served-state.ts';

const state = buildState(
  {
    servers: alikeServers(3, { b1: { freePercent: 10 }, b2: {} }),
    volumes: {
      vol1: {
        kind: 'replicate',
        members: 3,
        bricks: ['gluster1:b1/vol1', 'gluster2:b1/vol1', 'gluster3:b1/vol1'],
      },
    },
  },
  { policies: { vol1: { mode: 'plan' } } },
);
const json = { 'content-type': 'application/json' };
const policyUrl = '/v1/volumes/vol1/policy';

let served: ServedState;
let plan: string;

beforeAll(async () => {
  served = await serveState(state);
  plan = stored(served.store).plans[0]!;
});

const policies: [name: string, body: unknown, pointer: string, detail: RegExp][] = [
  [
    'of a wrong type',
    { ...defaultPolicy, mode: 7 },
    '/mode',
    /^must be "off", "plan" or "auto" \(found 7\)$/,
  ],
  [
    'with an invalid word',
    { ...defaultPolicy, mode: 'on' },
    '/mode',
    /^must be "off", "plan" or "auto" \(found "on"\)$/,
  ],
  [
    'with a text for a duration',
    { ...defaultPolicy, holdSeconds: 'soon' },
    '/holdSeconds',
    /must be a duration, such as 5m/,
  ],
  [
    'with a number that is too great',
    { ...defaultPolicy, holdSeconds: 1e9 },
    '/holdSeconds',
    /must be a duration, such as 5m, at most 7d \(found 1000000000\)/,
  ],
  [
    'with a fraction',
    { ...defaultPolicy, cooldownSeconds: 0.5 },
    '/cooldownSeconds',
    /must be a whole number \(found 0.5\)/,
  ],
  ['with a field too many', { ...defaultPolicy, maxBricks: 3 }, '/maxBricks', /^is not known here$/],
  [
    'with a misspelt limit',
    { ...defaultPolicy, limits: { ...defaultPolicy.limits, maxBrick: 3 } },
    '/limits/maxBrick',
    /^is not known here; did you mean maxBricks\?$/,
  ],
  [
    'with a tag that is two',
    { ...defaultPolicy, placement: { ...defaultPolicy.placement, allowTags: ['ssd nvme'] } },
    '/placement/allowTags/0',
    /must be a word without spaces and commas, such as ssd \(found "ssd nvme": a space is not possible there\)/,
  ],
  ['that is null', null, '', /must be an object/],
  [
    'with an unknown day',
    { ...defaultPolicy, window: { days: ['mon', 'some'], from: '22:00', to: '06:00' } },
    '/window/days/1',
    /^must be "mon"/,
  ],
  ['that is a list', [defaultPolicy], '', /must be an object/],
];

describe.each(['PUT', 'PATCH'] as const)('a policy in a %s', (method) => {
  test.each(policies)('%s is refused with the place', async (_, body, pointer, detail) => {
    const problem = await refused(method, policyUrl, JSON.stringify(body), 400, 'bad-input');
    const [error] = problem.errors ?? [];
    expect(error?.pointer).toBe(pointer);
    expect(error?.detail).toMatch(detail);
    expect(problem.errors).toHaveLength(1);
  });

  test('of mode auto without a limit is refused, and so is a target below the level', async () => {
    const auto = JSON.stringify({ ...defaultPolicy, mode: 'auto' });
    expect((await refused(method, policyUrl, auto, 400, 'bad-input')).detail).toMatch(/needs a limit/);
    const low = JSON.stringify({ ...defaultPolicy, target: { freePercent: 5 } });
    expect((await refused(method, policyUrl, low, 400, 'bad-input')).detail).toMatch(/must be above/);
  });
});

const bodies: [name: string, body: string, headers: Record<string, string>, status: number, code: string][] =
  [
    ['is no JSON', '{"mode":', json, 400, 'bad-input'],
    ['has a prototype to poison', '{"__proto__":{"mode":"auto"}}', json, 400, 'bad-input'],
    ['is larger than 64 KiB', `"${'x'.repeat(70_000)}"`, json, 413, 'too-large'],
    ['is text', '{}', { 'content-type': 'text/plain' }, 415, 'unsupported'],
    ['is a form', 'mode=auto', { 'content-type': 'application/x-www-form-urlencoded' }, 415, 'unsupported'],
    ['has no type', '{}', {}, 415, 'unsupported'],
  ];

describe.each([
  ['PUT', (): string => policyUrl],
  ['POST', (): string => '/v1/volumes/vol1/plans'],
  ['POST', (): string => '/v1/volumes/vol1/scrub'],
  ['POST', (): string => `/v1/plans/${plan}/approve`],
  ['POST', (): string => `/v1/plans/${plan}/cancel`],
] as const)('%s: a body that', (method, url) => {
  test.each(bodies)('%s', async (_, body, headers, status, code) => {
    await refused(method, url(), body, status, code, headers);
  });
});

test.each([
  ['PUT', (): string => policyUrl],
  ['POST', (): string => '/v1/volumes/vol1/plans'],
  ['POST', (): string => `/v1/plans/${plan}/approve`],
] as const)('%s: an empty body where something has to be said', async (method, url) => {
  await refused(method, url(), '', 400, 'bad-input', json);
});

describe('a path or a query', () => {
  const ofVolume = ['', '/policy', '/forecast', '/history', '/usage', '/scrub'];
  test.each([
    ['/v1/nothing', 404, 'not-found'],
    ['/v1/servers/unknown', 404, 'not-found'],
    ['/v1/mesh?server=unknown', 404, 'not-found'],
    ['/v1/mesh?trouble=perhaps', 400, 'bad-input'],
    ...ofVolume.map((part): [string, number, string] => [`/v1/volumes/vol9${part}`, 404, 'not-found']),
    ['/v1/risks?volume=vol9', 404, 'not-found'],
    ['/v1/volumes/vol1/history?from=5&to=5', 400, 'bad-input'],
    ['/v1/volumes/vol1/history?from=0&step=60000', 400, 'bad-input'],
    ['/v1/volumes/vol1/history?step=1', 400, 'bad-input'],
    ['/v1/volumes/vol1/history?since=5', 400, 'bad-input'],
    ['/v1/plans/grow-vol9-1', 404, 'not-found'],
    ['/v1/volumes/..%2f..%2fetc', 400, 'bad-input'],
    ['/v1/servers/UPPER', 404, 'not-found'],
    ['/v1/servers/under_score', 400, 'bad-input'],
    [`/v1/servers/${'x'.repeat(400)}`, 400, 'bad-input'],
    ['/v1/servers/%zz', 400, 'bad-input'],
    ['/v1/servers?limit=0', 400, 'bad-input'],
    ['/v1/journal?event=nothing', 400, 'bad-input'],
    ['/v1/journal?cursor=IngiCg', 400, 'bad-input'],
    ['/v1/servers?limit=501', 400, 'bad-input'],
    ['/v1/servers?limit=many', 400, 'bad-input'],
    ['/v1/servers?limit=1&limit=2', 400, 'bad-input'],
    ['/v1/servers?cursor=nonsense', 400, 'bad-input'],
    ['/v1/servers?frehs=true', 400, 'bad-input'],
    ['/v1/servers?order=random', 400, 'bad-input'],
    ['/v1/zones?limit=1', 400, 'bad-input'],
    ['/v1/configurations?taken=maybe', 400, 'bad-input'],
    ['/v1/plans?status=finished', 400, 'bad-input'],
    ['/v1/findings?severity=bad', 400, 'bad-input'],
  ])('%s gets %i %s', async (url, status, code) => {
    await refused('GET', url, undefined, status, code, {});
  });
});

test.each([
  '/v1/bricks?volume=vol9',
  '/v1/bricks?server=gluster9',
  '/v1/slots?server=gluster9',
  '/v1/mounts?volume=vol9',
  '/v1/mounts?server=gluster9',
  '/v1/shares?volume=vol9',
  '/v1/plans?volume=vol9',
  '/v1/journal?volume=vol9',
  '/v1/journal?volume=vol9&since=1&event=decided',
  '/v1/journal?plan=grow-vol9-1',
  '/v1/findings?server=gluster9',
])('%s is an error for those who want one, and an empty list for others', async (url) => {
  await refused('GET', url, undefined, 404, 'not-found', { prefer: 'handling=strict' });
  expect((await served.api.inject(url)).json().items).toEqual([]);
});

test('a mistyped word of very many is answered with the one that was meant', async () => {
  const { detail } = await refused('GET', '/v1/findings?code=brick-dwn', undefined, 400, 'bad-input', {});
  expect(detail).toMatch(/^code is unknown: "brick-dwn"; did you mean brick-down\?$/);
});

test('a name that nothing can have is answered without the pattern of names', async () => {
  const { detail, errors } = await refused('GET', '/v1/plans/films', undefined, 400, 'bad-input', {});
  expect(detail).toBe('invalid ID "films": expected the ID of a plan, such as grow-films-20261220t191802z');
  expect(errors).toMatchObject([{ pointer: '/id' }]);
});

describe('who asks', () => {
  test.each([
    ['a foreign name that points here', { host: 'attacker.example' }],
    ['a foreign page', { 'sec-fetch-site': 'cross-site', ...json }],
  ])('%s is refused, and logged', async (_, headers) => {
    const before = served.log.length;
    await refused('PUT', policyUrl, JSON.stringify(defaultPolicy), 400, 'bad-input', { ...json, ...headers });
    expect(served.log[before]).toMatchObject({ level: 'warn', fields: { address: '127.0.0.1' } });
  });

  test.each(['127.0.0.1:7480', '[::1]:7480', 'localhost', 'gluster1:7480'])(
    '%s is answered',
    async (host) => {
      expect((await served.api.inject({ url: '/livez', headers: { host } })).statusCode).toBe(200);
    },
  );
});

describe('a plan', () => {
  test('is not approved by another hash', async () => {
    const body = JSON.stringify({ hash: 'f'.repeat(64) });
    const problem = await refused('POST', `/v1/plans/${plan}/approve`, body, 409, 'conflict');
    expect(problem.reasons).toEqual([expect.stringContaining('has the hash')]);
  });

  test('of another goal is not to be had', async () => {
    const problem = await refused('POST', '/v1/volumes/vol1/plans', '{"goal":"melt"}', 400, 'bad-input');
    expect(problem.errors).toEqual([
      {
        pointer: '/goal',
        detail: expect.stringMatching(
          /^is unknown: "melt"; all possible values: grow, replace-brick, .*, delete-volume$/,
        ),
      },
    ]);
  });
});

test.each([
  ['{"goal":"replace-brick"}', 'the goal replace-brick requires brick'],
  ['{"goal":"grow","onto":{"server":"gluster1"}}', 'the goal grow does not accept onto'],
  ['{"goal":"shrink","throttle":"lazy"}', 'the goal shrink does not accept throttle'],
  [
    '{"goal":"rebalance","layoutOnly":true,"throttle":"lazy"}',
    'throttle cannot be used with layoutOnly, which moves no files',
  ],
])('a request of %s is refused with a sentence', async (body, sentence) => {
  const problem = await refused('POST', '/v1/volumes/vol1/plans', body, 400, 'bad-input');
  expect(problem.detail).toBe(sentence);
});

test.each([
  ['{}', 404, 'not-found'],
  ['{"name":"chat"}', 404, 'not-found'],
  ['{"nmae":"chat"}', 400, 'bad-input'],
] as const)(
  'a test of notifications with %s gets %i without notification targets',
  async (body, status, code) => {
    await refused('POST', '/v1/notifications/test', body, status, code);
  },
);

test('the response hides internal errors, and the log has them', async () => {
  const broken = await serveState(state);
  broken.store.close();
  const response = await broken.api.inject({
    method: 'PUT',
    url: policyUrl,
    payload: { ...defaultPolicy, mode: 'off' },
  });
  expect(response.statusCode).toBe(500);
  expect(response.json()).toMatchObject({ code: 'internal', detail: expect.not.stringMatching(/database/) });
  expect(broken.log.filter(({ level }) => level === 'error')).toMatchObject([
    { message: 'request failed', fields: { error: expect.stringMatching(/database/) } },
    { message: 'cannot write the audit log' },
  ]);
});

async function refused(
  method: 'GET' | 'PUT' | 'PATCH' | 'POST',
  url: string,
  payload: string | undefined,
  status: number,
  code: string,
  headers: Record<string, string> = json,
): Promise<Problem> {
  const before = stored(served.store);
  const response = await served.api.inject({
    method,
    url,
    headers,
    ...(payload === undefined ? {} : { payload }),
  });
  await served.settle();
  const problem: Problem = response.json();
  expect([response.statusCode, problem.code]).toEqual([status, code]);
  expect(response.headers['content-type']).toMatch(/^application\/problem\+json;/);
  expect(Compile(Problem).Errors(problem)).toEqual([]);
  expect(problem).toMatchObject({ status, type: `urn:mortar:error:${code}`, instance: url.split('?')[0] });
  expect(stored(served.store)).toEqual(before);
  return problem;
}
