// Filters find their entries anywhere in a long journal or audit log, including after the clock was set.
import { beforeAll, expect, test } from 'vitest';
import { buildState } from '../../support/clusters/cluster-builder.ts';
import { type ServedState, serveState } from './served-state.ts';

const rare = [100, 200, 300];
/** The clock was set back before the last entry. */
const times = [...rare, ...Array.from({ length: 21_000 }, (_, index) => 1000 + index), 50];
let served: ServedState;

beforeAll(async () => {
  served = await serveState(buildState({ servers: {}, volumes: {} }));
  served.store.save({
    journal: times.map((at) => ({
      at,
      plan: null,
      event: rare.includes(at) ? 'policy-set' : 'decided',
      message: 'text',
    })),
  });
  for (const at of times) {
    served.store.audit.append({
      ...{ at, role: 'admin', address: null, operation: null, method: 'PUT', status: 200 },
      ...{ problem: null, changes: null },
      ...(rare.includes(at) ? { who: 'Örjan', path: '/v1/a_b' } : { who: 'alice', path: '/v1/a-b' }),
    });
  }
});

async function read(query: string) {
  const { items, next } = (await served.api.inject(`/v1/${query}`)).json();
  return { found: items.map(({ at }: { at: number }) => at), next };
}

test.each([
  ['journal?brief=true', [300, 200, 100]],
  ['audit?who=%20%C3%B6R', [300, 200, 100]],
  ['audit?path=A_B', [300, 200, 100]],
  ...['journal', 'audit'].flatMap((log): [string, number[]][] => [
    [`${log}?until=300`, [50, 200, 100]],
    [`${log}?until=0`, []],
    [`${log}?since=200&until=301`, [300, 200]],
  ]),
])('the first page of %s has all matches', async (query, found) => {
  expect(await read(query)).toEqual({ found, next: null });
});

test.each(['journal', 'audit'])('pages of the %s have each entry once', async (log) => {
  // The first part that the store searches ends at 2001.
  const query = `${log}?since=1998&until=2003&limit=3`;
  const { found, next } = await read(query);
  expect(found).toEqual([2002, 2001, 2000]);
  expect(await read(`${query}&cursor=${next}`)).toEqual({ found: [1999, 1998], next: null });
});

test('one call of the store searches only a part of a log', () => {
  const query = { until: 10, limit: 1, from: null };
  const unfinished = { items: [], next: expect.any(Number) };
  expect(served.store.audit.page(query)).toEqual(unfinished);
  expect(served.store.journal({ ...query, order: 'newest-first' })).toEqual(unfinished);
});

test('an unknown volume is refused as in a short journal', async () => {
  const headers = { prefer: 'handling=strict' };
  expect((await served.api.inject({ url: '/v1/journal?volume=vol9', headers })).statusCode).toBe(404);
});
