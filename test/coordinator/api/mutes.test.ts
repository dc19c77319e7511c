// What is muted counts no more, until its time is over or an operator takes it back; and what a health answer costs.
import { beforeEach, expect, test } from 'vitest';
import { buildState } from '../../support/clusters/cluster-builder.ts';
import { type ServedState, serveState } from './served-state.ts';

const state = buildState({
  servers: { gluster1: { b1: { isMounted: false } }, gluster2: { b1: { isMounted: false } } },
  volumes: {},
});
const subject = 'gluster1:/bricks/b1';

let served: ServedState;
beforeEach(async () => {
  served = await serveState(state);
});

const get = async (path: string) => (await served.api.inject(path)).json();
const mute = (body: object) =>
  served.api.inject({ method: 'POST', url: '/v1/findings/slot-unmounted/mute', payload: body });

test('a muted finding is not in the health and does not count there, but in the list', async () => {
  expect(await get('/v1/health')).toMatchObject({ status: 'critical', counts: { muted: 0 } });
  expect((await mute({ subject, forMs: 5_000 })).json()).toMatchObject({ subject, reason: null });
  expect(await get('/v1/health')).toMatchObject({
    status: 'critical',
    findings: [{ subject: 'gluster2:/bricks/b1', mutedUntil: null }],
    counts: { findings: { critical: 1 }, muted: 1 },
  });
  await mute({ forMs: 1_000, reason: 'the disks are on their way' });
  expect(await get('/v1/health')).toMatchObject({ status: 'ok', findings: [], counts: { muted: 2 } });
  expect((await get('/v1/findings')).items).toHaveLength(2);
  expect((await get('/v1/mutes')).items).toMatchObject([{ subject: null }, { subject }]);

  await served.clock.advance(1_000);
  expect(await get('/v1/health')).toMatchObject({ status: 'critical', counts: { muted: 1 } });
  const url = `/v1/findings/slot-unmounted/mute?subject=${encodeURIComponent(subject)}`;
  expect((await served.api.inject({ method: 'DELETE', url })).statusCode).toBe(200);
  expect(await get('/v1/health')).toMatchObject({ counts: { muted: 0 } });
});

test.each([
  ['without an end', {}],
  ['for longer than a quarter', { forMs: 91 * 86_400_000 }],
  ['for no time', { forMs: 0 }],
  ['with a misspelt subject', { forMs: 5, subjet: subject }],
])('a mute %s is refused', async (_, body) => {
  expect((await mute(body)).statusCode).toBe(400);
  expect((await get('/v1/mutes')).items).toEqual([]);
});

test('a health answer asks no server anything: it is there with the bus cut off, and nothing is ordered', async () => {
  served.setConnected(false);
  expect(await get('/v1/health')).toMatchObject({ status: 'critical', counts: { servers: { fresh: 2 } } });
  expect(served.orders).toEqual([]);
});
