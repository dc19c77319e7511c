// Notifications: what was sent, and what is still waiting. cache.db and intents.db have the same tables for them (notification-store.ts). If they
// are lost, news that is still valid is sent again. Restoring a backup does not bring back old notifications.
import type { Database } from 'better-sqlite3';
import { Type } from 'typebox';
import { News, Notification } from '../../shared/model/findings/notification.ts';
import type { Told } from '../core/notifications/new-notifications.ts';
import { rowReaderOf } from './stored-json.ts';

const readNews = rowReaderOf(News);
const readNotification = rowReaderOf(
  Type.Object({ ...Notification.properties, settled: Type.Optional(Type.Array(Type.String())) }),
);

/** A notification that is waiting for one target. */
export interface Delivery {
  readonly target: string;
  readonly notification: Notification;
  /** The number of failed attempts. */
  readonly attempts: number;
  /** The recipients that need no further attempt. Stored within the JSON of the notification. */
  readonly settled?: readonly string[];
}

export interface NotificationChange {
  /** Everything that was sent and is not over, if it has changed. */
  readonly told?: readonly Told[];
  /** New or retried deliveries. */
  readonly put?: readonly Delivery[];
  /** The ids of notifications that were delivered or dropped. */
  readonly drop?: readonly string[];
}

export interface StoredNotifications {
  readonly told: readonly Told[];
  /** Oldest first. */
  readonly deliveries: readonly Delivery[];
}

export function notificationsIn(database: Database) {
  const forgetTold = database.prepare('DELETE FROM told');
  const putTold = database.prepare('INSERT INTO told (id, news, gone_at) VALUES (?, ?, ?)');
  const selectTold = database.prepare<[], { id: string; news: string; goneAt: number | null }>(
    'SELECT id, news, gone_at AS goneAt FROM told ORDER BY id',
  );
  const put = database.prepare(
    `INSERT INTO deliveries (id, target, notification, attempts) VALUES (?, ?, ?, ?)
     ON CONFLICT (id) DO UPDATE SET attempts = excluded.attempts, notification = excluded.notification`,
  );
  const drop = database.prepare('DELETE FROM deliveries WHERE id = ?');
  const select = database.prepare<[], Omit<Delivery, 'notification'> & { notification: string }>(
    'SELECT target, notification, attempts FROM deliveries ORDER BY sequence',
  );
  const save = database.transaction((change: NotificationChange) => {
    if (change.told !== undefined) forgetTold.run();
    for (const { id, news, goneAt } of change.told ?? []) putTold.run(id, JSON.stringify(news), goneAt);
    for (const { notification, target, attempts, settled } of change.put ?? []) {
      put.run(notification.id, target, JSON.stringify({ ...notification, settled }), attempts);
    }
    for (const id of change.drop ?? []) drop.run(id);
  });
  return {
    save: save.immediate,
    /** Entries of another version that cannot be read are skipped; their news is sent again. */
    load: (): StoredNotifications => ({
      told: selectTold.all().flatMap((row) => {
        const news = readNews(row.news);
        return 'value' in news ? [{ ...row, news: news.value }] : [];
      }),
      deliveries: select.all().flatMap((row) => {
        const stored = readNotification(row.notification);
        if (!('value' in stored)) return [];
        const { settled, ...notification } = stored.value;
        return [{ ...row, notification, ...(settled && { settled }) }];
      }),
    }),
  };
}
