// The audit log in intents.db: who requested which change, from where, and the result, including refused requests.
import type { Database } from 'better-sqlite3';
import { type Static, Type } from 'typebox';
import { shortenText } from '../../shared/lib/printed-commands.ts';
import { accessRoles } from '../../shared/model/access-roles.ts';
import { Nullable, OneOf } from '../../shared/model/schema.ts';
import { pruningOf } from './pruning.ts';
import { searchOf } from './search-log.ts';
import type { LogQuery } from './store.ts';

/** Longer texts are cut, because their length depends on the caller. */
const maxTextLength = 1_000;
/** Further changes of one request are left out. */
const maxChanges = 50;

export const AuditEntry = Type.Object({
  /** ms since 1970 on the coordinator's clock. */
  at: Type.Integer({ minimum: 0 }),
  who: Type.String(),
  role: OneOf(accessRoles),
  /** The address of the client; null for the coordinator's own machine. */
  address: Nullable(Type.String()),
  /** The operation in the OpenAPI document, or null. */
  operation: Nullable(Type.String()),
  method: Type.String(),
  path: Type.String(),
  /** The HTTP status of the response. */
  status: Type.Integer(),
  /** Why it was refused, or what has failed; otherwise null. */
  problem: Nullable(Type.String()),
  /** What was changed, such as `mode: plan → auto`; at most 50 texts. Null if the request changes no settings. */
  changes: Nullable(Type.Array(Type.String())),
});
export type AuditEntry = Static<typeof AuditEntry>;

interface AuditRow extends Omit<AuditEntry, 'changes'> {
  readonly sequence: number;
  /** JSON. */
  readonly changes: string | null;
}

interface AuditQuery extends LogQuery {
  /** Texts that these fields must contain, in any case. */
  readonly who?: string;
  readonly path?: string;
}

export interface AuditPage {
  /** Newest first. */
  readonly items: AuditEntry[];
  /** The start of the next page; null at the end. A page may be short or empty without being the last. */
  readonly next: number | null;
}

export function auditIn(database: Database) {
  const prune = pruningOf(database, 'audit');
  const insert = database.prepare(
    `INSERT INTO audit (at, who, role, address, operation, method, path, status, problem, changes)
     VALUES (@at, @who, @role, @address, @operation, @method, @path, @status, @problem, @changes)`,
  );
  database.function('folded', { deterministic: true }, (text: string) => text.trim().toLowerCase());
  const search = searchOf<AuditRow>(database, 'audit', '*', {
    who: containing('who'),
    path: containing('path'),
  });
  function appendOne(entry: AuditEntry): void {
    const { lastInsertRowid } = insert.run({
      ...shortenEntry(entry),
      changes: entry.changes && JSON.stringify(entry.changes.slice(0, maxChanges).map(shorten)),
    });
    prune(Number(lastInsertRowid), entry.at);
  }
  return {
    /** Runs within the caller's transaction. */
    append: (...entries: AuditEntry[]): void => entries.forEach(appendOne),
    /** At most `limit` entries, starting at `next` of the previous page, or at the newest. */
    page(query: AuditQuery): AuditPage {
      const { rows, next } = search(query);
      return {
        items: rows.map(({ sequence: _, changes, ...entry }) => ({
          ...entry,
          changes: changes === null ? null : JSON.parse(changes),
        })),
        next,
      };
    },
  };
}

/** The lower() of SQLite converts only ASCII, but is several times as fast as a call of JavaScript. */
function containing(column: 'who' | 'path'): string {
  const isAscii = `octet_length(${column}) = length(${column})`;
  return `instr(iif(${isAscii}, lower(${column}), folded(${column})), folded(@${column}))`;
}

/** Cuts the path and the problem to the length that is stored. */
export function shortenEntry(entry: AuditEntry): AuditEntry {
  return {
    ...entry,
    path: shorten(entry.path),
    problem: entry.problem && shortenText(entry.problem, maxTextLength),
  };
}

function shorten(text: string): string {
  return text.slice(0, maxTextLength);
}
