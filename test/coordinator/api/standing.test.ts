// Each object has one state, which is green only with evidence, and which the command prints as the page gets it.
import { expect, onTestFinished, test } from 'vitest';
import { planStanding, stepStanding } from '../../../coordinator/api/views/plan-standing.ts';
import type { Standing } from '../../../coordinator/api/views/standing.ts';
import { labelOf } from '../../../coordinator/columns/field.ts';
import { freshBeatMs, type State } from '../../../coordinator/core/cluster/state.ts';
import { createTarget } from '../../../coordinator/notify/create-targets.ts';
import { atTime, dayMs, hourMs } from '../../../shared/lib/time.ts';
import { newsEvents } from '../../../shared/model/findings/notification.ts';
import { expectSameStates } from '../../simulation/agree-on-states.ts';
import { alikeServers, buildState, morning, type StateSpec } from '../../support/clusters/cluster-builder.ts';
import { runMortar } from '../cli/run-mortar.ts';
import { serveState } from './served-state.ts';

const bricks = [1, 2, 3].map((n) => `gluster${n}:b1/films`);
const clusterWith = (spec: StateSpec = {}, { volume = {}, disk = {} } = {}): State =>
  buildState(
    {
      servers: alikeServers(3, { b1: disk, b2: {} }),
      volumes: { films: { kind: 'replicate', members: 3, bricks, ...volume } },
    },
    spec,
  );

async function serve(state: State) {
  const served = await serveState(state);
  const get = async (path: string) => (await served.api.inject(`/v1/${path}`)).json();
  return {
    ...served,
    get,
    async post(path: string, payload: object) {
      const response = await served.api.inject({ method: 'POST', url: `/v1/${path}`, payload });
      expect(response.statusCode, response.body).toBeLessThan(300);
      await served.settle();
      return response.json();
    },
    /** Of the object at `path`, or of the first in that list. */
    async shown(path: string): Promise<string> {
      const answer = await get(path);
      const { standing }: { standing: Standing } = answer.items?.[0] ?? answer;
      return `${standing.severity}: ${labelOf(standing)}`;
    },
    async print(line: string): Promise<string> {
      const url = await served.api.listen({ host: '127.0.0.1', port: 0 });
      onTestFinished(() => served.api.close());
      return (await runMortar(line.split(' '), { url })).stdout;
    },
    agree: () => expectSameStates(served.apiOptions.coordination),
  };
}

test('a cluster that works is green', async () => {
  const { shown, agree } = await serve(clusterWith());
  const all = await Promise.all(['health', 'servers', 'volumes', 'bricks', 'slots'].map(shown));
  expect(all).toEqual(['good: Healthy', 'good: online', 'good: online', 'good: up', 'good: ok']);
  await agree();
});

test('a stopped volume and its bricks say so', async () => {
  const { shown, get, agree } = await serve(clusterWith({}, { volume: { status: 'stopped' } }));
  expect([await shown('volumes'), await shown('bricks')]).toEqual(['quiet: stopped', 'quiet: stopped']);
  expect((await get('volumes/films')).growthStanding.severity).not.toBe('good');
  await agree();
});

test('a muted outage stays visible', async () => {
  const { shown, get, post, agree } = await serve(clusterWith({ silentMs: { gluster1: hourMs } }));
  expect((await get('servers/gluster1')).standing).toMatchObject({
    word: 'offline',
    since: morning - hourMs,
  });
  for (const { code } of (await get('findings')).items) await post(`findings/${code}/mute`, { forMs: dayMs });
  await post('findings/server-dead/mute', { forMs: dayMs });
  expect(await shown('servers/gluster1')).toMatch(/^critical: offline/);
  expect(await shown('bricks')).not.toMatch(/^good/);
  await agree();
});

test('a cluster whose problems are all muted is not green', async () => {
  const { shown, post, print } = await serve(
    buildState({ servers: { a: { b1: { isMounted: false } } }, volumes: {} }),
  );
  await post('findings/slot-unmounted/mute', { forMs: dayMs });
  expect([await shown('health'), await shown('servers')]).toEqual([
    'quiet: Healthy (1 muted)',
    'quiet: online (1 muted)',
  ]);
  expect(await print('status')).toMatch(/^OK {2}Healthy: .* \(1 muted\)\n/);
});

test('nothing that depends on a silent server is green or certain, even before there is a finding', async () => {
  const { clock, shown, get, print } = await serve(
    clusterWith({ silentMs: { gluster1: freshBeatMs - 100 } }),
  );
  await clock.advance(100);
  expect((await get('volumes/films')).subvolumes[0].copies.sentence).toBe(
    '2 of 3 copies confirmed, no data about 1',
  );
  expect((await get('volumes/films')).growthStanding.severity).not.toBe('good');
  expect(await shown('health')).not.toMatch(/^good/);
  const printed = await print('server show gluster1');
  expect(printed).toContain('peers connected unknown');
  expect(printed).not.toContain('CONNECTED');
});

