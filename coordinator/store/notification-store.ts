// Chooses where notifications are stored. A single coordinator has them in cache.db. Those of a group are in intents.db and its log, so a
// takeover neither repeats nor loses one.
import { describeError, isUnsaved } from '../../shared/lib/errors.ts';
import type { Log } from '../../shared/runtime/log.ts';
import type { NotificationChange, StoredNotifications } from './notifications.ts';
import type { StoreWrite } from './writes.ts';

export interface NotificationStore {
  /** A failure is logged; affected notifications may be sent again. */
  saveNotifications(change: NotificationChange): void;
  loadNotifications(): StoredNotifications;
}

export function createNotificationStore(edges: {
  cache: NotificationStore;
  isInGroup: () => boolean;
  loadShared: () => StoredNotifications;
  commit: (write: StoreWrite) => void;
  log: Log;
}): NotificationStore {
  const { cache, isInGroup, loadShared, commit, log } = edges;

  function saveShared(change: NotificationChange): void {
    if (change.told === undefined && !change.put?.length && !change.drop?.length) return;
    try {
      commit({ kind: 'notify', change });
    } catch (error) {
      if (!isUnsaved(error)) throw error;
      log.warn({ error: describeError(error) }, 'notifications were not saved, and may be sent again');
    }
  }

  return {
    saveNotifications: (change) => (isInGroup() ? saveShared(change) : cache.saveNotifications(change)),
    loadNotifications: () => (isInGroup() ? loadShared() : cache.loadNotifications()),
  };
}

/** Replaces everything in `store`. */
export function replaceNotifications(
  store: NotificationStore,
  { told, deliveries }: StoredNotifications,
): void {
  const drop = store.loadNotifications().deliveries.map(({ notification }) => notification.id);
  store.saveNotifications({ drop });
  store.saveNotifications({ told, put: deliveries });
}
