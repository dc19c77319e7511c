// What the whole agent reports, and when.
import { expect, test } from 'vitest';
import { decodeMessage, encodeMessage } from '../../shared/protocol/messages.ts';
import { everyServer, subjects } from '../../shared/protocol/subjects.ts';
import { agentConfig } from '../support/agent/agent-config.ts';
import { sampleBrick, sampleGluster, sampleVolume } from '../support/reports/sample-sections.ts';
import { started } from './started-agent.ts';

test('it reports all that it sees at once, and then beats each second', async () => {
  const { isReady, clock, reports, beats, works } = await started();
  expect(isReady()).toBe(true);
  expect(reports).toHaveLength(1);
  expect(reports[0]).toMatchObject({
    server: 'gluster1',
    epoch: 3,
    sections: {
      filesystems: { value: [{ mountPoint: '/' }, { mountPoint: '/bricks/b1' }] },
      slots: { value: [{ problem: null, entries: ['vol1'] }, { problem: { code: 'unmounted' } }] },
      gluster: { value: sampleGluster() },
      bricks: { value: [sampleBrick()] },
      ports: { value: [] },
      names: {
        value: [
          { name: 'declared' },
          { name: 'gluster1', isLocal: true },
          { name: 'gluster2' },
          { name: 'gluster2.lab' },
        ],
      },
      configuration: { value: { generation: 0 } },
    },
  });
  await clock.advance(10_000);
  expect(beats).toHaveLength(11);
  expect(works).toHaveLength(11);
  expect(beats.at(-1)).toMatchObject({
    filesystems: [{ mountPoint: '/bricks/b1', freeBytes: 600_000 }],
    bricks: [{ path: '/bricks/b1/vol1', isUp: true }],
  });
});

test('while nothing but numbers changes it reports every 30 s, and asks root no more often', async () => {
  const { server, clock, reports, looks } = await started();
  for (let second = 0; second < 91; second += 1) {
    server.setSpace('/bricks/b1', { freeBytes: 500_000 - second });
    await clock.advance(1_000);
  }
  expect(reports).toHaveLength(4);
  expect(looks.filter((name) => name === 'gluster')).toHaveLength(4);
});

test('a brick that is found for the first time has the ports looked at after it', async () => {
  const { root, server, clock, looks } = await started();
  root.bricks = [...root.bricks, sampleBrick({ path: '/bricks/b1/vol2' as never, port: 49_153 as never })];
  server.directory('/var/lib/glusterd/vols/vol1');
  looks.length = 0;
  await clock.advance(2_000);
  expect(looks.lastIndexOf('ports')).toBeGreaterThan(looks.indexOf('bricks'));
  expect(looks.filter((name) => name === 'ports')).toHaveLength(2);
});

test('a disk that is unmounted is reported within a second', async () => {
  const { server, clock, reports } = await started();
  server.unmount('/bricks/b1');
  await clock.advance(1_000);
  expect(reports).toHaveLength(2);
  expect(reports[1]?.sections.slots).toMatchObject({ value: [{ problem: { code: 'unmounted' } }, {}] });
});

test('a volume that changed is reported within a second', async () => {
  const { server, root, clock, reports } = await started();
  root.gluster = sampleGluster({ volumes: [sampleVolume({ version: 3 })] });
  server.directory('/var/lib/glusterd/vols/vol1');
  await clock.advance(1_000);
  expect(reports).toHaveLength(2);
  expect(reports[1]?.sections.gluster).toMatchObject({ value: { volumes: [{ version: 3 }] } });
});

test('a brick that dies is down in the next beat, and in a report right after it', async () => {
  const { server, root, clock, reports, beats } = await started();
  server.remove('/proc/500/stat');
  root.bricks = [sampleBrick({ isUp: false, pid: null })];
  await clock.advance(1_000);
  expect(beats.at(-1)?.bricks).toEqual([{ path: '/bricks/b1/vol1', isUp: false }]);
  expect(reports.at(-1)?.sections.bricks).toMatchObject({ value: [{ isUp: false }] });
});

