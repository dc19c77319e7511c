// The meshes of three agents over a bus in memory and a clock that the test moves: roster in, views out, questions between.
import { expect, test } from 'vitest';
import { type RunningMesh, runMesh } from '../../../agent/mesh/run-mesh.ts';
import type { Roster } from '../../../shared/model/mesh/roster.ts';
import type { ProbeResult, View } from '../../../shared/model/mesh/view.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import { decodeMessage, encodeMessage } from '../../../shared/protocol/messages.ts';
import { everyServer, subjects } from '../../../shared/protocol/subjects.ts';
import { createDroppedMessages } from '../../../shared/runtime/dropped-messages.ts';
import { createMemoryBus } from '../../support/bus/memory-bus.ts';
import { recordLog } from '../../support/runtime/log-recorder.ts';
import { createManualClock } from '../../support/runtime/manual-clock.ts';
import { named, rosterOf } from './rosters.ts';

function run(count: number) {
  const clock = createManualClock();
  const memory = createMemoryBus();
  const coordinator = memory.connect();
  const views: View[] = [];
  coordinator.subscribe(everyServer.view, ({ data }) => {
    const decoded = decodeMessage('view', data);
    if (decoded.ok) views.push(decoded.body);
  });
  const heard: string[] = [];
  for (const subject of ['probe', 'probed', 'rumour'])
    coordinator.subscribe(`mortar.v1.${subject}.*.*`, (message) => heard.push(message.subject));
  const { log } = recordLog();
  const dropped = createDroppedMessages(log, clock.now);
  const result = { of: (_from: ServerName, _to: string): ProbeResult => 'open' };
  const probes: { to: string; at: number }[] = [];
  const woken = new Set<string>();
  const meshes: RunningMesh[] = Array.from({ length: count }, (_, index) => {
    const server = named(index);
    let sequence = 0;
    return runMesh({
      server,
      bus: memory.connect(),
      clock,
      dropped,
      random: () => 0.4,
      origin: () => ({ server, run: 'a-random-name', sequence: sequence++, sentAt: 0 }),
      async probe(name) {
        probes.push({ to: name, at: clock.now() });
        return { result: result.of(server, name), address: `10.0.0.${name.slice(1)}` };
      },
      onNews: () => woken.add(server),
      onTrouble: () => {},
      onError: (error) => expect.fail(String(error)),
    });
  });
  for (const mesh of meshes) mesh.start();
  const tell = (roster: Roster, server?: ServerName) =>
    coordinator.publish(
      server === undefined ? subjects.roster() : subjects.rosterOf(server),
      encodeMessage('roster', roster),
    );
  return { clock, woken, probes, views, heard, result, meshes, tell, dropped, coordinator };
}

test('an agent without a roster says that it has none, and probes no server', async () => {
  const { clock, views, meshes } = run(1);
  await clock.advance(1_000);
  expect(views).toMatchObject([{ server: 'g0', isFull: true, roster: null, readings: [] }]);
  await meshes[0]?.stop();
});

test('with a roster every server says whom it reaches, and asks the others about the one that it does not', async () => {
  const { clock, views, heard, result, meshes, tell, dropped } = run(3);
  await clock.advance(500);
  tell(rosterOf(3));
  result.of = (from, to) => (from === 'g0' && to === 'g2' ? 'no-route' : 'open');
  await clock.advance(20_000);
  const last = views.findLast(({ server, isFull }) => server === 'g0' && isFull);
  expect(last?.roster).toBe(rosterOf(3).generation);
  expect(last?.readings.find(({ server }) => server === 'g2')).toMatchObject({
    reach: 'unreachable',
    result: 'no-route',
    address: '10.0.0.2',
    helpers: { reached: 1, failed: 0 },
  });
  expect(new Set(heard)).toEqual(new Set(['mortar.v1.probe.g1.g0', 'mortar.v1.probed.g0.g1']));
  expect(dropped.total()).toBe(0);
  for (const mesh of meshes) await mesh.stop();
  expect(clock.pending()).toBe(0);
});

test('a server that no other reaches is a rumour among those that watch it', async () => {
  const { clock, views, heard, result, meshes, tell } = run(4);
  tell(rosterOf(4));
  await clock.advance(10_000);
  result.of = (_, to) => (to === 'g2' ? 'timeout' : 'open');
  await clock.advance(6_000);
  expect(heard).toContainEqual(expect.stringMatching(/^mortar\.v1\.rumour\.g2\.g\d$/));
  const unreachable = views.flatMap(({ server, readings }) =>
    readings.some((reading) => reading.server === 'g2' && reading.reach === 'unreachable') ? [server] : [],
  );
  expect([...new Set(unreachable)].sort()).toEqual(['g0', 'g1', 'g2', 'g3']);
  for (const mesh of meshes) await mesh.stop();
});

test('a quiet mesh wakes once a second, and still probes thirty servers in six', async () => {
  const { clock, probes, meshes, tell } = run(1);
  tell(rosterOf(30));
  await clock.advance(20_000);
  probes.length = 0;
  await clock.advance(6_000);
  expect(new Set(probes.map(({ at }) => at)).size).toBe(6);
  expect(new Set(probes.map(({ to }) => to)).size).toBe(30);
  await meshes[0]?.stop();
});

