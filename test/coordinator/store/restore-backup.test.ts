// Restoring: over a database that is gone, damaged or of a later day; never over one in use, never from another file.
import {
  chmodSync,
  copyFileSync,
  existsSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { basename, join } from 'node:path';
import Database from 'better-sqlite3';
import { describe, expect, test } from 'vitest';
import type { BusMember } from '../../../coordinator/core/pool/admit-member.ts';
import { knownPlace } from '../../../coordinator/link/known-place.ts';
import { openStore } from '../../../coordinator/store/open-store.ts';
import { restoreBackup } from '../../../coordinator/store/restore-backup.ts';
import { keptCertificate } from '../../../coordinator/trust/kept-certificate.ts';
import { describeError } from '../../../shared/lib/errors.ts';
import type { GoalOf } from '../../../shared/model/plan/goal.ts';
import type { ShareName } from '../../../shared/model/share/share.ts';
import { generateSigningKeys } from '../../../shared/protocol/signing.ts';
import {
  change,
  inNewStateDirectory,
  planId,
  policy,
  recordingLog,
  samplePlan,
  sampleReport,
  server,
  volume,
} from './samples.ts';

const { log } = recordingLog();
const now = Date.UTC(2026, 10, 21);

const losses: [name: string, lose: (directory: string) => void][] = [
  ['is of a later day', () => undefined],
  ['is gone', (directory) => rmSync(join(directory, 'intents.db'))],
  ['is damaged', (directory) => writeFileSync(join(directory, 'intents.db'), 'x'.repeat(8192))],
  ['is cut short, with a log beside it', cutWithLog],
];
test.each(losses)(
  'a backup takes the place of a database that %s, and everything is frozen',
  async (_, lose) => {
    await inNewStateDirectory(async (directory) => {
      const { backup, publicPem, epoch } = await fill(directory);
      lose(directory);
      const hadOne = existsSync(join(directory, 'intents.db'));
      const { replaced, ...counts } = restoreBackup(backup, directory, now);
      expect(counts).toEqual({
        openPlans: 1,
        policies: 1,
        revokedTokens: 0,
        unconfirmed: [],
        isFrozen: true,
        address: null,
      });
      expect(replaced).toBe(hadOne ? join(directory, 'intents.db.replaced-2026-11-21T00-00-00-000Z') : null);

      const store = openStore({ directory, log });
      const { intent, plans } = store.load();
      expect([...plans.keys()]).toEqual([planId(1)]);
      expect(intent).toMatchObject({ isFrozen: true, changedAt: now });
      expect(intent.freezeReason).toContain(backup);
      expect(store.signingKeys(generateSigningKeys).publicPem).toBe(publicPem);
      expect(store.takeEpoch(0)).toBeGreaterThan(epoch);
      const { items } = store.journal({ order: 'newest-first', limit: 1, from: null });
      expect(items[0]).toMatchObject({ event: 'restored', at: now });
      store.close();
      expect(readdirSync(directory).filter((name) => name.includes('restoring'))).toEqual([]);
    });
  },
);

test('what a killed restore left behind is not mixed with the next one', async () => {
  await inNewStateDirectory(async (directory) => {
    const { backup } = await fill(directory);
    const staged = join(directory, 'intents.db.restoring');
    copyFileSync(backup, staged);
    const killed = new Database(staged);
    killed.pragma('journal_mode = WAL');
    killed.exec('DELETE FROM policies; DELETE FROM plans');
    const log = readFileSync(`${staged}-wal`);
    killed.close();
    writeFileSync(`${staged}-wal`, log);
    expect(restoreBackup(backup, directory, now)).toMatchObject({ openPlans: 1, policies: 1 });
  });
});

test('what a new machine’s first start made gives way, and only the owner can read what takes its place', async () => {
  await inNewStateDirectory(async (parent) => {
    const [old, own] = [join(parent, 'old'), join(parent, 'own')];
    const start = async (directory: string, host: string) => {
      const store = openStore({ directory, log });
      const place = knownPlace({ nats: { host }, join: {} }, store);
      const { fingerprint } = await keptCertificate(store, join(directory, 'tls'), [place.host]);
      const { publicPem } = store.signingKeys(generateSigningKeys);
      const { file } = await store.backUp(now);
      store.close();
      return { identity: { fingerprint, publicPem, place }, file };
    };
    const first = await start(old, '10.0.0.10');
    await start(own, '10.0.0.11');
    // As scp leaves it.
    const backup = join(parent, 'backup.db');
    copyFileSync(first.file, backup);
    chmodSync(backup, 0o644);

    expect(restoreBackup(backup, own, now)).toMatchObject({ address: '10.0.0.10' });
    const { identity } = await start(own, '0.0.0.0');
    expect(identity).toEqual({
      ...first.identity,
      place: { ...first.identity.place, host: expect.any(String) },
    });
    for (const name of ['intents.db', 'cache.db', 'tls/key.pem'])
      expect([name, statSync(join(own, name)).mode & 0o777]).toEqual([name, 0o600]);
  });
});

test('no files of deleted shares are deleted, because a new share may have the same name', async () => {
  await inNewStateDirectory(async (directory) => {
    const store = openStore({ directory, log });
    store.signingKeys(generateSigningKeys);
    const deleted = [{ name: 'photos' as ShareName, volume, deletesFiles: true, deletedAt: 1 }];
    const { plan, ...record } = samplePlan(1, 'running');
    const goal = { ...plan.goal, kind: 'set-shares' } as GoalOf<'set-shares'>;
    store.save({
      plans: [{ ...record, plan: { ...plan, goal } }],
      sharing: { shares: [], changes: { deleted, adopted: [], changedAt: 1 } },
    });
    const { file } = await store.backUp(now);
    store.close();
    restoreBackup(file, directory, now);
    const restored = openStore({ directory, log });
    const { sharing, plans } = restored.load();
    expect(sharing.changes.deleted).toMatchObject([{ name: 'photos', deletesFiles: false }]);
    expect(plans.get(planId(1))?.status).toBe('cancelled');
    restored.close();
  });
});

test('the state of a coordinator that has just been stopped goes on as it was, with its history; an older one is a backup', async () => {
  await inNewStateDirectory(async (parent) => {
    const [old, own] = [join(parent, 'old'), join(parent, 'own')];
    await fill(old);
    const last = openStore({ directory: old, log });
    last.saveReports([{ report: sampleReport('gluster1'), reportAt: now - 60_000 }]);
    last.close();
    openStore({ directory: own, log }).close();

    expect(restoreBackup(old, own, now)).toMatchObject({ isFrozen: false, openPlans: 2 });
    const store = openStore({ directory: own, log });
    expect(store.load().intent.isFrozen).toBe(false);
    expect(store.loadReports()).toHaveLength(1);
    store.close();
    expect(restoreBackup(old, own, now + 2 * 3_600_000)).toMatchObject({ isFrozen: true });
    writeFileSync(join(old, 'cache.db'), 'x'.repeat(8192));
    expect(restoreBackup(old, own, now)).toMatchObject({ isFrozen: true, openPlans: 2 });
  });
});

test('a server that was put off the bus since stays off, and no join token comes back', async () => {
  await inNewStateDirectory(async (directory) => {
    const store = openStore({ directory, log });
    store.signingKeys(generateSigningKeys);
    const token = {
      hash: 'a'.repeat(64),
      server: null,
      usesLeft: 1,
      expiresAt: now * 2,
      madeAt: 1,
      madeBy: 'me',
    };
    const [gone, stays] = ['UGONE', 'USTAYS'].map((publicKey) => ({
      ...{ publicKey, server, joinedAt: 1, retiredAt: null },
    })) as [BusMember, BusMember];
    store.save(change({ membership: { tokens: [token], members: [gone, stays] } }));
    const { file } = await store.backUp(now);
    const retired = { ...gone, retiredAt: 2 };
    store.save(change({ membership: { tokens: [{ ...token, usesLeft: 0 }], members: [retired] } }));
    store.close();

    restoreBackup(file, directory, now);
    const restored = openStore({ directory, log });
    expect(restored.loadMembership()).toEqual({ tokens: [], members: [retired, stays] });
    restored.close();
  });
});

test('who restores a second time still has the database that was there before the first', async () => {
  await inNewStateDirectory(async (directory) => {
    const { backup } = await fill(directory);
    const first = restoreBackup(backup, directory, now).replaced;
    const second = restoreBackup(backup, directory, now + 60_000).replaced;
    expect(second).not.toBe(first);
    const original = new Database(String(first), { readonly: true });
    expect(original.prepare('SELECT count(*) FROM plans').pluck().get()).toBe(2);
    original.close();
  });
});

test('of what restores put aside the ten newest are kept, and nothing else is taken away', async () => {
  await inNewStateDirectory(async (directory) => {
    const { backup } = await fill(directory);
    writeFileSync(join(directory, 'intents.db.replaced-by-hand'), 'mine');
    const aside = Array.from({ length: 12 }, (_, restores) =>
      basename(String(restoreBackup(backup, directory, now + restores * 60_000).replaced)),
    );
    const kept = readdirSync(directory).filter((name) => name.startsWith('intents.db.replaced-'));
    expect(kept.sort()).toEqual([...aside.slice(2), 'intents.db.replaced-by-hand']);
  });
});

test('nothing is restored while a coordinator has the database open', async () => {
  await inNewStateDirectory(async (directory) => {
    const { backup } = await fill(directory);
    const running = openStore({ directory, log });
    expect(refusalOf(backup, directory)).toMatch(/intents\.db is in use: stop the coordinator first/);
    running.save(change({ plans: [samplePlan(3, 'proposed')] }));
    running.close();
    const store = openStore({ directory, log });
    expect(store.load().plans.has(planId(3))).toBe(true);
    store.close();
  });
});

describe('a file that is no usable backup is refused, and the database stays', () => {
  test.each<[name: string, make: (file: string) => void, why: RegExp]>([
    ['missing', () => undefined, /there is no such file/],
    ['text', (file) => writeFileSync(file, 'hello '.repeat(1000)), /damaged or no database/],
    ['empty', (file) => writeFileSync(file, ''), /not a backup of a coordinator/],
    ['another database', (file) => onDatabase(file, 'CREATE TABLE x (y)'), /not a backup of a coordinator/],
    [
      'of a newer Mortar',
      (file) => onDatabase(file, 'PRAGMA user_version = 99'),
      /written by a newer Mortar/,
    ],
    ['cut short', (file) => truncateSync(file, 12_288), /damaged/],
  ])('%s', async (name, make, why) => {
    await inNewStateDirectory(async (directory) => {
      const { backup } = await fill(directory);
      const file = join(directory, 'other.db');
      if (name === 'of a newer Mortar' || name === 'cut short') copyFileSync(backup, file);
      make(file);
      const before = readFileSync(join(directory, 'intents.db'));
      const refusal = refusalOf(file, directory);
      expect(refusal).toMatch(why);
      expect(refusal).toContain(file);
      expect(readFileSync(join(directory, 'intents.db')).equals(before)).toBe(true);
    });
  });

  test('a state directory that is not there', () => {
    expect(refusalOf('/nowhere/x.db', '/nowhere/state')).toMatch(/--state-directory/);
  });
});

/** A store with one plan and one policy and a backup of that, and then one plan more. */
async function fill(directory: string): Promise<{ backup: string; publicPem: string; epoch: number }> {
  const store = openStore({ directory, log });
  const { publicPem } = store.signingKeys(generateSigningKeys);
  const epoch = store.takeEpoch(0);
  store.save(change({ plans: [samplePlan(1, 'proposed')], policies: [{ volume, policy }] }));
  const { file } = await store.backUp(now);
  store.save(change({ plans: [samplePlan(2, 'proposed')] }));
  store.close();
  return { backup: file, publicPem, epoch };
}

function refusalOf(file: string, directory: string): string {
  try {
    restoreBackup(file, directory, now);
  } catch (error) {
    return describeError(error);
  }
  return expect.fail('it was restored');
}

function onDatabase(path: string, sql: string): void {
  const database = new Database(path);
  database.exec(sql);
  database.close();
}

/** What a power cut may leave; the log must not be applied to the database that takes its place. */
function cutWithLog(directory: string): void {
  const path = join(directory, 'intents.db');
  const database = new Database(path);
  database.pragma('journal_mode = WAL');
  database.pragma('wal_autocheckpoint = 0');
  database.exec("UPDATE plans SET record = '{}'");
  copyFileSync(`${path}-wal`, `${path}.kept`);
  database.close();
  copyFileSync(`${path}.kept`, `${path}-wal`);
  truncateSync(path, 8192);
}
