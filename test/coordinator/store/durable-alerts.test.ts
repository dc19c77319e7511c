// An alert that a power failure removes from cache.db never gets its all-clear.
import Database from 'better-sqlite3';
import { expect, onTestFinished, test, vi } from 'vitest';
import { openReportCache } from '../../../coordinator/store/report-cache.ts';

test('what was told is committed with a sync, and nothing else is', () => {
  const prepare = vi.spyOn(Database.prototype, 'prepare');
  onTestFinished(() => prepare.mockRestore());
  const cache = openReportCache(':memory:', console as never);
  const database = prepare.mock.contexts[0] as Database.Database;
  const levels: unknown[] = [];
  database.function('note', (level) => levels.push(level));
  for (const table of ['told', 'deliveries'])
    database.exec(
      `CREATE TEMP TRIGGER on_${table} AFTER INSERT ON ${table} BEGIN SELECT note(synchronous) FROM pragma_synchronous; END`,
    );

  cache.saveNotifications({ told: [{ id: 'a', news: {} as never, goneAt: null }] });
  cache.saveNotifications({ put: [{ target: 'chat', notification: { id: 'b' } as never, attempts: 1 }] });
  const [full, normal] = [2, 1];
  expect(levels).toEqual([full, normal]);
});
