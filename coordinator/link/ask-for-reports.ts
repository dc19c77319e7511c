// Asks all agents for a report: at the start, when the bus reconnects, and when a server without a report sends beats. The interval of the
// last case grows, because an agent with unreadable reports never stops sending beats.
import { backoffMs } from '../../shared/lib/backoff.ts';
import { minuteMs } from '../../shared/lib/time.ts';
import type { CoordinatorAddress } from '../../shared/protocol/joining.ts';
import { encodeMessage } from '../../shared/protocol/messages.ts';
import { subjects } from '../../shared/protocol/subjects.ts';
import type { Bus } from '../../shared/runtime/bus.ts';
import type { Clock } from '../../shared/runtime/clock.ts';

/** Reports arrive within a second. */
const firstRestMs = 2_000;
/** Every agent reports twice a minute anyway. */
const longestRestMs = 10 * minuteMs;
/** Ten beats. After so long without a beat of an unknown server, the next one is a new case. */
const settledMs = 10_000;

/** Creates an asker. Its requests contain the current epoch and, if `place` returns one, the address of the coordinator. */
export function createReportAsker({
  bus,
  clock,
  epoch,
  place,
}: {
  bus: Bus;
  clock: Clock;
  epoch: () => number;
  place: () => CoordinatorAddress | null;
}) {
  let askedAt = Number.NEGATIVE_INFINITY;
  let missedAt = Number.NEGATIVE_INFINITY;
  let repeats = 0;

  function ask(): void {
    askedAt = clock.elapsed();
    const at = place();
    bus.publish(subjects.ask(), encodeMessage('ask', { epoch: epoch(), ...(at && { place: at }) }));
  }

  return {
    ask,
    /** Called for each beat of an unknown server. Asks unless the last request was sent too recently. */
    noteUnknownServer(): void {
      const now = clock.elapsed();
      if (now - missedAt >= settledMs) repeats = 0;
      missedAt = now;
      if (now - askedAt < backoffMs(repeats, firstRestMs, longestRestMs)) return;
      repeats += 1;
      ask();
    },
  };
}
