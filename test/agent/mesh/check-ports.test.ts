// A server holds ports for a moment, so that a connection proves the path.
import { expect, onTestFinished, test } from 'vitest';
import { createPortChecker, type PortCheckEdges } from '../../../agent/mesh/check-ports.ts';
import { listenByTcp } from '../../../agent/mesh/hold-ports.ts';
import { connectByTcp } from '../../../agent/mesh/tcp-probe.ts';
import type { PortInquiry } from '../../../shared/model/mesh/port-check.ts';
import type { ProbeResult } from '../../../shared/model/mesh/view.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import { createHurriedClock } from '../../support/runtime/hurried-clock.ts';
import { createManualClock } from '../../support/runtime/manual-clock.ts';

const server = 'gluster1' as ServerName;
const range = { first: 50_000, last: 50_009 };
const inquiry = (held: number[], askedAt = 1, isRoutine = false): PortInquiry => ({
  ...{ askedAt, isRoutine, clients: [`192.0.2.${Number(isRoutine)}`] },
  targets: [{ server, host: server, range, ports: held, held }],
});

function setUp(results: ProbeResult[] = [], edges: Partial<PortCheckEdges> = {}) {
  const listening = new Set<number>();
  const clock = createManualClock();
  const checker = createPortChecker({
    ...{ server, clock, ownRange: () => range, judgeRules: async () => {} },
    probe: async (_, port) => ({
      result: (port === 50_000 && results.shift()) || 'open',
      address: '10.0.0.1',
    }),
    listen: async (port) =>
      port === 50_009 ? null : listening.add(port) && (() => void listening.delete(port)),
    ...edges,
  });
  return { checker, listening, clock };
}

test('only free ports of the own range are held, and only for seconds', async () => {
  const { checker, listening, clock } = setUp();
  await checker.check(inquiry([22, 50_000, 50_009]));
  expect([checker.checks()[0]?.held, [...listening]]).toEqual([[50_000], [50_000]]);
  await clock.advance(5_000);
  await expect.poll(() => listening.size).toBe(0);
});

test.each<[ProbeResult[], ProbeResult[]]>([
  [['refused', 'refused'], []],
  [Array(20).fill('refused'), ['refused']],
  [['timeout'], ['timeout']],
])('a refusal is tried again, because the target may not listen yet (%#)', async (results, expected) => {
  const { checker } = setUp(results, { clock: createHurriedClock() });
  await checker.check(inquiry([50_000]));
  expect(checker.checks()[0]?.targets[0]?.failed.map(({ result }) => result)).toEqual(expected);
});

test('a routine check keeps that of a plan for a minute', async () => {
  const { checker } = setUp();
  await checker.check(inquiry([50_000]));
  await checker.check(inquiry([50_000], 10_000, true));
  expect(checker.asked().clients).toEqual(['192.0.2.0', '192.0.2.1']);
  await checker.check(inquiry([50_000], 70_000, true));
  expect([checker.asked().clients, checker.checks().length]).toEqual([['192.0.2.1'], 1]);
});

test('a real port accepts probes while it is held, and is free afterwards', async () => {
  const port = 20_000 + (process.pid % 4_000);
  const release = (await listenByTcp(port))!;
  expect([await listenByTcp(port), await connectByTcp('127.0.0.1', port, 5_000)]).toEqual([null, 'open']);
  release();
  const again = await listenByTcp(port);
  onTestFinished(() => again?.());
  expect(again).not.toBeNull();
});