test('a server in maintenance is offline since it was last seen', async () => {
  const { get, post } = await serve(clusterWith({ silentMs: { gluster1: hourMs } }));
  await post('maintenance', { servers: ['gluster1'] });
  expect((await get('health')).maintenance.sentence).toBe(
    `gluster1 has been offline since ${atTime(morning - hourMs)}`,
  );
  expect((await get('servers/gluster1')).standing.since).toBe(morning - hourMs);
});

test('a full slot is not green, and counts neither as usable nor as empty', async () => {
  const { get, shown } = await serve(
    buildState({ servers: { a: { b1: { freePercent: 0 }, b2: {} } }, volumes: {} }),
  );
  expect(await shown('slots')).toBe('warning: full');
  expect((await get('servers/a')).slots).toEqual({ total: 2, usable: 1 });
  expect((await get('health')).counts.slots).toEqual({ total: 2, usable: 1 });
  expect((await get('capacity')).emptySlots.total).toBe(1);
});

test('the journal has only what a freeze or a thaw has changed', async () => {
  const { api, get } = await serve(clusterWith());
  const frozen = { isFrozen: true };
  for (const payload of [{ isFrozen: false }, frozen, frozen, { ...frozen, freezeReason: 'a move' }])
    await api.inject({ method: 'PATCH', url: '/v1/cluster', payload });
  const { items } = await get('journal');
  expect(items.map(({ message }: { message: string }) => message.split(' by ')[0])).toEqual([
    'the reason for the freeze was changed',
    'the cluster was frozen',
  ]);
});

test('a maintenance is shown with its reason, also in the journal', async () => {
  const { shown, get, post, agree } = await serve(clusterWith());
  await post('maintenance', { servers: ['gluster1'], reason: 'a new kernel' });
  expect([await shown('health'), await shown('servers')]).toEqual([
    'busy: Healthy (maintenance)',
    'busy: online (maintenance)',
  ]);
  expect((await get('server-map')).items[0].standing.reason).toBe('a new kernel');
  expect(JSON.stringify(await get('journal'))).toContain('a new kernel');
  await agree();
});

test('a server that is being retired names its plan', async () => {
  const films = { kind: 'replicate', members: 3, bricks } as const;
  const { get, post, shown, agree } = await serve(
    buildState({ servers: alikeServers(4, { b1: {} }), volumes: { films } }),
  );
  const { proposed } = await post('servers/gluster1/plans', { goal: 'retire', propose: true });
  expect(await shown('servers')).toBe('good: online');
  await post(`plans/${proposed.id}/approve`, { hash: proposed.hash });
  expect(await shown('servers')).toBe('busy: online (retiring)');
  expect((await get('servers/gluster1')).standing.reason).toContain(proposed.id);
  await agree();
});

test('a server outside the pool says so', async () => {
  const pools = [['gluster1', 'gluster2', 'gluster3'], ['gluster4']];
  const { shown, get, agree } = await serve(
    buildState({ servers: alikeServers(4, { b1: {} }), volumes: {}, pools }),
  );
  expect(await shown('servers/gluster4')).toBe('quiet: online (not in the pool)');
  expect((await get('capacity')).emptySlots.total).toBe(3);
  await agree();
});

test('a full volume comes first, and none of its subvolumes has room', async () => {
  const servers = alikeServers(3, { b1: { freePercent: 0.5 }, b2: {} });
  const empty = {
    kind: 'replicate',
    members: 3,
    bricks: bricks.map((each) => each.replace('b1', 'b2')),
  } as const;
  const { get } = await serve(buildState({ servers, volumes: { empty, films: { ...empty, bricks } } }));
  const [first] = (await get('volumes?order=out-of-space')).items;
  expect(first).toMatchObject({
    name: 'films',
    isFull: true,
    filledSubvolumes: [],
    standing: { severity: 'critical' },
  });
});

test('an approval names the effect of a plan and the window that it will wait for', async () => {
  const window = { days: ['sun'], from: '02:00', to: '04:00' };
  const { api, get, post, agree } = await serve(clusterWith());
  const changed = await api.inject({ method: 'PATCH', url: '/v1/volumes/films/policy', payload: { window } });
  expect(changed.statusCode, changed.body).toBe(200);
  const { caveats, proposed } = await post('volumes/films/plans', { goal: 'grow', propose: true });
  expect(caveats).toEqual([
    expect.stringMatching(
      /^After the approval, step \d+ will be waiting for the maintenance window of films, which opens at 2026-11-22 02:00/,
    ),
  ]);
  expect(await get(`plans/${proposed.id}`)).toMatchObject({
    caveats,
    effect: expect.stringMatching(/^adds .*iB with 3 bricks$/),
  });
  expect((await get(`search?text=${encodeURIComponent(proposed.purpose)}`)).items).toMatchObject([
    { name: proposed.id },
  ]);
  await agree();
});

