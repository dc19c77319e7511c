// Opens the two databases of a state directory as one Store. Changes are durable when their call returns, except for caches such as reports.
// So nothing is acknowledged that a crash could undo.
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Static, Type } from 'typebox';
import { errorCodeOf, MortarError } from '../../shared/lib/errors.ts';
import { version } from '../../shared/lib/version.ts';
import type { Outcome } from '../../shared/model/plan/order.ts';
import type { Log } from '../../shared/runtime/log.ts';
import type { OwnDisk } from '../core/cluster/own-condition.ts';
import { type AuditEntry, auditIn } from './audit.ts';
import { type Backup, listBackups, writeBackup } from './backups.ts';
import { groupIn } from './group.ts';
import { assertLoadable, intentsIn, isEmpty } from './intents.ts';
import { journalIn } from './journal.ts';
import { createNotificationStore, replaceNotifications } from './notification-store.ts';
import { notificationsIn } from './notifications.ts';
import { storeError } from './open-database.ts';
import { openIntents, orClose, recoveryAdvice } from './open-intents.ts';
import { probeDisk } from './probe-disk.ts';
import { cacheError, openReportCache } from './report-cache.ts';
import type { JournalEntry, StoreChange, StoredIntents } from './store.ts';
import { readerOf } from './stored-json.ts';
import { type StoredToken, type Token, tokensIn } from './tokens.ts';
import { type StoreWrite, writesIn } from './writes.ts';

/** The key pair that signs orders, as PEM. */
const StoredKeys = Type.Object({
  privatePem: Type.String(),
  publicPem: Type.String(),
  /** The proof that it follows from the previous keys, signed by each of them. */
  successions: Type.Optional(Type.Array(Type.Object({ payload: Type.String(), signature: Type.String() }))),
});
type StoredKeys = Static<typeof StoredKeys>;
const readKeys = readerOf(StoredKeys);

/** Every call throws MortarError('store-unavailable') if the disk or the database fails, and a write 'no-leader' on a follower. */
export type Store = ReturnType<typeof openStore>;

interface WriteFailure {
  readonly at: number;
  readonly why: string;
}

type Call<Args extends unknown[], Result> = (...args: Args) => Result;

export interface StoreOptions {
  /** The state directory, which is created if missing; ':memory:' for a store that ends with the process. */
  readonly directory: string;
  readonly log: Log;
}

/**
 * Opens the store in a state directory and locks it for this process. Throws MortarError('store-unavailable') with the file and the remedy
 * if a file is damaged, missing, in use by another process or not writable.
 */
