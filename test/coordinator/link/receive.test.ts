// What comes off the bus: good messages reach their handlers, anything else is dropped with its reason.
import { expect, test } from 'vitest';
import { receiveFromServers } from '../../../coordinator/link/receive.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import type { Outcome } from '../../../shared/model/plan/order.ts';
import type { Beat, Report } from '../../../shared/model/report/report.ts';
import { encodeMessage } from '../../../shared/protocol/messages.ts';
import { subjects } from '../../../shared/protocol/subjects.ts';
import { createMemoryBus } from '../../support/bus/memory-bus.ts';
import { sampleBeat } from '../../support/reports/sample-report.ts';

const server = 'gluster1' as ServerName;
const text = (value: string) => new TextEncoder().encode(value);

function setUp() {
  const bus = createMemoryBus();
  const beats: Beat[] = [];
  const reports: Report[] = [];
  const outcomes: Outcome[] = [];
  const dropped: [string, string][] = [];
  const end = receiveFromServers(bus.connect(), (sender, problem) => dropped.push([sender, problem]), {
    beat: (beat) => beats.push(beat),
    report: (report) => reports.push(report),
    outcome: (outcome) => outcomes.push(outcome),
    view: () => {},
    hail: () => {},
  });
  return { agent: bus.connect(), beats, reports, outcomes, dropped, end };
}

test('a good beat reaches its handler', async () => {
  const { agent, beats, dropped } = setUp();
  agent.publish(subjects.beat(server), encodeMessage('beat', sampleBeat(server)));
  await agent.flush();
  expect(beats).toEqual([sampleBeat(server)]);
  expect(dropped).toEqual([]);
});

const bad: [string, Uint8Array, RegExp][] = [
  ['garbage', text('\u0000\u0001nonsense'), /not JSON/],
  ['bytes that are no text', Uint8Array.of(0xff, 0xfe, 0x00), /not JSON/],
  ['JSON that is no envelope', text('[1,2,3]'), /envelope/],
  ['another protocol', text('{"protocol":99,"kind":"beat","body":{}}'), /protocol 99/],
  ['a body that does not fit', text('{"protocol":1,"kind":"beat","body":{"server":"gluster1"}}'), /beat/],
  ['another server’s beat', encodeMessage('beat', sampleBeat('gluster2')), /speaks for gluster2/],
];

test.each(bad)(
  '%s is dropped with what was wrong, and the next good beat still arrives',
  async (_, data, problem) => {
    const { agent, beats, dropped } = setUp();
    agent.publish(subjects.beat(server), data);
    agent.publish(subjects.beat(server), encodeMessage('beat', sampleBeat(server)));
    await agent.flush();
    expect(dropped).toEqual([[subjects.beat(server), expect.stringMatching(problem)]]);
    expect(beats).toHaveLength(1);
  },
);

test('of a newer agent’s beat only the part is dropped that is not known here', async () => {
  const { agent, beats, dropped } = setUp();
  const bricks = [
    { path: '/b/1', isUp: true },
    { path: '/b/2', isUp: 'healing' },
  ];
  const body = { ...sampleBeat(server), bricks };
  agent.publish(subjects.beat(server), text(JSON.stringify({ protocol: 1, kind: 'beat', body })));
  await agent.flush();
  expect(beats).toEqual([{ ...sampleBeat(server), bricks: bricks.slice(0, 1) }]);
  expect(dropped).toEqual([[subjects.beat(server), 'only a part: beat/bricks/1/isUp must be boolean']]);
});

test('nothing arrives after the end', async () => {
  const { agent, beats, end } = setUp();
  end();
  agent.publish(subjects.beat(server), encodeMessage('beat', sampleBeat(server)));
  await agent.flush();
  expect(beats).toEqual([]);
});
