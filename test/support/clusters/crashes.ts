// Changes of reports that show crashed bricks.
import type { BrickCrash } from '../../../shared/model/report/crash.ts';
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

/** The same for a brick that is kept down. */
export function fencedOn(server: string, crash: Partial<BrickCrash> = {}): Change {
  const down = bricksOn(server, {
    isUp: false,
    pid: null,
    port: null,
    pendingHeals: null,
    fence: 'unproved',
  });
  return (report) => down.change!(crashOn(server, crash)(report));
}
