// Has PID 1 run a shell script in a unit with mounts of its own. Unlike this process, the script can use the network and so mount a volume,
// and its mounts end with it, even if this process is killed.
import { randomUUID } from 'node:crypto';
import { type CommandResult, onOneLine, type RunCommand } from '../../../shared/runtime/run-command.ts';

export interface UnitScript {
  /** A fixed text: values are only passed as `args`. */
  readonly script: string;
  readonly args: readonly string[];
  readonly timeoutMs: number;
  readonly maxOutputBytes: number;
  /** Further settings of the unit, such as `Nice=19`. */
  readonly properties?: readonly string[];
}

export interface UnitResult extends Pick<CommandResult, 'stdout' | 'durationMs'> {
  /** Whether the script ended in time, with exit code 0. */
  readonly ok: boolean;
  /** The start of its standard error, on one line. */
  readonly said: string;
}

/** Resolves when the unit has ended. Throws as `runCommand` does, and then stops the unit. */
export async function runInUnit(
  { script, args, timeoutMs, maxOutputBytes, properties = [] }: UnitScript,
  runCommand: RunCommand,
): Promise<UnitResult> {
  // With another type, a unit that is stopped counts as successful.
  const settings = [
    'Type=oneshot',
    'PrivateMounts=yes',
    ...properties,
    `TimeoutStartSec=${timeoutMs / 1_000}`,
  ];
  const unit = `mortar-task-${randomUUID()}.service`;
  const { code, isTimedOut, stdout, stderr, durationMs } = await runCommand({
    file: '/usr/bin/systemd-run',
    args: [
      ...['--quiet', '--collect', '--pipe', '--wait', `--unit=${unit}`],
      ...settings.map((setting) => `--property=${setting}`),
      ...['/bin/sh', '-c', script, 'sh', ...args],
    ],
    // The unit has its own limit, and its end is awaited.
    timeoutMs: timeoutMs + 10_000,
    maxOutputBytes,
  }).catch(async (error: unknown) => {
    // The unit would outlive systemd-run. With a signal of its own, this also runs after the caller's job was stopped.
    const limits = { signal: AbortSignal.any([]), timeoutMs: 10_000, maxOutputBytes: 4_096 };
    await runCommand({ file: '/usr/bin/systemctl', args: ['stop', unit], ...limits }).catch(() => null);
    throw error;
  });
  return { ok: code === 0 && !isTimedOut, stdout, said: onOneLine(stderr, 500), durationMs };
}
