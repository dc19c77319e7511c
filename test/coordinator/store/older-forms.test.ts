// What the releases really stored opens whole. Forms that these states lack are put into them.

import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { brotliCompressSync, brotliDecompressSync } from 'node:zlib';
import Database from 'better-sqlite3';
import { describe, expect, onTestFinished, test } from 'vitest';
import { decodeEntry, encodeEntry } from '../../../coordinator/standby/log-entries.ts';
import { closing } from '../../../coordinator/store/open-database.ts';
import { openStore } from '../../../coordinator/store/open-store.ts';
import { restoreBackup } from '../../../coordinator/store/restore-backup.ts';
import type { StoreChange } from '../../../coordinator/store/store.ts';
import { sizeOf } from '../../../shared/model/declared/declared-volumes.ts';
import type { PlanRecord } from '../../../shared/model/plan/plan.ts';
import type { Report } from '../../../shared/model/report/report.ts';
import { exportIdOf } from '../../../shared/model/share/export-ids.ts';
import { makeReport } from '../../support/reports/make-report.ts';
import { releasedState, releases } from '../../support/runtime/released-state.ts';
import { recordingLog } from './samples.ts';

const intentsOf = (state: string): string => join(state, 'coordinator/intents.db');
const rowsOf = (state: string, sql: string) =>
  closing(new Database(intentsOf(state)), (database) =>
    database
      .prepare<[], string>(sql)
      .pluck()
      .all()
      .map((row) => JSON.parse(row)),
  );

function open(directory: string) {
  const store = openStore({ directory, log: recordingLog().log });
  onTestFinished(() => store.close());
  return store;
}

test.each(releases)('the plans of %s keep their steps, and have their risks', (release) => {
  const state = releasedState(release);
  const before: PlanRecord[] = rowsOf(state, 'SELECT record FROM plans');
  const { plans, leftOut } = open(join(state, 'coordinator')).load();
  expect(leftOut).toEqual([]);
  expect(plans.size).toBeGreaterThan(5);
  for (const record of before) {
    const { id, steps, risks } = record.plan;
    // Its move would have no guards.
    const isEnded = record.endedAt === null && steps.some(({ kind }) => kind === 'rebalance');
    const plan = {
      ...record.plan,
      steps: steps.map((step) =>
        /^(rebalance|\w+-files)$/.test(step.kind) && step.kind !== 'repair-files'
          ? { kind: expect.stringMatching(/^former-/), server: step.server }
          : step,
      ),
    };
    const ended = {
      status: record.status === 'proposed' ? 'cancelled' : 'stopping',
      plan,
      message: expect.stringContaining('request it again'),
    };
    expect(plans.get(id)).toMatchObject(isEnded ? ended : { ...record, plan });
    expect(plans.get(id)?.plan.risks).toHaveLength(
      risks?.length ?? (steps.some(({ kind }) => kind === 'rebalance') ? 4 : 0),
    );
  }
});

test('a cached report without a section of today keeps its other facts', () => {
  const directory = join(releasedState('207a20b'), 'coordinator');
  const report = makeReport();
  const { savedCopies: _, ...sections } = report.sections;
  const store = open(directory);
  store.saveReports([{ report: { ...report, sections } as Report, reportAt: 1 }]);
  expect(store.loadReports()).toMatchObject([
    { report: { sections: { ...sections, savedCopies: { kind: 'failed', code: 'unsupported' } } } },
  ]);
});

test.each(releases.slice(2))('the entries that %s has left in etcd are replayed whole', (release) => {
  const state = releasedState(release);
  const entries = readFileSync(join(state, 'entries.base64'), 'utf8')
    .split('\n')
    .map((line) => Buffer.from(line, 'base64'));
  expect(entries.length).toBeGreaterThan(20);
  const store = open(join(state, 'follower'));
  store.sharedLog.begin('the log');
  for (const [at, bytes] of entries.entries()) {
    expect(decodeEntry(bytes)).toMatchObject(JSON.parse(brotliDecompressSync(bytes).toString()).write);
    store.sharedLog.replay(at + 1, decodeEntry(bytes));
  }
  expect(store.load().leftOut).toEqual([]);
  expect(store.load().plans.size).toBeGreaterThan(0);
});

