// The coordinator's store as seen by one run. The database survives the run. Each write is an action at which the run may be killed, and
// fails with SQLite's error if the disk is full or failing. Observers are notified of each write.
import { isEmpty } from '../../coordinator/store/intents.ts';
import type { Store } from '../../coordinator/store/open-store.ts';
import type { StoreChange } from '../../coordinator/store/store.ts';
import { MortarError } from '../../shared/lib/errors.ts';
import type { Outcome } from '../../shared/model/plan/order.ts';
import type { SimulatedProcess } from './process.ts';

/** A change with empty lists for the parts that it does not save. */
export type SavedChange = StoreChange &
  Required<Pick<StoreChange, 'plans' | 'orders' | 'policies' | 'journal'>>;

export interface StoreWatcher {
  epochTaken(epoch: number): void;
  saved(change: StoreChange): void;
  settled(outcome: Outcome): void;
}

export function fullDisk(): MortarError {
  return new MortarError('store-unavailable', 'cannot be written: its filesystem is full');
}

/** Wraps `store` for `process`; `isFailing` returns whether writes currently fail. */
export function gateStore(
  store: Store,
  process: SimulatedProcess,
  isFailing: () => boolean,
  watcher?: StoreWatcher,
): Store {
  function write<T>(what: string, act: () => T): T {
    return process.deed(what, () => {
      if (isFailing()) throw fullDisk();
      return act();
    });
  }
  return {
    ...store,
    takeEpoch: (atLeast, entry) =>
      write('a new epoch', () => {
        const epoch = store.takeEpoch(atLeast, entry);
        watcher?.epochTaken(epoch);
        return epoch;
      }),
    save(change) {
      // Most activations have nothing to save and do not access the disk.
      if (isEmpty(change) && process.isAlive()) return;
      write('a save', () => {
        store.save(change);
        watcher?.saved(change);
      });
    },
    settleOrder: (outcome, entry) =>
      write('the settling of an order', () => {
        store.settleOrder(outcome, entry);
        watcher?.settled(outcome);
      }),
    // A failure of the cache is only logged, as in the real store.
    saveReports: (reports) => (process.isAlive() && !isFailing() ? store.saveReports(reports) : 0),
    saveFindings: (known) => {
      if (process.isAlive() && !isFailing()) store.saveFindings(known);
    },
    saveNotifications: (change) => {
      if (process.isAlive() && !isFailing()) store.saveNotifications(change);
    },
    saveHistory: (change) => {
      if (!process.isAlive()) return;
      if (isFailing()) throw fullDisk();
      store.saveHistory(change);
    },
    // The world creates the backups itself: kept-database.ts.
    backUp: (now) => Promise.resolve({ file: 'none', sizeBytes: 0, at: now }),
    // The database belongs to the machine, not to the process.
    close: () => {},
  };
}
