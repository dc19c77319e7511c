// The coordinator's database in a simulated world. It survives each run, can be backed up, and can be lost: either only its caches, or all
// of it. In the second case a backup, not always the newest, replaces it, with the cluster frozen as after `mortar restore`. The database
// files are covered by their own tests.
import { openStore, type Store } from '../../coordinator/store/open-store.ts';
import type { StoredIntents, StoredMembership } from '../../coordinator/store/store.ts';
import { present } from '../../shared/lib/assert.ts';
import type { Order } from '../../shared/model/plan/order.ts';
import type { Log } from '../../shared/runtime/log.ts';
import type { SavedChange } from './gated-store.ts';
import { signingKeys } from './signing-keys.ts';

interface Backup {
  readonly intents: StoredIntents;
  readonly membership: StoredMembership;
  readonly orders: ReadonlyMap<string, Order>;
  readonly epoch: number;
}

export interface KeptDatabase {
  store(): Store;
  /** Records the writes, because no store returns settled orders or its epoch. */
  noteSaved(change: SavedChange): void;
  noteEpoch(epoch: number): void;
  backUp(): void;
  /** Number of backups. */
  backups(): number;
  /** Only while no coordinator is running, like the next two functions. */
  loseCache(): void;
  /** Restores the backup with that number (0 is the oldest), with or without the caches. Returns the restored state. */
  restore(backup: number, now: number, isCacheLost: boolean): StoredIntents;
}

/** Few enough that the oldest is still relevant, and enough to cover many changes. */
const mostBackups = 5;

export function createKeptDatabase(log: Log): KeptDatabase {
  const orders = new Map<string, Order>();
  let epoch = 0;
  const backups: Backup[] = [];
  let store = openEmpty(log);

  const readAll = (): Backup => ({
    intents: store.load(),
    membership: store.loadMembership(),
    orders: new Map(orders),
    epoch,
  });

  function replace(backup: Backup, isCacheLost: boolean): void {
    const { intents, membership, orders: known, epoch: taken } = backup;
    const next = openEmpty(log);
    const { plans, outbox, outcomes, policies, intent, declaration } = intents;
    const settled = [...outcomes.keys()].flatMap((id) => known.get(id) ?? []);
    next.save({
      plans: [...plans.values()],
      orders: [...settled, ...outbox],
      policies: [...policies].map(([volume, policy]) => ({ volume, policy })),
      intent,
      ...(declaration !== null && { declaration }),
      membership,
      journal: [],
    });
    for (const outcome of outcomes.values()) {
      next.settleOrder(outcome, {
        at: outcome.endedAt,
        plan: outcome.plan,
        event: 'outcome',
        message: outcome.message,
      });
    }
    if (taken > 0) next.takeEpoch(taken);
    if (!isCacheLost) next.saveReports(store.loadReports());
    store.close();
    store = next;
    epoch = taken;
  }

  return {
    store: () => store,
    noteSaved(change) {
      for (const order of change.orders) orders.set(order.id, order);
    },
    noteEpoch(value) {
      epoch = value;
    },
    backUp() {
      backups.push(readAll());
      if (backups.length > mostBackups) backups.shift();
    },
    backups: () => backups.length,
    loseCache: () => replace(readAll(), true),
    restore(number, now, isCacheLost) {
      const backup = present(backups[number], 'a backup of that number');
      const { intents } = backup;
      const freezeReason =
        'restored from a backup: look at policies, plans and what is declared (mortar diff), then mortar thaw';
      const intent = { ...intents.intent, isFrozen: true, freezeReason, changedAt: now };
      // An old backup must not readmit a retired server.
      const retired = store.loadMembership().members.filter(({ retiredAt }) => retiredAt !== null);
      const membership = { tokens: [], members: [...backup.membership.members, ...retired] };
      replace({ ...backup, membership, intents: { ...intents, intent } }, isCacheLost);
      return store.load();
    },
  };
}

function openEmpty(log: Log): Store {
  const store = openStore({ directory: ':memory:', log });
  store.signingKeys(() => signingKeys);
  return store;
}
