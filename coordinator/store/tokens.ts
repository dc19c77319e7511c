// API tokens in intents.db. Only hashes of their secrets are stored, so the database or a backup does not give access.
import type { Database } from 'better-sqlite3';
import { MortarError } from '../../shared/lib/errors.ts';
import { dayMs } from '../../shared/lib/time.ts';
import type { AccessRole } from '../../shared/model/access-roles.ts';

/** More than the users and programs of one cluster need. */
const maxTokens = 1_000;
/** How long an expired token is still listed, to explain why a client is refused. */
const listedExpiredMs = 30 * dayMs;
/** Expired tokens are limited by number, not by age: if the clock is ahead for a moment, valid ones look expired. */
const mostExpired = 10_000;

export interface Token {
  /** The public part of the token. */
  readonly id: string;
  /** The holder's name in the journal and the audit log. */
  readonly name: string;
  readonly role: AccessRole;
  /** Times are ms since 1970. */
  readonly createdAt: number;
  readonly createdBy: string;
  readonly expiresAt: number;
}

export interface StoredToken extends Token {
  /** SHA-256 of the secret part of the token, in hexadecimal digits. */
  readonly secretHash: string;
}

export type Tokens = ReturnType<typeof tokensIn>;

const columns = `id, name, role, created_at AS createdAt, created_by AS createdBy, expires_at AS expiresAt`;

export function tokensIn(database: Database) {
  const forget = database.prepare(
    `DELETE FROM tokens WHERE id IN (SELECT id FROM tokens WHERE expires_at < ?
     ORDER BY expires_at DESC LIMIT -1 OFFSET ${mostExpired})`,
  );
  const count = database.prepare('SELECT count(*) FROM tokens WHERE expires_at >= ?').pluck();
  const insert = database.prepare(
    `INSERT INTO tokens (id, name, role, secret_hash, created_at, created_by, expires_at)
     VALUES (@id, @name, @role, @secretHash, @createdAt, @createdBy, @expiresAt)`,
  );
  const find = database.prepare<[string], StoredToken>(
    `SELECT ${columns}, secret_hash AS secretHash FROM tokens WHERE id = ?`,
  );
  const list = database.prepare<[number], Token>(
    `SELECT ${columns} FROM tokens WHERE expires_at >= ? ORDER BY name, id`,
  );
  const remove = database.prepare<[string], Token>(`DELETE FROM tokens WHERE id = ? RETURNING ${columns}`);

  const add = database.transaction((token: StoredToken) => {
    const longAgo = token.createdAt - listedExpiredMs;
    forget.run(longAgo);
    if (Number(count.get(longAgo)) >= maxTokens) {
      throw new MortarError('conflict', `there are ${maxTokens} tokens already: revoke unused ones`);
    }
    insert.run(token);
  });

  // A cache, because each request looks up a token. Changes of other coordinators also arrive through `add` and `remove`.
  const found = new Map<string, StoredToken>();
  let all: readonly Token[] | undefined;

  return {
    /** Throws MortarError('conflict') if there are already a thousand, not counting those that expired long ago. */
    add(token: StoredToken): void {
      found.clear();
      all = undefined;
      add.immediate(token);
    },
    /** Returns the same object until a token is added or removed. */
    find(id: string): StoredToken | null {
      const token = found.get(id) ?? find.get(id) ?? null;
      if (token !== null) found.set(id, token);
      return token;
    },
    /** All tokens, including recently expired ones, by name. */
    list: (now: number): Token[] => list.all(now - listedExpiredMs),
    /** All tokens, by name. Returns the same list until one is added or removed. */
    all(): readonly Token[] {
      all ??= list.all(0);
      return all;
    },
    /** Revokes a token at once. Returns it, or null if there is none. */
    remove(id: string): Token | null {
      found.delete(id);
      all = undefined;
      return remove.get(id) ?? null;
    },
  };
}
