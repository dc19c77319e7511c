// Runs a program of the walk at the lowest CPU and I/O priority, which a thread of this process cannot have, and with a time limit.
import { MortarError } from '../../../../shared/lib/errors.ts';
import type { RunCommand } from '../../../../shared/runtime/run-command.ts';

/** On a busy disk some thousand inodes may take a minute at the lowest priority. */
const timeoutMs = 240_000;
/** Some hundred bytes per path, plus the path itself, in which getfattr may write each byte as four. */
const maxOutputBytes = 8 * 1024 * 1024;

/**
 * Returns the output of `command`. Exit code 1 is accepted: if a program fails for one path, its output for the others is still valid.
 * Throws MortarError: 'command-timed-out' if the disk does not respond, else 'command-failed'.
 */
export async function runQuietly(
  command: readonly string[],
  operands: readonly string[],
  runCommand: RunCommand,
): Promise<string> {
  // The kernel gives a process with this policy the lowest priority for its reads, too.
  const args = ['--idle', '0', ...command, '--', ...operands];
  const result = await runCommand({ file: 'chrt', args, timeoutMs, maxOutputBytes, ignoresStderr: true });
  if (result.isTimedOut) {
    throw new MortarError('command-timed-out', `${command[0]} has not ended within ${timeoutMs / 1000}s`);
  }
  // These come from chrt.
  if (result.code === 126 || result.code === 127) {
    throw new MortarError('command-failed', `cannot run ${command[0]}: not installed or not executable`);
  }
  if (result.code === null || result.code > 1) {
    const end = result.signal ?? `exit code ${result.code}`;
    throw new MortarError('command-failed', `${command[0]} failed with ${end}`);
  }
  return result.stdout;
}