test('an approval names the gate that holds it, and no wait that cannot come', async () => {
  const { get, post, shown, agree } = await serve(clusterWith());
  const { proposed } = await post('volumes/films/plans', { goal: 'grow', propose: true });
  expect(await get(`plans/${proposed.id}`)).toMatchObject({ obstacle: null, caveats: [] });
  await post('maintenance', { servers: ['gluster2'] });
  expect(await get(`plans/${proposed.id}`)).toMatchObject({
    obstacle: expect.stringContaining('gluster2'),
    caveats: [],
  });
  expect(await shown('plans')).toBe('warning: pending approval (blocked)');
  expect((await get('plans')).items[0].standing.reason).toMatch(/cannot be approved now: .*gluster2/);
  await agree();
});

test('a volume that is too large is told a size that fits, also with several subvolumes', async () => {
  const { post } = await serve(
    buildState({ servers: alikeServers(3, { b1: {}, b2: {}, b3: { freePercent: 25 } }), volumes: {} }),
  );
  const decide = async (size: string) =>
    (await post('volumes', { name: 'big', type: 'replica 3', size })).decision;
  const [, most = ''] = /have room for about (\d+) GiB/.exec((await decide('900 TiB')).sentence) ?? [];
  expect(Number(most)).toBeGreaterThan(100);
  expect((await decide(`${most} GiB`)).kind).toBe('proposed');
  expect((await decide(`${Number(most) + 4} GiB`)).kind).toBe('no-room');
});

test('the preview of a policy refuses the servers that saving it would', async () => {
  const { api } = await serve(clusterWith());
  const payload = { volume: 'films', settings: { 'placement.excludeServers': 'glustr9' } };
  const headers = { prefer: 'handling=strict' };
  const response = await api.inject({ method: 'POST', url: '/v1/policy-preview', payload, headers });
  expect([response.statusCode, response.json().detail]).toEqual([400, expect.stringContaining('glustr9')]);
});

test('plans are found by the word that they show, and a step of an ended plan is not in progress', async () => {
  const { get, post } = await serve(clusterWith());
  const { proposed } = await post('volumes/films/plans', { goal: 'grow', propose: true });
  await post(`plans/${proposed.id}/approve`, { hash: proposed.hash });
  const { standing, steps } = await get(`plans/${proposed.id}`);
  for (const word of ['running', 'waiting', 'pausing'])
    expect((await get(`plans?status=${word}`)).items).toHaveLength(
      Number(['running', standing.word].includes(word)),
    );
  const progress = { ...steps[0].progress, status: 'ordered', message: 'moved 7 files so far' };
  expect(stepStanding(progress, { endedAt: morning } as never)).toMatchObject({
    word: 'interrupted',
    reason: 'last report: moved at least 7 files',
  });
});

test.each([
  ['moved 3 files (2 GiB)', 'good'],
  ['moved 0 files (0 B); the goal is not met: 2 files are open', 'warning'],
])('a rebalance that has %s is shown as %s', (message, severity) => {
  const record = {
    plan: {},
    status: 'done',
    steps: [{ status: 'done', message }],
    endedAt: morning,
    message: null,
  };
  expect(planStanding(record as never, {} as never)).toMatchObject({
    word: 'done',
    severity,
    reason: severity === 'good' ? null : message,
  });
});

test('a target is green only after a whole delivery with its present settings', async () => {
  const { notifying, shown, post } = await serve(clusterWith());
  const wanted = { severity: 'warning', events: newsEvents } as const;
  const useHook = (url: string, deliver: () => Promise<string | null>) =>
    notifying.setTargets([
      { ...createTarget('chat', { webhook: { url, format: 'text', ...wanted } } as never, null)!, deliver },
    ]);
  const tested = () => post('notifications/test', {}).then(() => shown('notifications'));
  useHook('https://chat.example/a', async () => null);
  expect(await shown('notifications')).toBe('quiet: untested');
  expect([await tested(), await shown('audit')]).toEqual(['good: ok', 'good: done']);
  useHook('https://chat.example/a', async () => 'one recipient was refused');
  expect(await shown('notifications')).toBe('good: ok');
  expect(await tested()).toBe('warning: incomplete');
  useHook('https://chat.example/b', () => Promise.reject(new Error('no such hook')));
  expect(await shown('notifications')).toBe('quiet: untested');
  expect([await tested(), await shown('audit')]).toEqual(['critical: failing', 'warning: failed']);
});

test.each([
  [70, 'valid'],
  [80, 'expiring'],
  [90, 'expired'],
])('on day %i of 90, a token is %s', async (day, word) => {
  const { store, get } = await serve(clusterWith());
  const createdAt = morning - day * dayMs;
  const token = {
    id: 'a'.repeat(12),
    name: 'ada',
    role: 'viewer',
    createdBy: 'ann',
    secretHash: 'b'.repeat(64),
  } as const;
  store.tokens.add({ ...token, createdAt, expiresAt: createdAt + 90 * dayMs });
  expect((await get('tokens')).items[0].standing.word).toBe(word);
});
