// A process that does the minimum with the agents' messages: it receives, parses and checks them, and writes the reports
// into SQLite. Usage: bare-receiver.ts ADDRESS FILE

import { receiveFromServers } from '../../../coordinator/link/receive.ts';
import { openReportCache } from '../../../coordinator/store/report-cache.ts';
import type { Beat } from '../../../shared/model/report/report.ts';
import { connectNatsBus } from '../../../shared/runtime/nats-bus.ts';
import { whenConnected } from '../../support/bus/when-connected.ts';
import { quiet } from './quiet.ts';

const [address = '', file = ''] = process.argv.slice(2);
const cache = openReportCache(file, quiet);
const beats = new Map<string, Beat>();
const bus = await connectNatsBus({ access: { servers: [address] }, name: 'bare receiver', log: quiet });
receiveFromServers(bus, throwBadMessage, {
  beat: (beat) => void beats.set(beat.server, beat),
  report: (report) => cache.saveReports([{ report, reportAt: Date.now() }]),
  outcome() {},
  view() {},
  hail() {},
});
await whenConnected(bus);
process.on('message', () => process.send?.(process.cpuUsage()));
process.send?.('ready');

function throwBadMessage(subject: string, problem: string): never {
  throw new Error(`${subject}: ${problem}`);
}
