// The one way into intents.db. A write is plain JSON with all its values, such as times and generated keys, so it has the same result in the
// database of every coordinator. In a group, each write is an entry of the shared log before it is committed here.
import type { Database } from 'better-sqlite3';
import { assert, present, unreachable } from '../../shared/lib/assert.ts';
import { MortarError } from '../../shared/lib/errors.ts';
import type { Outcome } from '../../shared/model/plan/order.ts';
import type { AuditEntry, auditIn } from './audit.ts';
import { forgetGroup, type MemberFile } from './group.ts';
import type { intentsIn } from './intents.ts';
import type { NotificationChange, notificationsIn, StoredNotifications } from './notifications.ts';
import type { JournalEntry, StoreChange } from './store.ts';
import type { StoredToken, Tokens } from './tokens.ts';

export type StoreWrite =
  /** `unreadMutes` are those that only another version can read. They stay when the change replaces the mutes. */
  | { readonly kind: 'save'; readonly change: StoreChange; readonly unreadMutes?: readonly string[] }
  | { readonly kind: 'settle-order'; readonly outcome: Outcome; readonly entry: JournalEntry }
  | { readonly kind: 'set'; readonly name: string; readonly value: string; readonly entry?: JournalEntry }
  | { readonly kind: 'add-token'; readonly token: StoredToken }
  | { readonly kind: 'remove-token'; readonly id: string }
  | { readonly kind: 'audit'; readonly entries: readonly AuditEntry[] }
  | { readonly kind: 'notify'; readonly change: NotificationChange };

/** How much of a log a database contains. */
export interface LogPosition {
  /** Entries of another log do not fit this database. */
  readonly identity: string;
  /** The number of the last entry; they count from 1. */
  readonly applied: number;
}

/** Carries the writes of a store to the other coordinators. */
export interface Replication {
  isLeading(): boolean;
  /** Returns when a majority has the entry. Throws only if it has certainly not been written. */
  append(number: number, write: StoreWrite): void;
  /** Ends the process, because the log has an entry that the database and the memory lack. */
  abandon(cause: unknown): never;
}

export interface WrittenTables {
  readonly intents: ReturnType<typeof intentsIn>;
  readonly tokens: Tokens;
  readonly audit: ReturnType<typeof auditIn>;
  readonly notifications: ReturnType<typeof notificationsIn>;
}

export function writesIn(database: Database, tables: WrittenTables) {
  const put = database.prepare<LogPosition>('INSERT OR REPLACE INTO log VALUES (1, @identity, @applied)');
  let position = database.prepare<[], LogPosition>('SELECT identity, applied FROM log').get() ?? null;
  let replication: Replication | null = null;

  const transact = database.transaction(
    (write: StoreWrite, next: LogPosition | null, beforeCommit?: () => void) => {
      applyWrite(tables, write);
      if (next !== null) put.run(next);
      beforeCommit?.();
    },
  ).immediate;

  /** A write that the database refuses never enters the log. After a crash between the append and the commit, the next start replays it. */
  function replicate(write: StoreWrite, next: LogPosition, { append, abandon }: Replication): void {
    let isAppended = false;
    try {
      transact(write, next, () => {
        append(next.applied, write);
        isAppended = true;
      });
    } catch (error) {
      // Callers take an error to mean that nothing has happened.
      if (isAppended) abandon(error);
      throw error;
    }
    position = next;
  }

  return {
    /** Throws MortarError('no-leader') in a group that this coordinator does not lead. */
    commit(write: StoreWrite): void {
      if (position === null) transact(write, null);
      else if (replication?.isLeading())
        replicate(write, { ...position, applied: position.applied + 1 }, replication);
      else throw new MortarError('no-leader', 'nothing was changed, because this coordinator does not lead');
    },
    /** Applies the next entry of the log. */
    replay(number: number, write: StoreWrite): void {
      const { identity, applied } = present(position, 'the position in the log');
      assert(number === applied + 1, `entry ${number} does not follow entry ${applied}`);
      transact(write, { identity, applied: number });
      position = { identity, applied: number };
    },
    /** Null for a single coordinator. */
    position: (): LogPosition | null => position,
    attach(to: Replication): void {
      replication = to;
    },
    /** Makes the current state the start of a new log. */
    begin(identity: string, { told, deliveries }: StoredNotifications): void {
      transact({ kind: 'notify', change: { told, put: deliveries } }, { identity, applied: 0 });
      position = { identity, applied: 0 };
    },
    end(): void {
      forgetLog(database);
      position = null;
    },
  };
}

/** Turns `database` into that of a single coordinator, on the host of `member`. */
export function forgetLog(database: Database, member: MemberFile | null = null): void {
  database.transaction(() => {
    database.exec('DELETE FROM log; DELETE FROM told; DELETE FROM deliveries');
    forgetGroup(database, member);
  })();
}

function applyWrite({ intents, tokens, audit, notifications }: WrittenTables, write: StoreWrite): unknown {
  switch (write.kind) {
    case 'save':
      return intents.save(write.change, write.unreadMutes);
    case 'settle-order':
      return intents.settleOrder(write.outcome, write.entry);
    case 'set':
      return intents.set(write.name, write.value, write.entry);
    case 'add-token':
      return tokens.add(write.token);
    case 'remove-token':
      return tokens.remove(write.id);
    case 'audit':
      return audit.append(...write.entries);
    case 'notify':
      return notifications.save(write.change);
    default:
      return unreachable(write);
  }
}
