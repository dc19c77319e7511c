// Decides which servers may join the cluster and stay members. A token without a server name admits only new servers, so it cannot be used
// to take over the name of an existing one.
import { sortedByText } from '../../../shared/lib/compare-text.ts';
import { dayMs } from '../../../shared/lib/time.ts';
import type { DeclaredCluster } from '../../../shared/model/declared/declared-cluster.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import type { PlanRecord } from '../../../shared/model/plan/plan.ts';

/** A permission to join. Only the hash of its secret is stored. */
export interface JoinToken {
  /** SHA-256 of the secret. */
  readonly hash: string;
  /** The only server that may use it; null for any new server. */
  readonly server: ServerName | null;
  readonly usesLeft: number;
  readonly expiresAt: number;
  readonly madeAt: number;
  readonly madeBy: string;
}

/** One key that a server uses on the bus. */
export interface BusMember {
  readonly publicKey: string;
  readonly server: ServerName;
  readonly joinedAt: number;
  /** Since when the key is no longer accepted; null while it is. */
  readonly retiredAt: number | null;
}

/** Who has shown a credential and its key. `server` and `issuedAt` only count if the present keys of the bus have signed it. */
export interface Holder extends Pick<BusMember, 'publicKey' | 'server'> {
  readonly issuedAt: number;
  readonly isOwn: boolean;
}

export function isValid(token: JoinToken, now: number): boolean {
  return token.usesLeft > 0 && now < token.expiresAt;
}

/** Why `server` may not join with `token` (undefined if no token has that secret), in one sentence; null if it may. */
export function whyNotJoined(
  token: JoinToken | undefined,
  server: ServerName,
  members: Iterable<BusMember>,
  now: number,
): string | null {
  // One sentence for all three cases, so guessing does not reveal which secrets existed.
  if (token === undefined || !isValid(token, now))
    return 'the token is unknown, used up or expired; create a new one: mortar join-token create';
  if (token.server !== null && token.server !== server)
    return `the token is for ${token.server}, and this is ${server}`;
  if (token.server !== null || membersOf(server, members).length === 0) return null;
  return `${server} has already joined; to join it again, create a token for it: mortar join-token create --server ${server}`;
}

/**
 * How long a credential is valid. An agent renews it after half of that time, so the coordinator may be offline for a week before an agent
 * loses the bus.
 */
export const credentialMs = 14 * dayMs;

/** The newest keys stay banned forever: if the clock is ahead for a moment, every credential seems to have expired. */
const mostRevokedForEver = 500;

/** The retired keys among `members` whose last credential might still be accepted at `now`, and the newest of the others. */
export function revokedAt(members: Iterable<BusMember>, now: number): BusMember[] {
  return [...members]
    .filter(({ retiredAt }) => retiredAt !== null)
    .sort((a, b) => (b.retiredAt ?? 0) - (a.retiredAt ?? 0))
    .filter(({ retiredAt }, at) => at < mostRevokedForEver || now < (retiredAt ?? 0) + 2 * credentialMs);
}

/**
 * The servers that plans have removed from their pool since they joined. Their keys are to be banned from the bus. A server that is
 * declared as a client stays, because it may have mounts.
 */
export function retiredByPlans(
  plans: Iterable<PlanRecord>,
  members: Iterable<BusMember>,
  declared: DeclaredCluster | null,
): ServerName[] {
  const endedAt = new Map<ServerName, number>();
  for (const { plan, status, endedAt: at } of plans)
    if (plan.goal.kind === 'retire' && status === 'done' && at !== null) endedAt.set(plan.goal.server, at);
  if (endedAt.size === 0) return [];
  const clients = new Set(declared?.clients.map(({ name }) => name));
  return [...members]
    .filter(({ server, joinedAt, retiredAt }) => retiredAt === null && joinedAt < (endedAt.get(server) ?? 0))
    .flatMap(({ server }) => (clients.has(server) ? [] : [server]));
}

/** The active keys of `server`. */
export function membersOf(server: ServerName, members: Iterable<BusMember>): BusMember[] {
  return [...members].filter((member) => member.server === server && member.retiredAt === null);
}

/** The newest of the `held` keys of each server, sorted by name. It has replaced the older ones. */
export function newestHeld(held: readonly string[], members: ReadonlyMap<string, BusMember>): BusMember[] {
  const all = held.flatMap((key) => members.get(key) ?? []).sort((a, b) => a.joinedAt - b.joinedAt);
  return sortedByText(new Map(all.map((member) => [member.server, member])).values(), ({ server }) => server);
}
