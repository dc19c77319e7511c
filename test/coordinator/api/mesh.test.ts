// What /v1/mesh answers: rows, what they mean together, and less of both where less is asked for.
import { expect, test } from 'vitest';
import { alikeServers, buildState } from '../../support/clusters/cluster-builder.ts';
import { meshViews, unreachable } from '../../support/reports/mesh-views.ts';
import { serveState } from './served-state.ts';

const names = ['gluster1', 'gluster2', 'gluster3', 'gluster4'];

async function ask(query: string) {
  const views = meshViews(names, (from, to) =>
    from === 'gluster2' && to === 'gluster1' ? unreachable(2) : {},
  );
  const state = buildState({ servers: alikeServers(5, { b1: {} }), volumes: {} }, { rest: { views } });
  const { api } = await serveState(state);
  const { conclusions, conclusionCount, items, next } = (await api.inject(`/v1/mesh${query}`)).json();
  const rows = items.map(
    ({ server, readings }: { server: string; readings: { server: string; reach: string }[] }) =>
      `${server}: ${readings.map((reading) => `${reading.server} ${reading.reach}`).join(', ')}`,
  );
  return { conclusions, conclusionCount, items, rows, next };
}

test('every server has a row with all that it probed lately, and the sentences come first', async () => {
  const { conclusions, conclusionCount, items, rows } = await ask('');
  expect(conclusionCount).toBe(1);
  expect(conclusions).toMatchObject([
    { code: 'path-blocked', subject: 'gluster1', servers: ['gluster1', 'gluster2'] },
  ]);
  expect(rows[1]).toBe(
    'gluster2: gluster1 unreachable, gluster2 answers, gluster3 answers, gluster4 answers',
  );
  expect(items[0]).toMatchObject({ isHeard: true, viewAgeMs: expect.any(Number), slowness: 0 });
  expect(items[0].readings[1]).toMatchObject({
    address: '10.0.0.2',
    result: 'open',
    probedAgeMs: expect.any(Number),
  });
  expect(items[4]).toMatchObject({ server: 'gluster5', viewAgeMs: null, slowness: null, readings: [] });
});

test.each([
  ['?trouble=true', ['gluster2: gluster1 unreachable'], 1],
  ['?server=gluster1&trouble=true', ['gluster2: gluster1 unreachable'], 1],
  [
    '?server=gluster3',
    [
      'gluster1: gluster3 answers',
      'gluster2: gluster3 answers',
      'gluster3: gluster1 answers, gluster2 answers, gluster3 answers, gluster4 answers',
      'gluster4: gluster3 answers',
    ],
    0,
  ],
  ['?server=gluster5', ['gluster5: '], 0],
])('%s asks for less', async (query, rows, count) => {
  expect(await ask(query)).toMatchObject({ rows, conclusionCount: count });
});

test('it comes in pages like every list', async () => {
  const first = await ask('?limit=2');
  expect(first.items).toHaveLength(2);
  const second = await ask(`?limit=2&cursor=${first.next}`);
  expect(second.items.map(({ server }: { server: string }) => server)).toEqual(['gluster3', 'gluster4']);
});