/** The rows of 207a20b, with each form that today's code does not know. */
function olderForms(state: string) {
  const [declaration] = rowsOf(state, 'SELECT declaration FROM declaration');
  const sizes = ['4096', '1.5', '2097152'];
  for (const [at, size] of sizes.entries()) declaration.cluster.volumes[at].size = size;
  declaration.cluster.volumes[0].options = {
    'cluster.brick-multiplex': 'on',
    'performance.cache-size': '64MB',
  };
  const [sharing] = rowsOf(state, "SELECT value FROM meta WHERE key = 'shares'");
  // The names have the same hash.
  sharing.shares = ['team-319', 'team-19'].map((name) => ({ ...sharing.shares[0], name, nfs: true }));
  const [mute] = rowsOf(state, 'SELECT mute FROM mutes');
  const plans = rowsOf(state, "SELECT record FROM plans WHERE is_open ORDER BY record ->> 'status'");
  const { server, volume, volumeId } = plans[0].plan.steps[0];
  const copies = [{ gfid: volumeId, path: 'a', shown: null, loses: { kind: 'name' } }];
  for (const { plan, steps } of plans)
    plan.steps[steps.length - 1] = {
      kind: 'discard-copies',
      server,
      volume,
      volumeId,
      path: '/bricks/b1',
      copies,
    };
  plans[1].stop = { steps: [], ends: 'cancelled', quietAt: 7 };
  return { declaration, sharing, mutes: [{ ...mute, code: 'name-on-loopback', subject: 'gluster1' }], plans };
}

function storeOlderForms(state: string): void {
  const { declaration, sharing, mutes, plans } = olderForms(state);
  closing(new Database(intentsOf(state)), (database) => {
    const put = (sql: string, value: unknown, ...keys: string[]) =>
      database.prepare(sql).run(JSON.stringify(value), ...keys);
    put('UPDATE declaration SET declaration = ?', declaration);
    put("UPDATE meta SET value = ? WHERE key = 'shares'", sharing);
    put('UPDATE mutes SET mute = ?', mutes[0]);
    for (const record of plans) put('UPDATE plans SET record = ? WHERE id = ?', record, record.plan.id);
  });
}

const ways: Record<string, (state: string) => ReturnType<typeof open>> = {
  'a database'(state) {
    storeOlderForms(state);
    return open(join(state, 'coordinator'));
  },
  'a restored backup'(state) {
    storeOlderForms(state);
    closing(new Database(intentsOf(state)), (database) =>
      database.exec("INSERT INTO meta VALUES ('signing-keys', '{}')"),
    );
    mkdirSync(join(state, 'restored'));
    expect(restoreBackup(intentsOf(state), join(state, 'restored'), Date.now()).openPlans).toBe(0);
    return open(join(state, 'restored'));
  },
  'an entry that is replayed after the migration'(state) {
    const write = { kind: 'save', change: olderForms(state) };
    const store = open(join(state, 'coordinator'));
    store.sharedLog.begin('the log');
    store.sharedLog.replay(1, decodeEntry(brotliCompressSync(JSON.stringify({ format: 1, write }))));
    return store;
  },
};

describe.each(Object.entries(ways))('in %s', (_, way) => {
  test('sizes get a unit, shares their IDs, a mute covers all names, and unproved repairs end', () => {
    const { declaration, sharing, mutes, plans, outbox, leftOut } = way(releasedState('207a20b')).load();
    expect(leftOut).toEqual([]);
    expect(declaration?.cluster.volumes.map(sizeOf)).toEqual([4096, 2, 2097152]);
    expect(sharing.shares.map(exportIdOf)).toEqual([64_015, 64_014]);
    expect(mutes).toMatchObject([{ code: 'name-on-loopback', subject: null }]);
    const ended = [...plans.values()].filter(({ message }) => message?.includes('run mortar repair again'));
    expect(ended.map(({ status }) => status).sort()).toEqual(['cancelled', 'failed']);
    expect([...plans.values()].filter(({ endedAt }) => endedAt === null)).toEqual([]);
    expect(outbox).toEqual([]);
  });

  test('shares keep root, stops get a time, and options without an effect are dropped', () => {
    const { declaration, sharing, plans } = way(releasedState('207a20b')).load();
    expect(sharing.shares.map(({ rootSquash }) => rootSquash)).toEqual([false, false]);
    expect([...plans.values()].find(({ stop }) => stop?.quietAt === 7)?.stop?.beganAt).toBe(7);
    expect(declaration?.cluster.volumes[0]?.options).toEqual({ 'performance.cache-size': '64MB' });
  });
});

test('an entry of this release is not converted', () => {
  const write = { kind: 'save', change: olderForms(releasedState('207a20b')) as StoreChange } as const;
  expect(decodeEntry(encodeEntry(write))).toEqual(write);
});

test('a damaged row does not prevent the migration of the others', () => {
  const state = releasedState('275f3ba');
  closing(new Database(intentsOf(state)), (database) =>
    database.exec(
      "UPDATE plans SET record = '{' WHERE is_open; UPDATE meta SET value = '[]' WHERE key = 'shares'",
    ),
  );
  const { plans, leftOut } = open(join(state, 'coordinator')).load();
  expect(leftOut.map(({ kind }) => kind).sort()).toEqual(['plan', 'plan', 'shares']);
  expect(plans.size).toBe(17);
});
