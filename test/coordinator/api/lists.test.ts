// Lists: their pages, filters and orders.
import { describe, expect, test } from 'vitest';
import { writeCursor } from '../../../coordinator/api/views/page.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import {
  alikeServers,
  buildState,
  GiB,
  morning,
  onServer,
  seenValue,
} from '../../support/clusters/cluster-builder.ts';
import { serveState } from './served-state.ts';

const replica3 = {
  servers: alikeServers(3, { b1: { freePercent: 50 }, b2: {} }),
  volumes: {
    vol1: {
      kind: 'replicate' as const,
      members: 3,
      bricks: ['gluster1:b1/vol1', 'gluster2:b1/vol1', 'gluster3:b1/vol1'],
    },
  },
};

describe('lists', () => {
  const many = buildState(
    { servers: alikeServers(7, { b1: {} }), volumes: {} },
    { silentMs: { gluster3: 60_000 } },
  );

  const racks = buildState({
    servers: {
      gluster1: { b1: { freePercent: 50 } },
      gluster2: { b1: { freePercent: 80 }, b2: { freePercent: 10 } },
      gluster3: { b1: { freePercent: 20 } },
      gluster4: { b1: { isMounted: false } },
    },
    zones: { gluster1: 'dc1/rack1', gluster2: 'dc1/rack2' },
    volumes: {},
  });

  test('come in pages that together have everything once, in order', async () => {
    const { api } = await serveState(many);
    const names: string[] = [];
    let cursor = '';
    for (let page = 0; page < 4; page += 1) {
      const { items, next } = (await api.inject(`/v1/servers?limit=2${cursor}`)).json();
      names.push(...items.map((server: { name: ServerName }) => server.name));
      cursor = next === null ? 'end' : `&cursor=${next}`;
    }
    expect(names).toEqual([1, 2, 3, 4, 5, 6, 7].map((number) => `gluster${number}`));
    expect(cursor).toBe('end');
  });

  test('go on after something whose key is long, as that of a finding with its sentence', async () => {
    const { api } = await serveState(many);
    const { statusCode } = await api.inject(`/v1/findings?cursor=${writeCursor('x'.repeat(4096))}`);
    expect(statusCode).toBe(200);
  });

  test.each([
    ['/v1/servers?fresh=false', ['gluster3']],
    ['/v1/servers?fresh=true&limit=1', ['gluster1']],
    ['/v1/servers?search=r5', ['gluster5']],
    ['/v1/servers?search=Gluster5%20', ['gluster5']],
    ['/v1/servers?order=worst&limit=2', ['gluster3', 'gluster1']],
    ['/v1/findings?server=gluster3', ['gluster3']],
    ['/v1/findings?server=gluster2', []],
    ['/v1/slots?server=gluster2', ['/bricks/b1']],
    ['/v1/slots?usable=false', []],
    ['/v1/findings?code=server-silent', ['gluster3']],
    ['/v1/findings?severity=warning', []],
    ['/v1/bricks?server=gluster2', []],
    ['/v1/plans?status=running', []],
  ])('are filtered by %s', async (url, expected) => {
    const { api } = await serveState(many);
    const { items } = (await api.inject(url)).json();
    expect(items.map((item: Record<string, string>) => item.name ?? item.subject ?? item.path)).toEqual(
      expected,
    );
  });

  test('the search finds an exact name before all names that begin with it', async () => {
    const state = buildState({
      servers: alikeServers(25, { b1: {} }),
      volumes: { gluster70: { kind: 'distribute', bricks: ['gluster1:b1/gluster70'] } },
    });
    const { api } = await serveState(state);
    const { items } = (await api.inject('/v1/search?text=gluster7')).json();
    expect(items[0]).toEqual({ kind: 'server', name: 'gluster7', of: null });
  });

  test('of volumes begin with the fullest where that is wanted', async () => {
    const { api } = await serveState(
      buildState({
        servers: { gluster1: { b1: { freePercent: 50 }, b2: { freePercent: 9 }, b3: { isMounted: false } } },
        volumes: Object.fromEntries(
          ['b1', 'b2', 'b3'].map((disk) => [
            `on-${disk}`,
            { kind: 'distribute', bricks: [`gluster1:${disk}/v`] },
          ]),
        ),
      }),
    );
    const names = async (query: string) =>
      (await api.inject(`/v1/volumes?${query}`)).json().items.map(({ name }: { name: string }) => name);
    expect(await names('')).toEqual(['on-b1', 'on-b2', 'on-b3']);
    expect(await names('order=fullest')).toEqual(['on-b3', 'on-b2', 'on-b1']);
    expect(await names('order=fullest&search=b1')).toEqual(['on-b1']);
  });

  test('of servers begin with the fullest or the worst where that is wanted', async () => {
    const { api } = await serveState(racks);
    const names = async (query: string) =>
      (await api.inject(`/v1/servers?${query}`)).json().items.map(({ name }: { name: string }) => name);
    expect(await names('order=fullest')).toEqual(['gluster2', 'gluster3', 'gluster1', 'gluster4']);
    expect(await names('order=fullest&zone=dc1')).toEqual(['gluster2', 'gluster1']);
    expect(await names('order=worst')).toEqual(['gluster4', 'gluster2', 'gluster3', 'gluster1']);
    expect(await names('zone=dc1/rack1')).toEqual(['gluster1']);
    expect(await names('zone=dc')).toEqual([]);
  });

  test('sort numbers in names by value, and continue after them', async () => {
    const { api } = await serveState(buildState({ servers: alikeServers(11, { b1: {} }), volumes: {} }));
    const { items, next } = (await api.inject('/v1/servers?limit=10')).json();
    const name = (item: { name: string }) => item.name;
    expect(items.map(name).slice(0, 2)).toEqual(['gluster1', 'gluster2']);
    const rest = (await api.inject(`/v1/servers?cursor=${next}`)).json().items;
    expect(rest.map(name)).toEqual(['gluster11']);
  });

  test('of all servers on the map are by zone, with the fullest disk of each', async () => {
    const { api } = await serveState(racks);
    expect((await api.inject('/v1/server-map')).json().items).toMatchObject([
      { name: 'gluster1', zone: 'dc1/rack1', isFresh: true, usedPercent: 50 },
      { name: 'gluster2', zone: 'dc1/rack2', usedPercent: 90 },
      { name: 'gluster3', zone: null, usedPercent: 80 },
      { name: 'gluster4', zone: null, usedPercent: null, critical: 1 },
    ]);
  });

  test('of zones have every level, and the servers without a zone', async () => {
    const { api } = await serveState(racks);
    const { items } = (await api.inject('/v1/zones')).json();
    const free = (leastFreePercent: number) => expect.objectContaining({ leastFreePercent });
    expect(items).toMatchObject([
      { zone: 'dc1', servers: { total: 2, fresh: 2 }, space: free(10) },
      { zone: 'dc1/rack1', servers: { total: 1, fresh: 1 }, space: free(50) },
      { zone: 'dc1/rack2', servers: { total: 1, fresh: 1 }, space: free(10) },
      { zone: null, servers: { total: 2, fresh: 2 }, space: free(20) },
    ]);
  });

  test('of slots say what Gluster keeps back, and what a plan will put there', async () => {
    const state = buildState(
      {
        servers: { gluster1: { b1: { sizeGiB: 1_000, freePercent: 5 }, b2: { sizeGiB: 1_000 } } },
        volumes: { films: { kind: 'distribute', bricks: ['gluster1:b1/films'], reserve: null } },
      },
      { policies: { films: { mode: 'plan' } } },
    );
    const { api } = await serveState(state);
    const { items } = (await api.inject('/v1/slots')).json();
    expect(items).toMatchObject([
      { path: '/bricks/b1', reservedBytes: 10 * GiB, planned: [] },
      { path: '/bricks/b2', reservedBytes: 0, planned: [{ volume: 'films', isProposal: true }] },
    ]);
    expect(items[1].planned[0].bytes).toBeGreaterThan(0);
  });

  test('of bricks are filtered by server and state', async () => {
    const { api } = await serveState(buildState(replica3));
    const { items } = (await api.inject('/v1/bricks?server=gluster2&state=up')).json();
    expect(items).toMatchObject([{ volume: 'vol1', host: 'gluster2', path: '/bricks/b1/vol1', isUp: true }]);
    expect((await api.inject('/v1/bricks?state=down')).json().items).toEqual([]);
  });

  test('of bricks say how many of the heals linger, where that is known', async () => {
    const change = onServer('gluster2', ({ bricks }) => ({
      bricks: {
        kind: 'seen',
        seenAt: morning,
        value: seenValue(bricks).map((brick) => ({ ...brick, pendingHeals: 12, lingeringHeals: 3 })),
      },
    }));
    const { api } = await serveState(buildState(replica3, { change }));
    const [other, brick] = (await api.inject('/v1/bricks')).json().items;
    expect(brick).toMatchObject({ host: 'gluster2', pendingHeals: 12, lingeringHeals: 3 });
    expect(other).toMatchObject({ host: 'gluster1', pendingHeals: 0, lingeringHeals: null });
  });
});
