// A process that says what many agents say: of each a beat a second and a report every 30 s, spread evenly over both.
// Usage: agents.ts ADDRESS COUNT
import { present } from '../../../shared/lib/assert.ts';
import type { Beat } from '../../../shared/model/report/report.ts';
import { encodeMessage } from '../../../shared/protocol/messages.ts';
import { subjects } from '../../../shared/protocol/subjects.ts';
import { connectNatsBus } from '../../../shared/runtime/nats-bus.ts';
import { whenConnected } from '../../support/bus/when-connected.ts';
import { fleetOf } from '../../support/clusters/fleet-of.ts';
import { beatOf } from '../../support/reports/beat-of.ts';
import { quiet } from './quiet.ts';

const beatEveryMs = 1_000;
const reportEveryMs = 30_000;
const tickMs = 10;
/** What the bus does not take in time is dropped, so each connection speaks for few. */
const agentsPerBus = 50;
/** All later ones have as many digits. */
const firstSequence = 1_000_000_000;

const [address = '', count = ''] = process.argv.slice(2);
const reports = fleetOf(Number(count));
const beats = reports.map((report) => prepare(beatOf(report)));
const buses = await Promise.all(
  Array.from({ length: Math.ceil(reports.length / agentsPerBus) }, async (_, index) => {
    const bus = await connectNatsBus({
      access: { servers: [address] },
      name: `agents ${index + 1}`,
      log: quiet,
    });
    await whenConnected(bus);
    return bus;
  }),
);

const busOf = (index: number) => present(buses[Math.floor(index / agentsPerBus)], 'a bus');
let sequence = firstSequence;
const say = (kind: 'beat' | 'report', index: number) => {
  const { server, ...report } = present(reports[index], 'an agent');
  sequence += 1;
  const numbers = { sequence, sentAt: Date.now() };
  const message =
    kind === 'beat'
      ? present(beats[index], 'a beat')(numbers)
      : encodeMessage('report', { server, ...report, ...numbers });
  busOf(index).publish(subjects[kind](server), message);
};

/** Each agent once in `everyMs`: those whose turn has come since `from`, both ms since the beginning. */
function sayDue(kind: 'beat' | 'report', everyMs: number, from: number, to: number): void {
  const turn = (ms: number) => Math.floor((ms / everyMs) * reports.length);
  for (let next = turn(from); next < turn(to); next += 1) say(kind, next % reports.length);
}

// Every server is known before the first beat counts.
for (const index of reports.keys()) {
  say('report', index);
  await busOf(index).flush();
}
process.send?.('every server has reported');

const beganAt = performance.now();
let told = 0;
setInterval(() => {
  const now = performance.now() - beganAt;
  sayDue('report', reportEveryMs, told, now);
  sayDue('beat', beatEveryMs, told, now);
  told = now;
}, tickMs);

/**
 * A beat as it travels, into which only the numbers are written that are others each time, because these agents are to cost little. One
 * of its disks is written to all the time.
 */
function prepare(beat: Beat): (numbers: Pick<Beat, 'sequence' | 'sentAt'>) => Uint8Array {
  const message = Buffer.from(encodeMessage('beat', { ...beat, sequence: firstSequence }));
  const placeOf = (key: string) => message.indexOf(`"${key}":`) + key.length + 3;
  const places = {
    sequence: placeOf('sequence'),
    sentAt: placeOf('sentAt'),
    freeBytes: placeOf('freeBytes'),
  };
  let freeBytes = present(beat.filesystems[0], 'a disk').freeBytes;
  return ({ sequence, sentAt }) => {
    freeBytes -= 4_096;
    message.write(`${sequence}`, places.sequence);
    message.write(`${sentAt}`, places.sentAt);
    message.write(`${freeBytes}`, places.freeBytes);
    return message;
  };
}
