// When NFS-Ganesha is restarted because it looked up directories while a subvolume was down. The lines are those of GlusterFS 11.1.
import { expect, test } from 'vitest';
import { connected, createService, missed } from './layout-service.ts';

const outdated = missed('18:47:01') + connected('18:47:06');

test('it is restarted once when a brick has returned', async () => {
  const { check } = createService();
  expect(await check(outdated)).toContain('try-restart');
  expect(await check(outdated)).toEqual([]);
  expect(await check(outdated + connected('18:47:20'))).toEqual(['tail']);
});

test.each([
  ['while the subvolume is down', connected('18:47:01') + missed('18:47:02')],
  ['for a brick that returns without a failed lookup', connected('18:50:00')],
  ['for a lookup of an earlier run', missed('18:30:00') + connected('18:47:06')],
  ['for a brick of another volume', missed('18:47:01') + connected('18:47:06', 'films-old')],
  ['for a volume without shares', missed('18:47:01', 'own') + connected('18:47:06', 'own')],
  ['for lines from before the clock was set back', missed('20:00:00') + connected('20:00:05')],
])('it is not restarted %s', async (_, text) => {
  expect(await createService().check(text)).not.toContain('try-restart');
});

test('it is restarted after a failure that lasted until the lookup had left the end of the log', async () => {
  const { check } = createService();
  await check(missed('18:47:01'));
  expect(await check(connected('18:59:00'))).toContain('try-restart');
});

test('a restart that was refused is repeated', async () => {
  const { service, check } = createService();
  service.canRestart = false;
  await check(outdated);
  expect(await check(outdated)).toContain('try-restart');
});

test('restarts that do not help become rare, and the first one after a calm time is not delayed', async () => {
  const { clock, check } = createService();
  const isRestartedAfter = async (ms: number): Promise<boolean> => {
    await clock.advance(ms);
    const ago = (seconds: number) => new Date(clock.now() - seconds * 1_000).toISOString().slice(11, 19);
    return (await check(missed(ago(2)) + connected(ago(1)))).includes('try-restart');
  };
  const seconds: number[] = [];
  for (let second = 0; second < 180; second += 5) if (await isRestartedAfter(5_000)) seconds.push(second);
  expect(seconds).toEqual([0, 5, 15, 35, 75, 155]);
  expect([await isRestartedAfter(600_000), await isRestartedAfter(5_000)]).toEqual([true, true]);
});

test('a delayed restart follows even if its lines have left the end of the log', async () => {
  const { clock, check } = createService();
  await check(outdated);
  expect(await check(missed('18:48:00') + connected('18:48:05'))).not.toContain('try-restart');
  await clock.advance(5_000);
  expect(await check('other lines')).toContain('try-restart');
});
