// The plans that have ended since a request. Times in the future were recorded before the clock was set back, so they are earlier than all
// others since that moment.
import { minuteMs } from '../../../shared/lib/time.ts';
import type { PlanRecord } from '../../../shared/model/plan/plan.ts';
import type { State } from '../cluster/state.ts';
import { isFromClockAhead } from '../growth/past-growths.ts';

/**
 * Those of `records` that belong to the request at `since`, oldest first. `timeOf` decides that, and is usually their end. Plans that Mortar
 * itself has cancelled are left out.
 */
export function endedSince(
  { steadySince }: Pick<State, 'steadySince'>,
  records: readonly PlanRecord[],
  { since, now, timeOf }: { since: number; now: number; timeOf: (record: PlanRecord) => number },
): PlanRecord[] {
  const isAhead = (at: number) => isFromClockAhead(at, now, minuteMs);
  const isSince = (at: number) =>
    isAhead(at) === isAhead(since) ? at >= since : isAhead(since) || since < steadySince;
  const rankOf = ({ endedAt }: PlanRecord) =>
    isAhead(endedAt ?? 0) ? (endedAt ?? 0) - Number.MAX_SAFE_INTEGER : (endedAt ?? 0);
  return records
    .filter(({ status, cancelledBy }) => status !== 'cancelled' || cancelledBy != null)
    .filter((record) => record.endedAt !== null && isSince(timeOf(record)))
    .sort((a, b) => rankOf(a) - rankOf(b));
}