test('when the coordinator asks, it reports within half a second', async () => {
  const { coordinator, clock, reports } = await started();
  coordinator.publish(subjects.ask(), encodeMessage('ask', { epoch: 1 }));
  await clock.advance(500);
  expect(reports).toHaveLength(2);
});

test('while the privileged process is away it reports what it sees itself, and all when it is back', async () => {
  const { root, clock, reports, records, statuses } = await started();
  root.isAway = true;
  await clock.advance(30_000);
  expect(reports.at(-1)).toMatchObject({
    epoch: null,
    sections: { slots: { kind: 'seen' }, gluster: { kind: 'failed', code: 'privileged-unavailable' } },
  });
  expect(statuses.at(-1)).toBe(
    'beating; cannot collect gluster, bricks, ports, configuration, firewall, mounts, inventory, unmounted, savedCopies',
  );
  await clock.advance(60_000);
  expect(records.filter((record) => record.level === 'warn')).toHaveLength(9);
  root.isAway = false;
  await clock.advance(1_500);
  expect(reports.at(-1)).toMatchObject({ epoch: 3, sections: { gluster: { kind: 'seen' } } });
});

test('an order that is not answered in time has an unknown outcome, and is followed by a look', async () => {
  const { coordinator, clock, looks, bus } = await started();
  const outcomes: string[] = [];
  coordinator.subscribe(everyServer.outcome, ({ data }) => {
    const decoded = decodeMessage('outcome', data);
    if (decoded.ok) outcomes.push(`${decoded.body.kind}: ${decoded.body.message}`);
  });
  const before = looks.length;
  const payload = JSON.stringify({
    id: '1.grow-vol1-x.0.1',
    epoch: 1,
    plan: 'grow-vol1-x',
    stepIndex: 0,
    server: 'gluster1',
    issuedAt: 0,
    deadline: 1,
    step: {
      kind: 'make-brick-directory',
      server: 'gluster1',
      mountPoint: '/bricks/b1',
      path: '/bricks/b1/x',
    },
  });
  const data = encodeMessage('order', { payload, signature: 'x' });
  coordinator.publish(subjects.order(agentConfig().name), data);
  await clock.advance(10);
  expect(bus.isConnected()).toBe(true);
  expect(outcomes).toEqual(['unknown: no response']);
  expect(looks.slice(before)).toEqual(expect.arrayContaining(['gluster', 'bricks', 'ports', 'epoch']));
});

test('a bundle goes to root as it came, and what became of it is looked at and reported', async () => {
  const { coordinator, clock, looks, configured, reports } = await started();
  const bundle = { payload: '{}', signature: 'x' };
  const before = { looks: looks.length, reports: reports.length };
  coordinator.publish(subjects.bundle(agentConfig().name), encodeMessage('bundle', bundle));
  await clock.advance(300);
  expect(configured).toEqual([bundle]);
  expect(looks.slice(before.looks)).toContain('configuration');
  expect(reports).toHaveLength(before.reports + 1);
});

test('what it has dropped is in its next report', async () => {
  const { clock, coordinator, reports } = await started();
  const subject = subjects.order(agentConfig().name);
  coordinator.publish(subject, new TextEncoder().encode('no order'));
  await clock.advance(31_000);
  expect(reports[0]?.dropped).toEqual([]);
  expect(reports.at(-1)?.dropped).toMatchObject([{ sender: subject, reason: 'not-understood', count: 1 }]);
});

test('without a bus it is ready after 10 s, goes on looking, and reports when the bus is there', async () => {
  const { isReady, clock, bus, reports, beats, statuses } = await started({ isBusAway: true });
  await clock.advance(9_000);
  expect(isReady()).toBe(false);
  await clock.advance(1_000);
  expect(isReady()).toBe(true);
  expect(statuses.at(-1)).toBe('beating, but not connected to the bus');
  bus.setConnected(true);
  await clock.advance(500);
  expect(reports).toHaveLength(1);
  await clock.advance(1_000);
  expect(beats.length).toBeGreaterThan(0);
});

test('after its stop no error message more', async () => {
  const { clock, reports, beats, agent: running } = await started();
  await running.stop();
  const said = reports.length + beats.length;
  await clock.advance(60_000);
  expect(reports.length + beats.length).toBe(said);
});
