// Writes an automatic backup every day, so a damaged database can always be restored.
import { describeError } from '../../shared/lib/errors.ts';
import { dayMs, hourMs } from '../../shared/lib/time.ts';
import type { Clock } from '../../shared/runtime/clock.ts';
import type { Log } from '../../shared/runtime/log.ts';
import { createPeriodic, type Periodic } from '../../shared/runtime/periodic.ts';
import type { Store } from '../store/open-store.ts';

/** How often to check whether a backup is due, and when to retry a failed one. */
const lookEveryMs = hourMs;

/** Writes a backup if none is younger than a day, including manual ones. */
export function createDailyBackup({ store, clock, log }: { store: Store; clock: Clock; log: Log }): Periodic {
  return createPeriodic({
    clock,
    periodMs: lookEveryMs,
    async task() {
      const now = clock.now();
      // A backup from the future was written before the clock was set back, so its age is unknown.
      const isThere = store.backups().some(({ at }) => at <= now && now - at < dayMs);
      if (!isThere) await store.backUp(now);
    },
    onError: (error) =>
      log.warn({ error: describeError(error) }, 'the daily backup was not written; it is tried again'),
  });
}
