// Adds new servers with slots to the pool, by declaring them. A server that an operator has taken out of the pool or the declaration is not new.
import { MortarError } from '../../shared/lib/errors.ts';
import { dayMs } from '../../shared/lib/time.ts';
import type { ServerName } from '../../shared/model/names.ts';
import { declareNewcomers } from '../core/declared/declare-newcomers.ts';
import { isInPool } from '../core/goals/plan-pool.ts';
import type { Store } from '../store/open-store.ts';
import type { Coordination } from './coordination.ts';
import type { Current } from './current.ts';

/** An operator may be probing the server by hand. It is also the rest between two attempts. */
const patienceTurns = 15;

/** Returns the task of a job that runs every second, so it sees servers that are in the pool only briefly. */
export function createNewcomerAdder(edges: {
  look: () => Current | null;
  /** The cluster, also while `look` has none. */
  known: () => Current['cluster'];
  store: Pick<Store, 'loadMembership'>;
  declare: Coordination['declare'];
}): () => void {
  const settled = new Set<ServerName>();
  let waiting = new Map<ServerName, number>();
  let logged = '';
  return () => {
    for (const { name } of edges.known().servers.filter(isInPool)) settled.add(name);
    const current = edges.look();
    if (current === null) return;
    const { state, cluster } = current;
    for (const { name } of state.declaration?.cluster.servers ?? []) settled.add(name);
    const outside = cluster.servers.filter(({ name, role }) => role === 'server' && !settled.has(name));
    waiting = new Map(outside.map(({ name }) => [name, (waiting.get(name) ?? 0) + 1]));
    const due = outside.filter(({ name }) => (waiting.get(name) ?? 0) % patienceTurns === 0);
    if (due.length === 0) return;
    // `settled` does not outlast a restart.
    const joinedAt = new Map(
      edges.store.loadMembership().members.map((each) => [each.server, each.joinedAt]),
    );
    const recent = due.filter(({ name }) => cluster.now - (joinedAt.get(name) ?? cluster.now) < dayMs);
    const declared = declareNewcomers(state, cluster, recent);
    if (declared === null) return;
    const [refusal] = edges.declare({ cluster: declared, remove: [], only: ['pool'] }, 'Mortar').refusals;
    if (refusal === undefined || refusal.sentence === logged) return;
    logged = refusal.sentence;
    throw new MortarError('conflict', logged);
  };
}
