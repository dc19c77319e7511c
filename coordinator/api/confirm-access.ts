// Refuses the thaw after a restore until the request confirms the access that the backup grants. Some of it may have been taken away since,
// and the servers get it again with the thaw.
import { type Static, Type } from 'typebox';
import { machinesOf } from '../../shared/model/declared/declared-cluster.ts';
import { Strict } from '../../shared/model/schema.ts';
import { allowOption } from '../core/clients/allow-list.ts';
import type { State } from '../core/cluster/state.ts';
import { RefusedError } from './errors.ts';

export const AccessQuery = Strict({
  confirmAccess: Type.Optional(
    Type.Boolean({
      description: 'Confirms the clients and keys of a restored backup for the thaw. Without it: 409.',
    }),
  ),
});
export type AccessQuery = Static<typeof AccessQuery>;

/** Throws RefusedError with all such access. */
export function requireAccessConfirmed(query: AccessQuery, { intent, shares, declaration }: State): void {
  if (intent.isRestored !== true || query.confirmAccess === true) return;
  const cluster = declaration?.cluster;
  const grant = (what: string, whom: readonly string[] = []): string[] =>
    whom.length === 0 ? [] : [`${what} ${whom.join(', ')}.`];
  const grants = [
    ...grant('The declaration has the hosts', cluster && machinesOf(cluster).map(({ name }) => name)),
    ...grant('The firewall admits', cluster?.firewall?.allow),
    ...(cluster?.volumes ?? []).flatMap(({ name, allow, options }) =>
      grant(`Volume ${name} admits`, allow ?? options[allowOption]?.split(',')),
    ),
    ...(cluster?.mounts ?? []).flatMap(({ volume, on }) =>
      grant(`Volume ${volume} is declared to be mounted on`, on),
    ),
    ...shares.flatMap(({ name, allow, keys }) => [
      ...grant(`Share ${name} admits`, allow),
      ...grant(
        `Share ${name} has the S3 keys`,
        keys?.map((key) => key.name),
      ),
    ]),
  ];
  if (grants.length === 0) return;
  const why = 'The cluster stays frozen: the restored backup may grant access that was removed since.';
  const hint =
    'Remove what is outdated with mortar apply and mortar share, which work during the freeze. Then run mortar thaw --yes, or add ?confirmAccess=true in the API';
  throw new RefusedError({ code: 'conflict', reasons: [why, ...grants, hint] });
}
