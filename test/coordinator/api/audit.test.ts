// What the audit log remembers, and what it does not.
import { beforeEach, describe, expect, test } from 'vitest';
import { defaultPolicy } from '../../../shared/model/policy/policy.ts';
import { alikeServers, buildState } from '../../support/clusters/cluster-builder.ts';
import { type Guarded, serveGuarded } from './holders.ts';
import { serveState } from './served-state.ts';

const state = buildState({
  servers: alikeServers(3, { b1: {}, b2: {} }),
  volumes: {
    vol1: {
      kind: 'replicate',
      members: 3,
      bricks: ['gluster1:b1/vol1', 'gluster2:b1/vol1', 'gluster3:b1/vol1'],
    },
  },
});
const change = { method: 'PUT', url: '/v1/volumes/vol1/policy', payload: defaultPolicy } as const;

let guarded: Guarded;
beforeEach(async () => {
  guarded = await serveGuarded(state);
});

const as = (token: string) => ({ headers: { authorization: `Bearer ${token}` } });
const entries = () => guarded.served.store.audit.page({ limit: 100, from: null }).items;

describe('the audit log has', () => {
  test('a change with who, from where, what, and what came of it', async () => {
    await guarded.served.api.inject({ ...change, ...as(guarded.tokens.operator) });
    expect(entries()).toEqual([
      {
        at: guarded.served.clock.now(),
        who: 'operator',
        role: 'operator',
        address: '127.0.0.1',
        operation: 'setPolicy',
        method: 'PUT',
        path: '/v1/volumes/vol1/policy',
        status: 200,
        problem: null,
        changes: [],
      },
    ]);
  });

  test('the old and the new value of each changed setting', async () => {
    const { api } = guarded.served;
    const sent = as(guarded.tokens.operator);
    const settings = { level: { freePercent: 15 }, window: { from: '22:00' } };
    await api.inject({ method: 'PATCH', url: '/v1/volumes/vol1/policy', payload: settings, ...sent });
    const freeze = { isFrozen: true, freezeReason: 'new switch' };
    await api.inject({ method: 'PATCH', url: '/v1/cluster', payload: freeze, ...sent });
    const [frozen, policy] = entries();
    expect(frozen?.changes).toEqual(['isFrozen: false → true', 'freezeReason: none → new switch']);
    expect(policy?.changes).toContain('level.freePercent: 20 → 15');
    expect(policy?.changes).toContain('window.from: none → 22:00');
  });

  test.each([
    [
      'is not allowed to the caller',
      'viewer',
      defaultPolicy,
      403,
      /requires the role operator, but viewer has the role viewer/,
    ],
    ['is not acceptable', 'operator', { mode: 'on' }, 400, /mode must be/],
  ] as const)('a change that %s, with the reason', async (_, role, payload, status, problem) => {
    await guarded.served.api.inject({ ...change, payload, ...as(guarded.tokens[role]) });
    expect(entries()).toMatchObject([{ who: role, status, problem: expect.stringMatching(problem) }]);
  });

  test('a rejected read', async () => {
    await guarded.served.api.inject({ url: '/v1/audit?limit=1', ...as(guarded.tokens.viewer) });
    expect(entries()).toMatchObject([{ who: 'viewer', path: '/v1/audit', status: 403 }]);
  });

  test('a change on the coordinator host under the name that the caller says', async () => {
    const { api, store } = await serveState(state);
    for (const user of ['alice@example.org', 'two\nlines']) {
      await api.inject({ ...change, headers: { 'x-mortar-user': user } });
    }
    const { items } = store.audit.page({ limit: 10, from: null });
    expect(items).toMatchObject([
      { who: 'an operator', address: null },
      { who: 'alice@example.org', address: null },
    ]);
  });
});

describe('the audit log has no', () => {
  test('question: what is read, and what a change would be', async () => {
    const headers = as(guarded.tokens.operator);
    const read = await guarded.served.api.inject({ url: '/v1/volumes', ...headers });
    const preview = { method: 'POST', url: '/v1/volumes/vol1/plans', payload: { goal: 'grow' } } as const;
    const shown = await guarded.served.api.inject({ ...preview, ...headers });
    expect([read.statusCode, shown.statusCode, entries()]).toEqual([200, 200, []]);
  });

  test.each([
    ['', null, 401],
    [', even if reading is open,', 'viewer', 403],
  ] as const)(
    'a request without access%s is not written to the audit log, only to the log of the process',
    async (_, anonymous, status) => {
      guarded = await serveGuarded(state, anonymous);
      const answer = await guarded.served.api.inject(change);
      expect(answer.statusCode).toBe(status);
      expect(answer.json().detail).toMatch(/^this requires a token.*mortar token create NAME/);
      expect(entries()).toEqual([]);
      expect(guarded.served.log).toMatchObject([
        { level: 'warn', fields: { address: '127.0.0.1', path: '/v1/volumes/vol1/policy' } },
      ]);
    },
  );
});

test('it is read from the newest on, page by page', async () => {
  const headers = as(guarded.tokens.admin);
  for (let count = 0; count < 3; count += 1) await guarded.served.api.inject({ ...change, ...headers });
  const first = (await guarded.served.api.inject({ url: '/v1/audit?limit=2', ...headers })).json();
  expect([first.items.length, first.next]).toEqual([2, expect.any(String)]);
  const last = await guarded.served.api.inject({ url: `/v1/audit?cursor=${first.next}`, ...headers });
  expect([last.json().items.length, last.json().next]).toEqual([1, null]);
});
