// Refuses a policy that expires existing snapshots, unless the request confirms that.
import { type Static, Type } from 'typebox';
import type { Risk } from '../../shared/model/plan/risk.ts';
import { Strict } from '../../shared/model/schema.ts';
import { RefusedError } from './errors.ts';

const mostNamed = 20;

/** For the `querystring` of each route that sets a policy. */
export const ExpiryQuery = Strict({
  expireSnapshots: Type.Optional(
    Type.Boolean({ description: 'Confirms a policy that expires existing snapshots. Without it: 409.' }),
  ),
});
export type ExpiryQuery = Static<typeof ExpiryQuery>;

/** Throws RefusedError if `risks` include expired snapshots that `query` does not confirm. */
export function requireExpiryConfirmed(query: ExpiryQuery, risks: readonly Risk[]): void {
  const sentences = risks.flatMap(({ code, sentence }) => (code === 'snapshots-expired' ? sentence : []));
  if (sentences.length === 0 || query.expireSnapshots === true) return;
  const more =
    sentences.length > mostNamed ? [`The same applies to ${sentences.length - mostNamed} more.`] : [];
  const hint = 'Nothing was changed. To confirm, add --yes, or in the API ?expireSnapshots=true';
  throw new RefusedError({ code: 'conflict', reasons: [...sentences.slice(0, mostNamed), ...more, hint] });
}
