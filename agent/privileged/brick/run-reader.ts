// Runs a task of the reader in a process of its own, so that the memory of mortar-privileged does not grow. This is the only file of the
// folder from which that process may import more than types.
import { MortarError } from '../../../shared/lib/errors.ts';
import { onOneLine, type RunCommand } from '../../../shared/runtime/run-command.ts';
import { runInUnit } from '../host/run-in-unit.ts';
import { type InputOf, type ResultOf, readerOptions, readerProgram, type TaskName } from './run-task.ts';

export { readerProgram };

export interface ReaderLimits {
  readonly timeoutMs: number;
  readonly maxOutputBytes?: number;
  /** For a task that mounts or needs the network: it runs in a unit with these further settings, which a signal does not stop. */
  readonly unit?: readonly string[];
}

/** An argument can have 128 KiB. */
const parts = /.{1,100000}/g;

/** Throws MortarError with the task's own sentence. */
export async function runReader<Name extends TaskName>(
  task: Name,
  input: InputOf<Name>,
  { timeoutMs, maxOutputBytes = 256 * 1024, unit }: ReaderLimits,
  runCommand: RunCommand,
): Promise<ResultOf<Name>> {
  const args = [...readerOptions, readerProgram, task, ...readerArguments(input)];
  const limits = { timeoutMs, maxOutputBytes };
  const { ok, said, stdout } = await (unit === undefined
    ? runCommand({ file: process.execPath, args, ...limits }).then(({ code, stdout, stderr }) => ({
        ok: code === 0,
        said: onOneLine(stderr, 500),
        stdout,
      }))
    : runInUnit(
        {
          script: 'exec "$@"',
          args: [process.execPath, ...args],
          properties: ['PrivateTmp=yes', ...unit],
          ...limits,
        },
        runCommand,
      ));
  if (!ok) throw new MortarError('command-failed', said || 'the program was stopped');
  try {
    return JSON.parse(stdout);
  } catch (cause) {
    throw new MortarError('command-failed', `the result of the task "${task}" is incomplete`, { cause });
  }
}

/** In ASCII, and without what systemd would expand. */
export function readerArguments(input: unknown): string[] {
  const escaped = (letter: string): string => `\\u${letter.charCodeAt(0).toString(16).padStart(4, '0')}`;
  return (
    JSON.stringify(input)
      .replace(/[^ -~]|[$%]/g, escaped)
      .match(parts) ?? []
  );
}
