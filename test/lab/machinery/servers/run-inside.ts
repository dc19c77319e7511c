// Runs a command inside a server, as root with a clean environment.
import { MortarError } from '../../../../shared/lib/errors.ts';
import type { ProcessIdentity } from '../host/process-identity.ts';
import { type CommandResult, runCommand, toolPath } from '../host/run-command.ts';

export type RunOptions = { timeoutMs?: number; input?: string | Buffer };

/** Returns the command of this machine that runs `command` in a server. */
export type Enter = (command: readonly string[]) => string[];

/** Additional time for entering the server, after the limit of the command itself. */
const graceMs = 2_000;

/**
 * Runs `command` in a server. After `timeoutMs` it kills the command in the server and throws `command-timed-out`.
 */
export async function runInside(
  enter: Enter,
  command: readonly string[],
  { timeoutMs, input = '' }: RunOptions & { timeoutMs: number },
): Promise<CommandResult> {
  const startMs = performance.now();
  // The limit is enforced inside the server, because killing nsenter or ssh would leave the command running there.
  const limited = ['timeout', '--signal=KILL', `${timeoutMs / 1000}`, ...command];
  const result = await runCommand(enter(inCleanEnvironment(limited)), {
    timeoutMs: timeoutMs + graceMs,
    input,
  });
  if (result.code !== 0 && performance.now() - startMs >= timeoutMs) {
    const line = command.join(' ').slice(0, 200);
    throw new MortarError('command-timed-out', `${line} took longer than ${timeoutMs} ms`);
  }
  return result;
}

/** Enters the container of this init process. */
export function enterNamespaces(init: ProcessIdentity, command: readonly string[]): string[] {
  return ['nsenter', '--all', '--target', `${init.pid}`, '--', ...command];
}

export function inCleanEnvironment(command: readonly string[]): string[] {
  const clean = [
    'env',
    '--ignore-environment',
    '--chdir=/',
    `PATH=${toolPath}`,
    'HOME=/root',
    'LC_ALL=C.UTF-8',
  ];
  return [...clean, ...command];
}
