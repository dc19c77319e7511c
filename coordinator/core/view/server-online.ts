// Decides whether a server is online or offline: by the age of its last report and its last beat.

import { type ClusterServer, onlineServers, type ServerState } from '../cluster/cluster.ts';
import { freshBeatMs, freshReportMs } from '../cluster/state.ts';

/** Whether report and beat belong to the same run and are both recent. */
export function isFresh({ report, reportAt, beat, beatAt }: ServerState, now: number): boolean {
  const isBeating = beat?.run === report.run && isYoung(beatAt, freshBeatMs, now);
  return isBeating && isYoung(reportAt, freshReportMs, now);
}

/** The last time at which all online `servers` are still fresh without a new message; infinite if none is online. */
export function freshUntil(servers: readonly ClusterServer[]): number {
  const ends = onlineServers({ servers }).map(({ state }) =>
    Math.min(state.reportAt + freshReportMs, (state.beatAt ?? 0) + freshBeatMs),
  );
  return Math.min(...ends);
}

/**
 * Whether a message that arrived at `at` is at most `limitMs` old. Times in the future do not count: the clock was set back by an unknown
 * time, and the next beat corrects this.
 */
function isYoung(at: number | null, limitMs: number, now: number): boolean {
  return at !== null && at <= now && now - at <= limitMs;
}
