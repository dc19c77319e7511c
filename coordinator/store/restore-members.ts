// Decides which servers stay off the bus after a restore until an operator confirms them: a backup cannot know which were forgotten since.
// Their keys are retired like any other, and are listed as the only ones that may return.
import type { Database } from 'better-sqlite3';
import type { ServerName } from '../../shared/model/names.ts';
import type { BusMember } from '../core/pool/admit-member.ts';
import { storedGroupIn } from './group.ts';
import { membershipIn } from './membership.ts';
import type { StoredMembership } from './store.ts';

export interface KnownMembers extends StoredMembership {
  /** The state of a member of a group may lack the newest changes. */
  readonly isOfGroup: boolean;
  /** So may one with an older epoch, and one that has announced a move. */
  readonly epoch: number;
  readonly host: string | undefined;
}

export function membersIn(database: Database): KnownMembers {
  const isOfGroup = storedGroupIn(database).load() !== null;
  const value = database.prepare<[string], string>('SELECT value FROM meta WHERE key = ?').pluck();
  const [epoch, host] = [Number(value.get('epoch') ?? 0), JSON.parse(value.get('place') ?? '{}').host];
  return { ...membershipIn(database).load(), isOfGroup, epoch, host };
}

/**
 * Joins the members of the restored `database` with those of the state that it `replaces`, and returns the servers that are held. That state
 * vouches for its members if it has continued the backup, and so does a backup that `isTrusted`.
 */
export function restoreMembers(
  database: Database,
  replaces: KnownMembers | null,
  { isTrusted, now }: { isTrusted: boolean; now: number },
): ServerName[] {
  const backup = membersIn(database);
  const keys = new Set(backup.members.map(({ publicKey }) => publicKey));
  const isSameCluster = replaces?.members.some(({ publicKey }) => keys.has(publicKey)) === true;
  const sources = replaces && isSameCluster ? [backup, replaces] : [backup];
  const vouching = sources.filter((each) =>
    each === backup ? isTrusted : !each.isOfGroup && each.epoch >= backup.epoch && each.host === backup.host,
  );
  const admitted = new Set(
    vouching.flatMap(({ members }) =>
      members.flatMap(({ publicKey, retiredAt }) => (retiredAt === null ? publicKey : [])),
    ),
  );
  const isRetired = ({ retiredAt, publicKey }: BusMember, { held }: KnownMembers): boolean =>
    retiredAt !== null && !held?.keys.includes(publicKey);
  const retired = new Map(
    [backup, ...(replaces ? [replaces] : [])].flatMap((source) =>
      source.members.filter((each) => isRetired(each, source)).map((each) => [each.publicKey, each] as const),
    ),
  );
  const others = new Map(
    sources.flatMap(({ members }) =>
      members
        .filter(({ publicKey }) => !retired.has(publicKey))
        .map((each) => [each.publicKey, each] as const),
    ),
  );
  const members = [...others.values()].map((each) => ({
    ...each,
    retiredAt: admitted.has(each.publicKey) ? null : now,
  }));
  const held = members.filter(({ retiredAt }) => retiredAt !== null);
  const times = [
    ...sources.flatMap((each) => each.held?.revokedBefore ?? []),
    ...(vouching.length === 0 ? [now] : []),
  ];
  const isHolding = held.length > 0 || times.length > 0;
  membershipIn(database).save({
    tokens: [],
    members: [...members, ...retired.values()],
    ...(isHolding && {
      held: { revokedBefore: Math.max(0, ...times), keys: held.map(({ publicKey }) => publicKey) },
    }),
  });
  return [...new Set(held.map(({ server }) => server))].sort();
}
