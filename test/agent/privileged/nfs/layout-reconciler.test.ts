// When NFS-Ganesha is restarted because it looked up directories while a subvolume was down. The lines are those of GlusterFS 11.1.
import { expect, test } from 'vitest';
import { createLayoutReconciler } from '../../../../agent/privileged/nfs/layout-reconciler.ts';
import { createSystemctl } from '../../../../agent/privileged/systemctl.ts';
import { type FileStats, systemFilesystem } from '../../../../shared/runtime/filesystem.ts';
import type { RunCommand } from '../../../../shared/runtime/run-command.ts';
import { recordLog } from '../../../support/runtime/log-recorder.ts';
import { createManualClock } from '../../../support/runtime/manual-clock.ts';
import { exportOf } from './gateway-stand-in.ts';

const missed = (time: string, volume = 'films') =>
  `[2026-12-25 ${time}.388583 +0000] W [MSGID: 109221] [dht-selfheal.c:2013:dht_selfheal_directory] 0-${volume}-dht: Directory selfheal failed [{path=/shares}, {subvol-down=1}, {Not-fixing}, {gfid=}] \n`;
const connected = (time: string, volume = 'films') =>
  `[2026-12-25 ${time}.239554 +0000] I [MSGID: 114046] [client-handshake.c:621:client_setvolume_cbk] 0-${volume}-client-5: Connected, attached to remote volume [{conn-name=${volume}-client-5}, {remote_subvol=/bricks/b2/films-2}] \n`;

/** A service that started at 18:47:00. `check` returns the programs that were run for a log that ends with `text`. */
function createService() {
  const service = { text: '', version: 0, commands: [] as string[], canRestart: true };
  const runCommand: RunCommand = async ({ file, args }) => {
    const verb = file.endsWith('tail') ? 'tail' : (args.find((word) => !word.startsWith('--')) ?? '');
    service.commands.push(verb);
    return {
      stdout: verb === 'tail' ? service.text : 'ExecMainStartTimestamp=Fri 2026-12-25 18:47:00.908475 UTC\n',
      code: verb === 'try-restart' && !service.canRestart ? 1 : 0,
      ...{ stderr: '', signal: null, isTimedOut: false, durationMs: 1 },
    };
  };
  const clock = createManualClock(Date.parse('2026-12-25T19:00:00Z'));
  const reconciler = createLayoutReconciler({
    filesystem: { ...systemFilesystem, lstat: async () => ({ ctimeMs: service.version }) as FileStats },
    ...{ runCommand, systemctl: createSystemctl(runCommand), log: recordLog().log },
    clock,
  });
  async function check(text: string): Promise<string[]> {
    if (text !== service.text) service.version += 1;
    service.text = text;
    await reconciler.reconcile([exportOf('photos')]);
    return service.commands.splice(0);
  }
  return { service, clock, check };
}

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
