// What the coordinator has heard: the newest report, beat and view of each server. It only accepts messages and rejects those that are older
// than its data. The core draws all conclusions.

import type { View } from '../../shared/model/mesh/view.ts';
import type { ServerName } from '../../shared/model/names.ts';
import type { Beat, Report } from '../../shared/model/report/report.ts';
import type { ServerState } from '../core/cluster/cluster.ts';
import { withLoad } from '../core/cluster/host-load.ts';
import { mergeView, type SeenView } from '../core/cluster/seen-view.ts';
import { returnWindowMs, type State } from '../core/cluster/state.ts';
import type { StoredReport } from '../store/store.ts';
import { createInterning, internBeat } from './intern-reports.ts';
import { withLastKnown } from './last-known.ts';
import { createResizes } from './resized-filesystems.ts';

/** The number of earlier runs remembered for each server, so a late message is not mistaken for a new run. */
const retiredRunsKept = 8;

/** The maximum number of servers. A pool has at most some hundreds; the limit prevents invented names from filling the memory. */
const serversKept = 20_000;

/** The maximum delay of a message. */
const lateMs = 10_000;

export interface HeardBefore extends Pick<State, 'loads'> {
  /** From an earlier process, with their original age. */
  reports: readonly StoredReport[];
}

export function createHeardState(start: HeardBefore) {
  const servers = new Map<ServerName, ServerState>();
  const views = new Map<ServerName, SeenView>();
  const loads = new Map(start.loads);
  const retiredRuns = new Map<ServerName, Map<string, number>>();
  const returnedRuns = new Map<ServerName, { count: number; at: number }>();
  /** The last runs of servers that were removed recently. */
  const forgotten = new Map<ServerName, { run: string; at: number }>();

  /**
   * Servers that are known only from stored reports. These were saved every few seconds, and newer ones may be lost. They may be from
   * before a change, so they never count as fresh, even with a new beat.
   */
  const recalled = new Set<ServerName>();
  const share = createInterning();
  const resizes = createResizes();
  for (const { report, reportAt } of start.reports) {
    const { server: name } = report;
    servers.set(name, { name, report: share(report), reportAt, beat: null, beatAt: null });
    recalled.add(report.server);
  }

  /**
   * Whether this is a late message of a run that has ended. A run that sends newer messages has not ended: two agents use the same name, or
   * one is an impostor, and neither may block the other permanently.
   */
  function isLate({ server, run, sequence }: Report | Beat): boolean {
    return sequence <= (retiredRuns.get(server)?.get(run) ?? -1);
  }

  /** Whether the message is from before its server was removed. */
  function isOfForgotten({ server, run }: Report | Beat, now: number): boolean {
    const last = forgotten.get(server);
    if (last === undefined) return false;
    if (last.run === run && Math.abs(now - last.at) < lateMs) return true;
    forgotten.delete(server);
    return false;
  }

  function retire({ name, report, beat }: ServerState): void {
    const retired = [...(retiredRuns.get(name) ?? [])].filter(([run]) => run !== report.run);
    const newest = Math.max(report.sequence, beat?.sequence ?? 0);
    retiredRuns.set(name, new Map([[report.run, newest] as const, ...retired].slice(0, retiredRunsKept)));
  }

  function noteReturn(server: ServerName, now: number): void {
    const last = returnedRuns.get(server);
    const count = last !== undefined && now - last.at < returnWindowMs ? last.count + 1 : 1;
    returnedRuns.set(server, { count, at: now });
  }

  return {
    heard: { servers, views, loads, returnedRuns },
    /** Stores a report. Returns false if it is older than the known one, `too-many` if the limit of servers is reached. */
    takeReport(report: Report, now: number): boolean | 'too-many' {
      const known = servers.get(report.server);
      if (isOfForgotten(report, now)) return false;
      if (known === undefined && servers.size >= serversKept) return 'too-many';
      if (known !== undefined && known.report.run === report.run && report.sequence < known.report.sequence) {
        return false;
      }
      if (known !== undefined && known.report.run !== report.run) {
        if (isLate(report)) return false;
        if (retiredRuns.get(report.server)?.has(report.run)) noteReturn(report.server, now);
        retire(known);
      }
      const isSameRun = known?.report.run === report.run;
      recalled.delete(report.server);
      servers.set(report.server, {
        name: report.server,
        report: share(withLastKnown(report, known?.report), known?.report),
        reportAt: now,
        beat: isSameRun ? resizes.afterReport(known, report) : null,
        beatAt: isSameRun ? known.beatAt : null,
        ...(isBootUnchecked(report, known) && { isBootUnchecked: true }),
      });
      return true;
    },
    /** Stores a beat. Returns false if it is old, `unknown` if no report of that run has arrived since the start. */
    takeBeat({ load, ...beat }: Beat, now: number): boolean | 'unknown' {
      const known = servers.get(beat.server);
      if (known === undefined) return isOfForgotten(beat, now) ? false : 'unknown';
      if (known.report.run !== beat.run) {
        return isLate(beat) ? false : 'unknown';
      }
      if (recalled.has(beat.server)) return 'unknown';
      if (known.beat !== null && beat.sequence <= known.beat.sequence) return false;
      if (load !== undefined) loads.set(beat.server, withLoad(loads.get(beat.server), load, now));
      const valid = resizes.inBeat(beat);
      const shared = known.beat === null ? valid : internBeat(valid, known.beat);
      servers.set(beat.server, { ...known, beat: shared, beatAt: now });
      return true;
    },
    /** Stores a view. Returns false if it is old, or if its server has not reported yet. */
    takeView(view: View, now: number): boolean {
      if (!servers.has(view.server)) return false;
      const merged = mergeView(views.get(view.server) ?? null, view, now);
      if (merged !== null) views.set(view.server, merged);
      return merged !== null;
    },
    /** Removes a server until it reports again. Late messages from before its removal are ignored. */
    forget(server: ServerName, now: number): void {
      const run = servers.get(server)?.report.run;
      if (run !== undefined) forgotten.set(server, { run, at: now });
      servers.delete(server);
      views.delete(server);
      loads.delete(server);
      retiredRuns.delete(server);
      returnedRuns.delete(server);
      recalled.delete(server);
    },
    /** Clears the warning that two agents use this server's name. */
    forgetClones: (server: ServerName): void => void returnedRuns.delete(server),
    /** Counts no server as online before its next report. A follower may have missed the one that showed the leader's last change. */
    awaitReports(): void {
      for (const [name, known] of servers) {
        servers.set(name, { ...known, beat: null, beatAt: null });
        recalled.add(name);
      }
    },
  };
}

function isBootUnchecked({ boot, sections }: Report, known: ServerState | undefined): boolean {
  if (known?.report.boot === undefined || sections.bricks.kind !== 'failed') return false;
  return known.isBootUnchecked === true || known.report.boot !== boot;
}
