// A join token as the API returns it. The secret is included only when the token is created.
import { type Static, Type } from 'typebox';
import { ServerName } from '../../../shared/model/names.ts';
import { Nullable } from '../../../shared/model/schema.ts';
import type { JoinToken } from '../../core/pool/admit-member.ts';

export const JoinTokenView = Type.Object({
  id: Type.String(),
  /** The only server that may use the token. Null if any new server may. */
  server: Nullable(ServerName),
  usesLeft: Type.Integer(),
  expiresAt: Type.Integer(),
  madeAt: Type.Integer(),
  madeBy: Type.String(),
});
export type JoinTokenView = Static<typeof JoinTokenView>;

export const NewJoinTokenView = Type.Object({
  ...JoinTokenView.properties,
  /** The argument of `mortar-agent join`. It cannot be shown again. */
  token: Type.String(),
});
export type NewJoinTokenView = Static<typeof NewJoinTokenView>;

/** Returns `token` without its hash, which would help to guess the secret. */
export function viewJoinToken({ hash, ...rest }: JoinToken): JoinTokenView {
  return { id: hash.slice(0, 12), ...rest };
}
