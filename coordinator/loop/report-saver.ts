// Saves the newest report of each server for the next start of the coordinator. A thousand servers send half a megabyte each, twice a
// minute. Writing all of it at once would block everything else and wear out the disk. So reports are written gradually, those that have
// waited longest first. Agents resend within 30 s what a crash loses.
import type { ServerName } from '../../shared/model/names.ts';
import type { Clock } from '../../shared/runtime/clock.ts';
import type { Store } from '../store/open-store.ts';
import type { StoredReport } from '../store/store.ts';
import type { LiveState } from './live-state.ts';

/** The time limit for one write, ms. It is enough for all reports of a pool with some hundred servers. */
const longestTurnMs = 10;
/** The time limit for the last write, ms: the whole shutdown has 10 s. */
const longestEndMs = 1_000;
/** The average for one turn. With a turn each second, these are 11 GB a day. */
const bytesPerTurn = 128 * 1024;
/** What may be written above the average, as after a start. */
const burstBytes = 32 * 1024 ** 2;

export type ReportSaver = ReturnType<typeof createReportSaver>;

/** A saver without unsaved reports. It writes the reports in `live`, where servers share equal parts. */
export function createReportSaver({
  live,
  store,
  clock,
}: {
  live: Pick<LiveState, 'view'>;
  store: Pick<Store, 'saveReports'>;
  clock: Pick<Clock, 'now'>;
}) {
  const unsaved = new Set<ServerName>();
  let allowedBytes = burstBytes;

  function save(limitMs: number): void {
    if (unsaved.size > 0) allowedBytes -= store.saveReports(takeUntil(clock.now() + limitMs));
  }

  function* takeUntil(time: number): Generator<StoredReport> {
    const { servers } = live.view();
    for (const server of unsaved) {
      unsaved.delete(server);
      const known = servers.get(server);
      // The server was removed meanwhile.
      if (known === undefined) continue;
      yield known;
      if (clock.now() >= time) return;
    }
  }

  return {
    /** Marks the newest report of `server` as unsaved. A server that is already marked keeps its position. */
    markUnsaved: (server: ServerName): void => void unsaved.add(server),
    /** Writes for a short time, unless earlier turns have written too much. */
    saveSome(): void {
      allowedBytes = Math.min(burstBytes, allowedBytes + bytesPerTurn);
      if (allowedBytes > 0) save(longestTurnMs);
    },
    /** Writes the remaining reports, for at most a second. */
    saveRest: (): void => save(longestEndMs),
  };
}
