// An API token as the API returns it, PURE. It never includes the secret.

import { type Static, Type } from 'typebox';
import { dayMs } from '../../../shared/lib/time.ts';
import { accessRoles } from '../../../shared/model/access-roles.ts';
import { Nullable, OneOf } from '../../../shared/model/schema.ts';
import type { Token } from '../../store/tokens.ts';
import { Count } from './page.ts';
import { Standing, standing } from './standing.ts';

/** The name is used in sentences of the journal. */
export const TokenName = Type.String({
  pattern: '^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$',
  'x-kind': 'label',
});
export const TokenId = Type.String({
  pattern: '^[0-9a-f]{12}$',
  'x-kind': 'token-id',
  description: 'ID of a token.',
});

export const TokenView = Type.Object({
  id: TokenId,
  name: TokenName,
  role: OneOf(accessRoles),
  createdAt: Count,
  /** The caller that created the token. */
  createdBy: Type.String(),
  expiresAt: Count,
});
export type TokenView = Static<typeof TokenView>;

export const ListedToken = Type.Object({ ...TokenView.properties, standing: Standing });
export type ListedToken = Static<typeof ListedToken>;

export const NewTokenView = Type.Object({
  ...TokenView.properties,
  text: Type.String({ description: 'The bearer token. It is only in this response.' }),
  url: Type.String({ description: 'URL of the API.' }),
  fingerprint: Nullable(Type.String({ description: 'Fingerprint of its certificate; null without TLS.' })),
  urls: Type.Optional(
    Type.Array(Type.String(), { description: 'In a group: all URLs with this fingerprint.' }),
  ),
  leftOut: Type.Optional(
    Type.Array(Type.String(), {
      description: 'The coordinators with another certificate, or without a URL.',
    }),
  ),
});
export type NewTokenView = Static<typeof NewTokenView>;

export function viewToken({ id, name, role, createdAt, createdBy, expiresAt }: Token): TokenView {
  return { id, name, role, createdAt, createdBy, expiresAt };
}

/** Enough time to replace a token in the programs that use it. */
const noticeMs = 14 * dayMs;

export function listToken(token: Token, now: number): ListedToken {
  const { createdAt, expiresAt } = token;
  // A token with a short life is meant to expire.
  const isEnding = expiresAt - now < Math.min(noticeMs, (expiresAt - createdAt) / 4);
  const valid = isEnding ? standing('expiring', 'warning') : standing('valid', 'good');
  return {
    ...viewToken(token),
    standing: expiresAt <= now ? standing('expired', 'critical', { since: expiresAt }) : valid,
  };
}