export function openStore({ directory, log }: StoreOptions) {
  const inMemory = directory === ':memory:';
  const paths = {
    intents: inMemory ? ':memory:' : join(directory, 'intents.db'),
    cache: inMemory ? ':memory:' : join(directory, 'cache.db'),
    backups: join(directory, 'backups'),
    publicKey: inMemory ? null : join(directory, 'coordinator.pub'),
  };
  if (!inMemory) prepareDirectory(directory);

  const intentsError = (error: unknown): unknown => storeError(paths.intents, error, recoveryAdvice);
  const { database, backup } = guarded(openIntents, intentsError)(paths);
  const openTables = guarded(() => {
    const journal = journalIn(database);
    const all = {
      journal: guardEach(journal, intentsError),
      intents: guardEach(intentsIn(database, journal), intentsError),
      tokens: guardEach(tokensIn(database), intentsError),
      audit: guardEach(auditIn(database), intentsError),
      notifications: guardEach(notificationsIn(database), intentsError),
    };
    return { ...all, writer: guardEach(writesIn(database, all), intentsError) };
  }, intentsError);
  const { journal, intents, tokens, audit, notifications, writer } = orClose(database, openTables);
  const cache = guardEach(
    orClose(database, () => openReportCache(paths.cache, log)),
    (error) => cacheError(paths.cache, error),
  );
  /** Mutes that only another version can read. They are kept for it. */
  let unreadMutes: readonly string[] = [];
  let writes = 0;
  let failure: WriteFailure | null = null;

  /** Returns `write` as a function that also updates `writes` and `failure`. */
  function tracked<Args extends unknown[], Result>(write: Call<Args, Result>): Call<Args, Result> {
    return (...args) => {
      writes += 1;
      try {
        const result = write(...args);
        failure = null;
        return result;
      } catch (error) {
        if (errorCodeOf(error) === 'store-unavailable')
          failure = { at: Date.now(), why: (error as Error).message };
        throw error;
      }
    };
  }
  const commit: (write: StoreWrite) => void = tracked(writer.commit);
  const isInGroup = (): boolean => writer.position() !== null;
  const notified = createNotificationStore({ cache, isInGroup, loadShared: notifications.load, commit, log });

  /** One transaction. Skips empty changes, because each commit costs a disk sync, and most activations of a quiet cluster change nothing. */
  function save(change: StoreChange): void {
    if (isEmpty(change)) return;
    assertLoadable(change);
    commit({ kind: 'save', change, ...(change.mutes && { unreadMutes }) });
  }

  function keepSecret(name: string, value: string): void {
    if (intents.knownSecret(name) !== value) commit({ kind: 'set', name, value });
  }

  /** The secret called `name`; on first use it is created by `make`. */
  function secret(name: string, make: () => string): string {
    const value = intents.knownSecret(name) ?? make();
    keepSecret(name, value);
    return value;
  }

  if (backup !== null) {
    const message = `a backup was written before the first start of Mortar ${version}: ${backup}`;
    log.info({ backup }, message);
    if (!isInGroup()) save({ journal: [{ at: Date.now(), plan: null, event: 'backed-up', message }] });
  }

  return {
    ...cache,
    ...notified,
    /** The notifications that a coordinator does not share with its group. */
    localNotifications: {
      saveNotifications: cache.saveNotifications,
      loadNotifications: cache.loadNotifications,
    },
    ...{ save, secret, keepSecret },
    knownSecret: intents.knownSecret,
    storedPlan: intents.storedPlan,
    loadMembership: intents.loadMembership,
    journal: journal.page,
    /** The API tokens. Users on the coordinator's own machine need none. */
    tokens: {
      ...tokens,
      add: (token: StoredToken): void => commit({ kind: 'add-token', token }),
      remove(id: string): Token | null {
        const found = tokens.find(id);
        if (found === null) return null;
        commit({ kind: 'remove-token', id });
        const { secretHash: _, ...token } = found;
        return token;
      },
    },
    /** The log of changes through the API. It is append-only: the database refuses to change an entry. */
    audit: { ...audit, append: (...entries: AuditEntry[]): void => commit({ kind: 'audit', entries }) },
    /** The epoch of the newest leader. */
    lastEpoch: (): number => Number(intents.knownSecret('epoch')),
    /** Takes an epoch that is higher than any before, and at least `atLeast`. */
    takeEpoch(atLeast: number, entry?: JournalEntry): number {
      const epoch = intents.nextEpoch(atLeast);
      commit({ kind: 'set', name: 'epoch', value: String(epoch), ...(entry && { entry }) });
      return epoch;
    },
    /** Stores the outcome of an order until its plan ends, together with its journal entry. */
    settleOrder: (outcome: Outcome, entry: JournalEntry): void =>
      commit({ kind: 'settle-order', outcome, entry }),
    group: groupIn(intents.knownSecret, (name, value, entry) =>
      commit({ kind: 'set', name, value, ...(entry && { entry }) }),
    ),
    copyIntents: (file: string): Promise<unknown> => database.backup(file),
    /** The log that a group of coordinators shares. */
    sharedLog: {
      position: writer.position,
      attach: writer.attach,
      replay: tracked(writer.replay),
      /** Proves that this coordinator still leads, by an entry that changes nothing. */
      confirmLead: (): void => commit({ kind: 'save', change: {} }),
      /** Makes the current state the start of a new log. From then on, only its leader can write. */
      begin(identity: string): void {
        writer.begin(identity, notified.loadNotifications());
        replaceNotifications(cache, { told: [], deliveries: [] });
      },
      /** Continues as a single coordinator. */
      end(): void {
        replaceNotifications(cache, notified.loadNotifications());
        writer.end();
      },
    },
    load(): StoredIntents {
      const loaded = intents.load();
      unreadMutes = loaded.leftOut.flatMap(({ kind, name }) => (kind === 'mute' ? [name] : []));
      for (const { kind, name, problem } of loaded.leftOut)
        log.warn(
          { kind, name, problem },
          'a row of intents.db does not fit this version of Mortar and is left out',
        );
      return loaded;
    },
    /** Increases with each write of requests or decisions. While it is unchanged, results derived from them stay valid. */
    writes: (): number => writes,
    /** Null if the last write succeeded. */
    failure: (): WriteFailure | null => failure,
    probeDisk: async (): Promise<OwnDisk | null> => (inMemory ? null : probeDisk(directory)),
    /**
     * Writes a backup of everything except the caches into the state directory; `now` is ms since 1970. Rejects with
     * MortarError('unsupported') for a store in memory.
     */
    async backUp(now: number): Promise<Backup> {
      if (inMemory) throw new MortarError('unsupported', 'a store in memory has no backups');
      try {
        return await writeBackup(database, paths.backups, now);
      } catch (cause) {
        throw new MortarError(
          'store-unavailable',
          `no backup could be written into ${paths.backups}: check the directory, its owner and its disk`,
          { cause },
        );
      }
    },
    /** Newest first. */
    backups: (): Backup[] => (inMemory ? [] : listBackups(paths.backups)),
    /** The keys are created once by `generate`; the public one is also in coordinator.pub. */
    signingKeys(generate: () => StoredKeys): StoredKeys {
      const text = secret('signing-keys', () => JSON.stringify(generate()));
      const keys = readKeys(text, `the signing key in ${paths.intents}`);
      // Written after the commit: if a crash occurs in between, the next start writes the missing public file.
      if (paths.publicKey !== null) publish(paths.publicKey, keys.publicPem);
      return keys;
    },
    replaceSigningKeys(keys: StoredKeys, entry: JournalEntry): void {
      commit({ kind: 'set', name: 'signing-keys', value: JSON.stringify(keys), entry });
      if (paths.publicKey !== null) publish(paths.publicKey, keys.publicPem);
    },
    close(): void {
      cache.close();
      database.close();
    },
  };
}

