// Chooses the nats-server that a member of a group connects to. Its own is best, because the loss of another host does not interrupt that
// connection. But a leader whose nats-server has failed keeps its lease, and must not stay deaf.
import { keepLast } from '../../shared/lib/memoize.ts';
import { busUrlOf } from '../../shared/protocol/joining.ts';
import type { BusAccess } from '../../shared/runtime/bus-access.ts';
import type { OwnMember } from '../standby/own-member.ts';
import type { Coordinator } from '../store/group.ts';
import { readServerName } from './nats-leftovers.ts';

/** systemd starts or restarts the server within this time. */
const patienceMs = 3_000;

/** Returns a function to call before each connection. `url` is that of the own server. */
export function nearestNats(
  url: string,
  member: OwnMember,
  login: Omit<BusAccess, 'servers'>,
): () => Promise<BusAccess> {
  const own: BusAccess = { ...login, servers: [url], takesTurns: true };
  const othersIn = keepLast((coordinators: readonly Coordinator[]): BusAccess => {
    const servers = coordinators.filter(({ name }) => name !== member.self.name).map(busUrlOf);
    return servers.length === 0 ? own : { ...own, servers };
  });
  let missingSince: number | null = null;

  return async () => {
    const isThere = (await readServerName(new URL(url).hostname, member.self.natsPort)) !== null;
    missingSince = isThere ? null : (missingSince ?? performance.now());
    const hasFailed = missingSince !== null && performance.now() - missingSince >= patienceMs;
    return hasFailed ? othersIn(member.coordinators()) : own;
  };
}
