// Join tokens and members in intents.db. Only the hash of a token's secret is stored, so a stolen backup does not allow anyone to join.
import type { Database } from 'better-sqlite3';
import type { BusMember, JoinToken } from '../core/pool/admit-member.ts';
import { HeldKeys, type StoredMembership } from './store.ts';
import { readerOf } from './stored-json.ts';

const readHeld = readerOf(HeldKeys);

export function membershipIn(database: Database) {
  const getTokens = database.prepare<[], JoinToken>(
    `SELECT hash, server, uses_left AS usesLeft, expires_at AS expiresAt, made_at AS madeAt, made_by AS madeBy
     FROM join_tokens ORDER BY made_at, hash`,
  );
  const putToken = database.prepare<JoinToken>(
    `INSERT OR REPLACE INTO join_tokens (hash, server, uses_left, expires_at, made_at, made_by)
     VALUES (@hash, @server, @usesLeft, @expiresAt, @madeAt, @madeBy)`,
  );
  const dropToken = database.prepare<[string]>('DELETE FROM join_tokens WHERE hash = ?');
  const getMembers = database.prepare<[], BusMember>(
    `SELECT public_key AS publicKey, server, joined_at AS joinedAt, retired_at AS retiredAt
     FROM members ORDER BY joined_at, public_key`,
  );
  const putMember = database.prepare<BusMember>(
    `INSERT OR REPLACE INTO members (public_key, server, joined_at, retired_at)
     VALUES (@publicKey, @server, @joinedAt, @retiredAt)`,
  );
  const getHeld = database.prepare<[], string>("SELECT value FROM meta WHERE key = 'held-keys'").pluck();
  const putHeld = database.prepare<[string]>(
    "INSERT OR REPLACE INTO meta (key, value) VALUES ('held-keys', ?)",
  );
  return {
    load(): StoredMembership {
      const text = getHeld.get();
      const held = text === undefined ? undefined : readHeld(text, 'the unconfirmed servers in intents.db');
      return { tokens: getTokens.all(), members: getMembers.all(), ...(held && { held }) };
    },
    /** Runs within the caller's transaction. Tokens without remaining uses are deleted. */
    save({ tokens, members, held }: StoredMembership): void {
      for (const token of tokens) {
        if (token.usesLeft > 0) putToken.run(token);
        else dropToken.run(token.hash);
      }
      for (const member of members) putMember.run(member);
      if (held !== undefined) putHeld.run(JSON.stringify(held));
    },
  };
}