test('a failed probe ends the quiet at once: the suspect is probed five times a second', async () => {
  const { clock, probes, result, meshes, tell } = run(1);
  tell(rosterOf(30));
  await clock.advance(20_000);
  probes.length = 0;
  result.of = (_, to) => (to === 'g2' ? 'no-route' : 'open');
  await clock.advance(7_000);
  const times = probes.filter(({ to }) => to === 'g2').map(({ at }) => at);
  expect(times.slice(0, 5).map((at) => at - times[0]!)).toEqual([0, 200, 400, 600, 800]);
  await meshes[0]?.stop();
});

test('a rumour or a new connection to the bus does not wait for the end of the quiet', async () => {
  const { clock, probes, views, meshes, tell, coordinator } = run(1);
  tell(rosterOf(30));
  await clock.advance(20_100);
  const target = probes.at(-15)!.to as ServerName;
  probes.length = 0;
  const rumour = encodeMessage('rumour', { server: named(29), target });
  coordinator.publish(subjects.rumour(target, named(29)), rumour);
  await clock.advance(1);
  expect(probes.map(({ to }) => to)).toContain(target);
  await clock.advance(2_500);
  views.length = 0;
  meshes[0]?.sayAll();
  await clock.advance(1);
  expect(views).toMatchObject([{ isFull: true }]);
  await meshes[0]?.stop();
});

test('the roster of a coordinator that was replaced is not taken any more', async () => {
  const { clock, views, meshes, tell } = run(1);
  tell({ ...rosterOf(2, '2'), epoch: 7 }, named(0));
  await clock.advance(1_000);
  expect(meshes[0]?.contestedEpoch()).toBeNull();
  tell({ ...rosterOf(3, '3'), epoch: 6 });
  await clock.advance(20_000);
  expect(views.findLast(({ isFull }) => isFull)?.roster).toBe(rosterOf(2, '2').generation);
  // The report says so, and a coordinator that was restored from a backup then goes above.
  expect(meshes[0]?.contestedEpoch()).toBe(7);
  tell({ ...rosterOf(3, '3'), epoch: 8 });
  await clock.advance(1_000);
  expect(meshes[0]?.contestedEpoch()).toBeNull();
  await meshes[0]?.stop();
});

test('what is no message of the mesh is dropped and counted', async () => {
  const { clock, meshes, dropped, coordinator } = run(1);
  coordinator.publish(subjects.roster(), new TextEncoder().encode('{}'));
  await clock.advance(100);
  expect(dropped.lately().map(({ sender }) => sender)).toEqual(['mortar.v1.roster']);
  await meshes[0]?.stop();
});

test('an agent cannot speak for another: a message whose sender is not the one of its subject is dropped and counted', async () => {
  const { clock, heard, meshes, tell, dropped, coordinator } = run(2);
  tell(rosterOf(2));
  await clock.advance(1_000);
  const ask = encodeMessage('probe', { server: named(1), target: named(1) });
  coordinator.publish(subjects.probe(named(0), named(7)), ask);
  await clock.advance(1_000);
  expect(dropped.lately()).toMatchObject([{ sender: 'mortar.v1.probe.g0.g7', count: 1 }]);
  expect(heard).toEqual(['mortar.v1.probe.g0.g7']);
  coordinator.publish(subjects.probe(named(0), named(1)), ask);
  await clock.advance(1_000);
  expect(heard).toContain('mortar.v1.probed.g1.g0');
  for (const mesh of meshes) await mesh.stop();
});

test('a slow round probes two servers a second, and every full view still has all thirty', async () => {
  const { clock, probes, views, meshes, tell } = run(1);
  tell(rosterOf(30));
  await clock.advance(20_000);
  meshes[0]?.slowDown();
  probes.length = views.length = 0;
  await clock.advance(120_000);
  expect(probes.length).toBeLessThanOrEqual(240);
  meshes[0]?.sayAll();
  await clock.advance(1_000);
  expect(new Set(views.map(({ readings }) => readings.length))).toEqual(new Set([30]));
  await meshes[0]?.stop();
});

test('the renewal after a slow round ends only when a blocked path is reported', async () => {
  const { clock, views, result, meshes, tell } = run(8);
  tell(rosterOf(8));
  await clock.advance(20_000);
  meshes[0]?.slowDown();
  result.of = (from, to) => (from === 'g0' && to === 'g2' ? 'no-route' : 'open');
  const reported = meshes[0]?.renew().then(() => views.flatMap(({ readings }) => readings));
  await clock.advance(5_000);
  expect(await reported).toContainEqual(expect.objectContaining({ server: 'g2', reach: 'unreachable' }));
  for (const mesh of meshes) await mesh.stop();
});

test('a late probe wakes no agent, but a server that stays unreachable does', async () => {
  const { clock, woken, result, meshes, tell } = run(8);
  tell(rosterOf(8));
  await clock.advance(20_000);
  for (const mesh of meshes) mesh.slowDown();
  woken.clear();
  const late: ProbeResult[] = ['timeout'];
  result.of = () => late.pop() ?? 'open';
  await clock.advance(20_000);
  expect([...late, ...woken]).toEqual([]);
  result.of = (_, to) => (to === 'g2' ? 'timeout' : 'open');
  await clock.advance(20_000);
  expect(woken).toContain('g0');
  for (const mesh of meshes) await mesh.stop();
});
