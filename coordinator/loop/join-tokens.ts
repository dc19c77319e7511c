// Creates, lists and revokes the tokens with which servers join.
import { randomBytes } from 'node:crypto';
import { MortarError } from '../../shared/lib/errors.ts';
import { sha256Hex } from '../../shared/lib/hash.ts';
import type { ServerName } from '../../shared/model/names.ts';
import { formatJoinToken, type JoinEndpoint } from '../../shared/protocol/joining.ts';
import type { Clock } from '../../shared/runtime/clock.ts';
import { isValid, type JoinToken } from '../core/pool/admit-member.ts';
import type { JournalEntry } from '../store/store.ts';

/** Tokens are valid for hours; this many at once indicate a script error. */
const mostTokens = 1_000;

export interface TokenRequest {
  readonly server: ServerName | null;
  readonly ttlMs: number;
  readonly uses: number;
}

export function createJoinTokens({
  clock,
  door,
  tokens,
  save,
}: {
  clock: Clock;
  door: JoinEndpoint;
  /** By their hashes. */
  tokens: () => ReadonlyMap<string, JoinToken>;
  save: (
    change: { tokens: readonly JoinToken[] },
    entry: Pick<JournalEntry, 'event' | 'message' | 'server'>,
  ) => void;
}) {
  return {
    /** Creates a token. Its text is returned only once. */
    createToken({ server, ttlMs, uses }: TokenRequest, who: string): { token: JoinToken; text: string } {
      const now = clock.now();
      const expired = [...tokens().values()].filter((token) => !isValid(token, now));
      // Some expired tokens are kept: if the clock is ahead for a moment, valid ones look expired.
      const gone = expired.sort((a, b) => b.expiresAt - a.expiresAt).slice(mostTokens);
      if (tokens().size - expired.length >= mostTokens)
        throw new MortarError('conflict', `there are ${mostTokens} join tokens already; revoke some`);
      const secret = randomBytes(16).toString('base64url');
      const token: JoinToken = {
        hash: sha256Hex(secret),
        server,
        usesLeft: uses,
        expiresAt: now + ttlMs,
        madeAt: now,
        madeBy: who,
      };
      const message = `a join token for ${server ?? 'any new server'} was created by ${who}`;
      const ended = gone.map((each) => ({ ...each, usesLeft: 0 }));
      save({ tokens: [...ended, token] }, { event: 'join-token-made', server, message });
      return { token, text: formatJoinToken(door, secret) };
    },
    /** The valid tokens, newest first. */
    tokens: (): JoinToken[] =>
      [...tokens().values()]
        .filter((token) => isValid(token, clock.now()))
        .sort((a, b) => b.madeAt - a.madeAt),
    /** Revokes the token whose hash begins with `id`. Throws MortarError('not-found'). */
    revokeToken(id: string, who: string): void {
      const found = [...tokens().values()].filter(({ hash }) => hash.startsWith(id));
      if (found.length === 0) throw new MortarError('not-found', `there is no join token ${id}`);
      const message = `the join token ${id} was revoked by ${who}`;
      save(
        { tokens: found.map((token) => ({ ...token, usesLeft: 0 })) },
        { event: 'join-token-revoked', message },
      );
    },
  };
}
