// NFS-Ganesha with the log of its GlusterFS client.
import { createLayoutReconciler } from '../../../../../agent/privileged/configuration/nfs/layout-reconciler.ts';
import { createSystemctl } from '../../../../../agent/privileged/host/systemctl.ts';
import { type FileStats, systemFilesystem } from '../../../../../shared/runtime/filesystem.ts';
import type { RunCommand } from '../../../../../shared/runtime/run-command.ts';
import { recordLog } from '../../../../support/runtime/log-recorder.ts';
import { createManualClock } from '../../../../support/runtime/manual-clock.ts';
import { exportOf } from './gateway-stand-in.ts';

export const missed = (time: string, volume = 'films') =>
  `[2026-12-25 ${time}.388583 +0000] W [MSGID: 109221] [dht-selfheal.c:2013:dht_selfheal_directory] 0-${volume}-dht: Directory selfheal failed [{path=/shares}, {subvol-down=1}, {Not-fixing}, {gfid=}] \n`;
export const connected = (time: string, volume = 'films') =>
  `[2026-12-25 ${time}.239554 +0000] I [MSGID: 114046] [client-handshake.c:621:client_setvolume_cbk] 0-${volume}-client-5: Connected, attached to remote volume [{conn-name=${volume}-client-5}, {remote_subvol=/bricks/b2/films-2}] \n`;

/** A service that started at 18:47:00. `check` returns the programs that were run for a log that ends with `text`. */
export function createService() {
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
