// When the whole agent looks less often, and what makes it look again.
import { expect, test } from 'vitest';
import { ageOf } from '../../coordinator/core/cluster/server-clock.ts';
import { freshReportMs } from '../../coordinator/core/cluster/state.ts';
import { encodeMessage } from '../../shared/protocol/messages.ts';
import { subjects } from '../../shared/protocol/subjects.ts';
import { wait } from '../../shared/runtime/clock.ts';
import { sampleMount } from '../support/reports/sample-mount.ts';
import { sampleBrick, sampleGluster, sampleVolume } from '../support/reports/sample-sections.ts';
import { started } from './started-agent.ts';

/** An agent whose last round has left out most sections. */
async function quietAgent(prepare: (agent: Awaited<ReturnType<typeof started>>) => void = () => {}) {
  const agent = await started();
  const tell = (mayBeQuiet: boolean) =>
    agent.coordinator.publish(subjects.pace(), encodeMessage('pace', { mayBeQuiet }));
  async function passRounds(rounds: number): Promise<void> {
    for (const count = agent.reports.length + rounds; agent.reports.length < count;) {
      tell(true);
      await agent.clock.advance(1_000);
    }
  }
  const newest = () => agent.reports.at(-1)!;
  prepare(agent);
  for (let round = 0; round < 8 && !newest().isQuiet; round += 1) await passRounds(1);
  await passRounds(1);
  expect(newest().isQuiet).toBe(true);
  agent.looks.length = 0;
  const count = (name: string) => agent.looks.filter((each) => each === name).length;
  return { ...agent, tell, passRounds, newest, count };
}

type QuietAgent = Awaited<ReturnType<typeof quietAgent>>;

test('without a permission, every report is current', async () => {
  const { clock, reports } = await started();
  await clock.advance(300_000);
  expect(reports.map(({ isQuiet, sentAt, sections }) => [isQuiet, ageOf(sections.gluster, sentAt)])).toEqual(
    Array(11).fill([undefined, 0]),
  );
});

test('a quiet agent looks half as often, except at free space, and tells the true age of each section', async () => {
  const { passRounds, reports, count } = await quietAgent();
  await passRounds(4);
  // The answer about the epoch has a new ticket.
  expect(['gluster', 'bricks', 'epoch'].map(count)).toEqual([2, 2, 4]);
  const last = reports.slice(-4);
  expect(last.map(({ sections, sentAt }) => ageOf(sections.bricks, sentAt))).toEqual([0, 27_000, 0, 27_000]);
  expect(last.map(({ sections, sentAt }) => ageOf(sections.filesystems, sentAt))).toEqual([0, 0, 0, 0]);
  // The server stays online if one report is lost.
  expect(last[2]!.sentAt - last[0]!.sentAt).toBeLessThan(freshReportMs);
});

test.each<[string, number, (agent: QuietAgent) => void]>([
  ['a disk is unmounted', 1_300, ({ server }) => server.unmount('/bricks/b1')],
  [
    'a file of glusterd changes',
    5_300,
    ({ server, root }) => {
      root.gluster = sampleGluster({ volumes: [sampleVolume({ version: 3 })] });
      server.directory('/var/lib/glusterd/vols/vol1');
    },
  ],
  ['a brick dies', 1_300, killBrick],
  ['the coordinator wakes it', 300, ({ tell }) => tell(false)],
  [
    'another coordinator starts',
    300,
    ({ coordinator }) => coordinator.publish(subjects.ask(), encodeMessage('ask', { epoch: 4 })),
  ],
  ['the permission runs out', 85_000, () => {}],
])('when %s, all sections are renewed within %i ms', async (_, limitMs, happen) => {
  const agent = await quietAgent();
  happen(agent);
  await agent.clock.advance(limitMs);
  const { isQuiet, sections, sentAt } = agent.newest();
  expect(isQuiet).toBeUndefined();
  for (const section of Object.values(sections)) expect(ageOf(section, sentAt)).toBeLessThan(300);
});

function killBrick({ server, root }: Pick<QuietAgent, 'server' | 'root'>): void {
  server.remove('/proc/500/stat');
  root.bricks = [sampleBrick({ isUp: false, pid: null })];
}

test('the start of a brick is looked for in every beat', async () => {
  const { server, clock, count } = await quietAgent(killBrick);
  for (const looks of [1, 2, 3]) {
    server.directory('/run/gluster/vols/vol1');
    await clock.advance(1_000);
    expect(count('bricks')).toBe(looks);
  }
});

test('a report counts as quiet until the slowest look has ended', async () => {
  const { server, root, clock, newest } = await quietAgent();
  root.delay = wait(clock, 10_000);
  server.unmount('/bricks/b1');
  await clock.advance(9_000);
  expect(newest()).toMatchObject({
    isQuiet: true,
    sections: { filesystems: { value: [{ mountPoint: '/' }] } },
  });
  await clock.advance(2_000);
  expect(newest().isQuiet).toBeUndefined();
});

test('a mount is probed only in full rounds, until its process ends', async () => {
  const { server, clock, passRounds, count } = await quietAgent(({ server, root }) => {
    server.process(600, ['/usr/sbin/glusterfs']);
    root.mounts = [sampleMount({ connections: { glusterd: '10.77.0.1', brick: '10.77.0.1', pid: 600 } })];
  });
  await passRounds(2);
  expect(count('mounts')).toBe(1);
  server.remove('/proc/600/stat');
  await clock.advance(5_000);
  expect(count('mounts')).toBe(2);
});
