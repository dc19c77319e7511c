// The systemctl commands for mounts and gateways. PID 1 must do the mounting, because a mount created in a unit's sandbox is not
// visible outside. No command here waits for a mount; the state is checked later.
import { onOneLine, type RunCommand } from '../../../shared/runtime/run-command.ts';

/** PID 1 responds in milliseconds; a reload on a slow machine takes seconds. */
const limits = { timeoutMs: 15_000, maxOutputBytes: 64 * 1024 };

export interface UnitState {
  /** systemd's state: active, inactive, activating, deactivating, failed, … */
  readonly active: string;
  /** Whether a queued job will change the state. */
  readonly hasJob: boolean;
  /** Result of the last attempt: success, exit-code, timeout, … */
  readonly result: string;
  /** Number of processes and threads in its control group; null if not counted. */
  readonly tasks: number | null;
}

export interface Systemctl {
  /** Runs `systemctl WORDS`. Returns null on success, else its error message. */
  run(...words: string[]): Promise<string | null>;
  /** Returns the state of `unit`; null if systemd does not return one. */
  show(unit: string): Promise<UnitState | null>;
}

export function createSystemctl(runCommand: RunCommand): Systemctl {
  const run = (args: readonly string[]) =>
    runCommand({ file: '/usr/bin/systemctl', args: ['--quiet', '--no-ask-password', ...args], ...limits });
  return {
    async run(...words) {
      const { code, stdout, stderr, isTimedOut } = await run(words);
      if (code === 0 && !isTimedOut) return null;
      const said = isTimedOut
        ? 'it did not end in time'
        : stderr.trim() || stdout.trim() || `it ended with ${code}`;
      return `systemctl ${words.join(' ')}: ${onOneLine(said, 500)}`;
    },
    async show(unit) {
      const properties = 'ActiveState,Job,Result,TasksCurrent';
      const { code, stdout, isTimedOut } = await run(['show', `--property=${properties}`, '--', unit]);
      if (code !== 0 || isTimedOut) return null;
      const of = (name: string) => new RegExp(`^${name}=(.*)$`, 'm').exec(stdout)?.[1] ?? '';
      const tasks = of('TasksCurrent');
      return {
        active: of('ActiveState'),
        hasJob: !['', '0'].includes(of('Job')),
        result: of('Result'),
        tasks: /^\d{1,9}$/.test(tasks) ? Number(tasks) : null,
      };
    },
  };
}
