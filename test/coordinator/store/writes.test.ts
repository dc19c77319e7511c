// The writes of a leader, replayed on another database.
import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import Database from 'better-sqlite3';
import { expect, test } from 'vitest';
import { decodeEntry, encodeEntry } from '../../../coordinator/standby/log-entries.ts';
import { closing } from '../../../coordinator/store/open-database.ts';
import { openStore } from '../../../coordinator/store/open-store.ts';
import { generateSigningKeys } from '../../../shared/protocol/signing.ts';
import {
  inStateDirectory,
  policy,
  recordingLog,
  sampleEntry,
  sampleOrder,
  sampleOutcome,
  samplePlan,
  volume,
} from './samples.ts';

const { log } = recordingLog();
const token = {
  id: '1',
  name: 'ci',
  role: 'admin',
  secretHash: 'ab',
  createdAt: 1,
  createdBy: 'ann',
  expiresAt: 9,
} as const;
const news = {
  event: 'test',
  severity: 'info',
  code: 'test',
  subject: 'test',
  remedy: null,
  place: '/',
  sentence: 'a test',
  at: 1,
} as const;
const delivery = { target: 'chat', attempts: 0, notification: { id: 'msg_1', at: 1, news: [news], more: 0 } };

function openPair(directoryOf: (name: string) => string = () => ':memory:') {
  const leader = openStore({ directory: directoryOf('leader'), log });
  const follower = openStore({ directory: directoryOf('follower'), log });
  for (const store of [leader, follower]) store.sharedLog.begin('the log');
  leader.sharedLog.attach({
    isLeading: () => true,
    append: (number, write) => follower.sharedLog.replay(number, decodeEntry(encodeEntry(write))),
    abandon: () => expect.unreachable(),
  });
  return { leader, follower };
}

function dump(directory: string) {
  return closing(new Database(join(directory, 'intents.db')), (database) => {
    const tables = database.prepare("SELECT name FROM sqlite_schema WHERE type = 'table'").pluck().all();
    return tables.map((table) => [table, database.prepare(`SELECT * FROM ${table}`).all()]);
  });
}

test('every kind of write gives the same rows', () => {
  inStateDirectory((directory) => {
    const { leader, follower } = openPair((name) => join(directory, name));
    leader.signingKeys(generateSigningKeys);
    leader.replaceSigningKeys(generateSigningKeys(), sampleEntry(1, 1));
    leader.takeEpoch(7);
    leader.save({
      plans: [samplePlan(1, 'running')],
      orders: [sampleOrder(1, 1)],
      policies: [{ volume, policy }],
    });
    leader.settleOrder(sampleOutcome(sampleOrder(1, 1)), sampleEntry(1, 2));
    leader.tokens.add(token);
    expect(follower.tokens.find(token.id)).toEqual(token);
    leader.tokens.remove(token.id);
    expect(follower.tokens.find(token.id)).toBeNull();
    const unknown = { address: null, operation: null, problem: null, changes: null };
    leader.audit.append({
      at: 3,
      who: 'ann',
      role: 'admin',
      method: 'PUT',
      path: '/',
      status: 200,
      ...unknown,
    });
    leader.saveNotifications({ put: [delivery] });
    expect(follower.sharedLog.position()?.applied).toBe(9);
    for (const store of [leader, follower]) store.close();
    expect(dump(join(directory, 'follower'))).toEqual(dump(join(directory, 'leader')));
  });
});

test('a write that the database or the log refuses is in neither', () => {
  const { leader, follower } = openPair();
  leader.tokens.add(token);
  expect(() => leader.tokens.add(token)).toThrow();
  const large = { ...samplePlan(1, 'proposed'), message: randomBytes(300_000).toString('hex') };
  expect(() => leader.save({ plans: [large] })).toThrow('can share at most');
  expect(leader.load()).toEqual(follower.load());
  expect([leader, follower].map(({ sharedLog }) => sharedLog.position()?.applied)).toEqual([1, 1]);
});

test('a member of a group writes nothing on its own, and keeps its notifications when it enters and leaves', () => {
  const store = openStore({ directory: ':memory:', log });
  store.saveNotifications({ put: [delivery] });
  store.sharedLog.begin('the log');
  expect(() => store.takeEpoch(0)).toThrow('does not lead');
  expect([store.failure(), store.localNotifications.loadNotifications().deliveries]).toEqual([null, []]);
  store.sharedLog.end();
  expect([store.takeEpoch(0), store.loadNotifications().deliveries]).toEqual([1, [delivery]]);
});
