// Finds the members of a pool that are not connected to all other online members. Both directions are checked, because a firewall may drop
// only one.
import { memoize } from '../../../shared/lib/memoize.ts';
import type { PeerUuid } from '../../../shared/model/names.ts';
import { listed } from '../cluster/wording.ts';
import { describeDoubt, doubtsOf, membersListedBy, type PoolMember } from './pool.ts';

/** A member that another one does not see as connected. Both are indices in the pool. */
interface Gap {
  readonly observer: number;
  readonly peer: number;
  /** How the observer sees the peer; null if it does not list it. */
  readonly state: string | null;
}

/** Why each member is not connected, in one sentence. Connected members have no entry. */
export const findDisconnected = memoize(
  (pool: readonly PoolMember[]): ReadonlyMap<PeerUuid, string> =>
    new Map(
      pool.flatMap(({ uuid }, at) => {
        const gap = gapsIn(pool).get(at);
        return gap === undefined ? [] : [[uuid, describe(pool, gap, [gap.observer])] as const];
      }),
    ),
);

/** The same for the whole pool: members that see a peer in the same way share one sentence. */
export const describeDisconnected = memoize((pool: readonly PoolMember[]): readonly string[] => {
  const gaps = pool.flatMap((_, at) => gapsIn(pool).get(at) ?? []);
  return [...Map.groupBy(gaps, ({ peer, state }) => `${peer} ${state}`).values()].flatMap((alike) => {
    const observers = [...new Set(alike.map(({ observer }) => observer))].sort((a, b) => a - b);
    return alike[0] === undefined ? [] : describe(pool, alike[0], observers);
  });
});

function describe(pool: readonly PoolMember[], { peer, state }: Gap, observers: readonly number[]): string {
  const nameAt = (at: number): string => pool[at]?.name ?? '';
  return describePeerState(observers.map(nameAt), nameAt(peer), state);
}

/** `a and b see c as disconnected`. `state` is null if the observers do not list the peer. */
export function describePeerState(observers: readonly string[], peer: string, state: string | null): string {
  const [names, isOne] = [listed(observers), observers.length === 1];
  return state === null
    ? `${names} ${isOne ? 'does' : 'do'} not have ${peer} in ${isOne ? 'its' : 'their'} pool`
    : `${names} ${isOne ? 'sees' : 'see'} ${peer} as ${state}`;
}

/** One gap for each member that has any, by its index. */
const gapsIn = memoize((pool: readonly PoolMember[]): ReadonlyMap<number, Gap> => {
  const found = new Map<number, Gap>();
  const add = (gap: Gap): void => {
    for (const member of [gap.peer, gap.observer]) {
      const first = found.get(member);
      if (first === undefined || rankOf(gap, member) < rankOf(first, member)) found.set(member, gap);
    }
  };
  const places = new Map(pool.map(({ uuid }, at) => [uuid, at]));
  for (const [observer, { server }] of pool.entries()) {
    if (server?.isFresh !== true || server.gluster === null) continue;
    for (const [uuid, doubted] of doubtsOf(server.gluster)) {
      const peer = places.get(uuid);
      if (peer !== undefined && peer !== observer) add({ observer, peer, state: describeDoubt(doubted) });
    }
    const uuids = membersListedBy(server.gluster);
    for (const [uuid, peer] of places) if (!uuids.has(uuid)) add({ observer, peer, state: null });
  }
  return found;
});

/** The first other member in the pool's order counts. What it reports about `member` comes before what `member` reports about it. */
function rankOf({ observer, peer }: Gap, member: number): number {
  return peer === member ? 2 * observer : 2 * peer + 1;
}
