// Changes of reports that show crashed bricks, and the work of their survivors.
import type { BrickCrash, Marking } from '../../../shared/model/report/crash.ts';
import type { Report } from '../../../shared/model/report/report.ts';
import { bricksOn } from '../plans/replacement-cases.ts';
import { morning } from './cluster-builder.ts';

type Change = (report: Report) => Report;

export const crashedAt = morning - 120_000;
export const lostSince = crashedAt - 900_000;

/** The ID of the crash is the name of the server. All agents watch for crashes. */
export function crashOn(server: string, crash: Partial<BrickCrash> = {}): Change {
  const whole = { id: server, at: crashedAt, since: lostSince, hadPendingHeals: false, ...crash };
  return (report) => ({
    ...bricksOn(server, { crash: whole }).change!(report),
  });
}

export function markedOn(server: string, crashes: string[], marking: Partial<Marking> = {}): Change {
  return bricksOn(server, { marking: { crashes, status: 'marked', entries: 3, problem: null, ...marking } })
    .change!;
}
