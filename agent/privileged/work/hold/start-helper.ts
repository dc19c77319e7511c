// Starts the program that does this server's part of a hold. It has a unit of its own, so it outlives the agent.
import type { RunCommand } from '../../../../shared/runtime/run-command.ts';
import { readerOptions, readerProgram } from '../../brick/run-task.ts';

/** A helper that shows no sign of life for this long is given up by the others, and restarted by systemd. */
export const silenceMs = 120_000;

export interface Helper {
  readonly server: string;
  readonly volumeId: string;
  readonly storeDirectory: string;
  readonly stateDirectory: string;
}

/** Does nothing if it runs already. */
export async function startHelper(input: Helper, runCommand: RunCommand): Promise<void> {
  const request = Buffer.from(`${JSON.stringify({ task: 'help-hold', input })}\n`);
  const settings = [
    'Description=Mortar: keeps directories and open files through a change of bricks',
    `StandardInputData=${request.toString('base64')}`,
    'Restart=on-failure',
    `WatchdogSec=${silenceMs}ms`,
    'WatchdogSignal=SIGKILL',
    'NotifyAccess=all',
    'RestrictAddressFamilies=AF_UNIX',
  ];
  await runCommand({
    file: '/usr/bin/systemd-run',
    args: [
      ...['--quiet', '--collect', `--unit=mortar-hold-${input.volumeId}.service`],
      ...settings.map((setting) => `--property=${setting}`),
      ...[process.execPath, ...readerOptions, readerProgram],
    ],
    timeoutMs: 10_000,
    maxOutputBytes: 4_096,
  });
}
