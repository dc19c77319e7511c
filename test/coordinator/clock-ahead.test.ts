// A clock that is far ahead for a moment, as after a dead battery: what is made then takes nothing away that is good by the right time.
import { expect, test } from 'vitest';
import { makeTokenText } from '../../coordinator/api/bearer-tokens.ts';
import { revokedAt } from '../../coordinator/core/pool/admit-member.ts';
import { createFindingTracker } from '../../coordinator/loop/finding-tracker.ts';
import { openStore } from '../../coordinator/store/open-store.ts';
import { dayMs } from '../../shared/lib/time.ts';
import type { ServerName } from '../../shared/model/names.ts';
import { joinRequest, makeMembership } from '../support/bus/make-membership.ts';
import { recordLog } from '../support/runtime/log-recorder.ts';
import { createManualClock } from '../support/runtime/manual-clock.ts';

const aheadMs = 400 * dayMs;
const { log } = recordLog();

test('tokens of the API stay, and are listed again', () => {
  const { tokens } = openStore({ directory: ':memory:', log });
  const now = Date.UTC(2026, 10, 21);
  const add = (name: string, createdAt: number) => {
    const { id, secretHash } = makeTokenText();
    const life = { createdAt, createdBy: 'a test', expiresAt: createdAt + 90 * dayMs };
    tokens.add({ id, name, role: 'viewer', secretHash, ...life });
  };
  add('grafana', now);
  add('made-ahead', now + aheadMs);
  expect(tokens.list(now + aheadMs).map(({ name }) => name)).toEqual(['made-ahead']);
  expect(tokens.list(now).map(({ name }) => name)).toEqual(['grafana', 'made-ahead']);
});

test('join tokens let servers in', async () => {
  const { membership, clock, secret } = makeMembership();
  const now = clock.now();
  const good = secret({ ttlMs: 60_000 });
  clock.set(now + aheadMs);
  secret();
  clock.set(now);
  await expect(membership.join(joinRequest('gluster1', good))).resolves.toMatchObject({
    orderKey: 'the key of orders',
  });
});

test('mutes hold', () => {
  const store = openStore({ directory: ':memory:', log });
  const clock = createManualClock();
  const watch = createFindingTracker({ store, clock, mutes: [] });
  const request = { subject: null, reason: null, forMs: dayMs };
  watch.mute({ ...request, code: 'brick-down' }, 'alice');
  const now = clock.now();
  clock.set(now + aheadMs);
  watch.mute({ ...request, code: 'disk-read-only' }, 'bob');
  clock.set(now);
  expect(watch.mutes().map(({ code }) => code)).toEqual(['brick-down', 'disk-read-only']);
});

test('who was put off the bus stays off', () => {
  const gone = { publicKey: 'U1', server: 'gluster1' as ServerName, joinedAt: 1, retiredAt: dayMs };
  expect(revokedAt([gone], dayMs + aheadMs)).toEqual([gone]);
});