function prepareDirectory(directory: string): void {
  try {
    mkdirSync(directory, { recursive: true, mode: 0o700 });
  } catch (cause) {
    throw new MortarError(
      'store-unavailable',
      `the state directory ${directory} cannot be made: check the directory above it, or state_directory in coordinator.toml`,
      { cause },
    );
  }
}

/** Returns `call` as a function whose errors are converted by `errorOf`. */
function guarded<Args extends unknown[], Result>(
  call: Call<Args, Result>,
  errorOf: (error: unknown) => unknown,
): Call<Args, Result> {
  return (...args) => {
    try {
      return call(...args);
    } catch (error) {
      throw errorOf(error);
    }
  };
}

function guardEach<T extends Record<string, Call<never[], unknown>>>(
  calls: T,
  errorOf: (error: unknown) => unknown,
): T {
  return Object.fromEntries(Object.entries(calls).map(([name, call]) => [name, guarded(call, errorOf)])) as T;
}

function publish(path: string, publicPem: string): void {
  try {
    if (existsSync(path) && readFileSync(path, 'utf8') === publicPem) return;
    // Written under another name and renamed, so no reader sees an incomplete key.
    writeFileSync(`${path}.new`, publicPem, { mode: 0o644, flush: true });
    renameSync(`${path}.new`, path);
  } catch (cause) {
    throw new MortarError(
      'store-unavailable',
      `the public key cannot be written to ${path}: check the directory, its owner and its disk`,
      { cause },
    );
  }
}
