// Receives the agents' messages from the bus, as the coordinator does: the newest report of each server, and all beats. Messages that
// violate the protocol are stored as problems, so tests can check that there are none.
import type { Beat, Report } from '../../../../shared/model/report/report.ts';
import { decodeMessage } from '../../../../shared/protocol/messages.ts';
import { everyServer } from '../../../../shared/protocol/subjects.ts';
import type { Bus } from '../../../../shared/runtime/bus.ts';
import { systemClock } from '../../../../shared/runtime/clock.ts';
import { createLogger } from '../../../../shared/runtime/logger.ts';
import { connectNatsBus } from '../../../../shared/runtime/nats-bus.ts';
import type { MortarLab } from '../../mortar.ts';
import { waitFor } from '../wait.ts';
import { busAccessOf } from './bus-access.ts';

export interface BusListener {
  bus: Bus;
  problems: string[];
  reports: Map<string, Report>;
  /** The number of beats received before the first report, by the name of the agent's run. */
  beatsBeforeReport: Map<string, number>;
  beats: { server: string; at: number; beat: Beat }[];
  /** Waits for a report of `server` that satisfies `isWanted` and returns it. */
  report(server: string, what: string, isWanted: (report: Report) => boolean): Promise<Report>;
  /** Returns the next `count` beats of `server`. */
  nextBeats(server: string, count: number): Promise<Beat[]>;
  close(): Promise<void>;
}

/** Longer than two periodic reports. */
const limitMs = 70_000;

/** Starts to listen to the bus of `mortar`. */
export async function listenToBus(mortar: MortarLab): Promise<BusListener> {
  const log = createLogger({ name: 'listener', level: 'error' });
  const bus = await connectNatsBus({ access: await busAccessOf(mortar), name: 'listener', log });
  const problems: string[] = [];
  const reports = new Map<string, Report>();
  const beats: BusListener['beats'] = [];
  const beatsBeforeReport = new Map<string, number>();
  bus.subscribe(everyServer.report, ({ subject, data }) => {
    const decoded = decodeMessage('report', data);
    if (decoded.ok) takeReport(decoded.body);
    else problems.push(`${subject}: ${decoded.problem}`);
  });
  bus.subscribe(everyServer.beat, ({ subject, data }) => {
    const decoded = decodeMessage('beat', data);
    if (decoded.ok) beats.push({ server: decoded.body.server, at: systemClock.now(), beat: decoded.body });
    else problems.push(`${subject}: ${decoded.problem}`);
  });
  function takeReport(report: Report): void {
    const { run } = report;
    reports.set(report.server, report);
    if (!beatsBeforeReport.has(run))
      beatsBeforeReport.set(run, beats.filter(({ beat }) => beat.run === run).length);
  }
  return {
    bus,
    problems,
    reports,
    beatsBeforeReport,
    beats,
    report: (server, what, isWanted) =>
      waitFor(`a report of ${server} with ${what}`, limitMs, () => {
        const report = reports.get(server);
        return report && isWanted(report) ? report : null;
      }),
    async nextBeats(server, count) {
      const from = beats.length;
      const newer = () => beats.slice(from).filter((each) => each.server === server);
      await waitFor(`${count} beats of ${server}`, limitMs, () => newer().length >= count);
      return newer()
        .slice(0, count)
        .map((each) => each.beat);
    },
    close: () => bus.close(),
  };
}
