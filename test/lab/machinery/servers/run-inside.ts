// Runs a command inside a server, as root with a clean environment, by entering all namespaces of its init process.
import { MortarError } from '../../../../shared/lib/errors.ts';
import type { ProcessIdentity } from '../host/process-identity.ts';
import { type CommandResult, runCommand, toolPath } from '../host/run-command.ts';

export type RunOptions = { timeoutMs?: number; input?: string | Buffer };

/** Enough for the slowest gluster command, which has a limit of two minutes. */
const defaultTimeoutMs = 150_000;
/** Additional time for nsenter after the limit of the command itself. */
const graceMs = 2_000;

/**
 * Runs `command` in the server of this init process. After `timeoutMs` it kills the command in the server and throws `command-timed-out`.
 */
export async function runInside(
  init: ProcessIdentity,
  command: readonly string[],
  { timeoutMs = defaultTimeoutMs, input = '' }: RunOptions = {},
): Promise<CommandResult> {
  const startMs = performance.now();
  // The limit is enforced inside the server, because killing nsenter would leave the command running there.
  const limited = ['timeout', '--signal=KILL', `${timeoutMs / 1000}`, ...command];
  const result = await runCommand(enterCommand(init, limited), { timeoutMs: timeoutMs + graceMs, input });
  if (result.code !== 0 && performance.now() - startMs >= timeoutMs) {
    const line = command.join(' ').slice(0, 200);
    throw new MortarError('command-timed-out', `${line} took longer than ${timeoutMs} ms`);
  }
  return result;
}

/** Returns the command of this machine that runs `command` in the server of this init process. */
export function enterCommand(init: ProcessIdentity, command: readonly string[]): string[] {
  const enter = ['nsenter', '--all', '--target', `${init.pid}`, '--'];
  const clean = [
    'env',
    '--ignore-environment',
    '--chdir=/',
    `PATH=${toolPath}`,
    'HOME=/root',
    'LC_ALL=C.UTF-8',
  ];
  return [...enter, ...clean, ...command];
}
