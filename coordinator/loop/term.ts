// The time since a coordinator is in charge. A takeover counts as a restart on another machine: stored times are from another clock, and the
// agents that were connected to a failed coordinator need a moment to reach the next one.

import { formatDuration } from '../../shared/lib/duration.ts';
import { minuteMs } from '../../shared/lib/time.ts';
import type { Clock } from '../../shared/runtime/clock.ts';
import type { CoordinatorGroup } from '../core/cluster/coordinator-group.ts';
import { reconnectMs } from '../core/cluster/own-condition.ts';
import type { JournalEntry } from '../store/store.ts';

/** A coordinator that fails again and again must not hold back all alerts. */
const betweenLossesMs = 2 * minuteMs;

export type Term = ReturnType<typeof createTerm>;

export function createTerm(clock: Clock) {
  let beganAt = clock.now();
  let steadySince = watchClock(clock);
  let lostAt = 0;
  let online = 0;
  let isFollowing = false;
  const isRecent = (limitMs: number): boolean => lostAt > 0 && Math.abs(clock.now() - lostAt) < limitMs;

  return {
    /** The start of the process, or the end of the previous leader. All times are ms since 1970. */
    beganAt: (): number => beganAt,
    steadySince: (): number => steadySince(),
    /** When a coordinator was last lost; 0 if none was. */
    lostAt: (): number => lostAt,
    /** Whether all agents have had the time to reconnect since then. */
    isSettled: (): boolean => !isRecent(reconnectMs),
    begin(): void {
      [lostAt, steadySince] = [clock.now(), watchClock(clock)];
    },
    /** The journal's entry about the takeover. */
    entry({ self }: CoordinatorGroup): JournalEntry {
      const at = clock.now();
      const gap =
        at - beganAt < reconnectMs ? '' : `, after ${formatDuration(at - beganAt)} without a known leader`;
      return {
        at,
        plan: null,
        event: 'coordinators-set',
        message: `the coordinator ${self} took over${gap}`,
      };
    },
    noteGroup({ self, leader, members }: CoordinatorGroup): void {
      if (isFollowing) beganAt = clock.now();
      isFollowing = leader !== null && leader !== self;
      const before = online;
      online = members.filter(({ isOnline }) => isOnline).length;
      if (online < before && !isRecent(betweenLossesMs)) lostAt = clock.now();
    },
  };
}

/** The two clocks are read one after the other, in whole ms. A difference of up to a second does not affect any conclusion. */
const steadyWithinMs = 1_000;

/**
 * Detects when the coordinator's clock was set, by comparing it with the monotonic clock. NTP, administrators and restored virtual machines
 * may change the clock by seconds or by years, in both directions. Returns a function for the time since when `clock` has not been set, in
 * ms since 1970; at the earliest the time of this call.
 */
export function watchClock(clock: Clock): () => number {
  const aheadBy = () => clock.now() - clock.elapsed();
  let since = clock.now();
  let usualMs = aheadBy();
  return () => {
    if (Math.abs(aheadBy() - usualMs) > steadyWithinMs) {
      since = clock.now();
      usualMs = aheadBy();
    }
    return since;
  };
}
