// Runs a program on this machine with a list of arguments, never through a shell. A daemon started by the program may keep its output pipes
// open forever, so the command ends with the program's exit, not when its pipes close.
import { spawn, spawnSync } from 'node:child_process';
import { MortarError } from '../../../../shared/lib/errors.ts';

export type CommandResult = { code: number; stdout: string; stderr: string };
export type CommandOptions = { timeoutMs?: number; input?: string | Buffer; env?: Record<string, string> };

/** Debian installs tools such as losetup in /usr/sbin, which is not in every root shell's PATH. */
export const toolPath = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';

/** Far longer than any command of the lab, including mmdebstrap on a slow connection. */
const defaultTimeoutMs = 600_000;
/** More output than this is a mistake in a test. */
const maxOutputBytes = 64 * 1024 * 1024;
/** Output written before the exit is already in the pipes; this only limits the wait if a daemon keeps them open. */
const drainMs = 250;

/**
 * Runs `command` and returns its exit code and output. The code is -1 after a signal, not 128 + signal number. Throws `command-failed` if
 * it cannot be started, `command-timed-out` after `timeoutMs`, `output-too-large`.
 */
export async function runCommand(
  command: readonly string[],
  options: CommandOptions = {},
): Promise<CommandResult> {
  const [program = '', ...args] = command;
  const timeoutMs = options.timeoutMs ?? defaultTimeoutMs;
  const child = spawn(program, args, { env: environment(options.env), stdio: 'pipe' });
  const output = { stdout: [] as Buffer[], stderr: [] as Buffer[] };
  let sizeBytes = 0;
  return new Promise((resolve, reject) => {
    const fail = (error: MortarError) => {
      child.kill('SIGKILL');
      settle(() => reject(error));
    };
    const timer = setTimeout(
      () =>
        fail(new MortarError('command-timed-out', `${describe(command)} took longer than ${timeoutMs} ms`)),
      timeoutMs,
    );
    let drain: NodeJS.Timeout | undefined;
    const settle = (finish: () => void) => {
      clearTimeout(timer);
      clearTimeout(drain);
      child.stdout.destroy();
      child.stderr.destroy();
      finish();
    };
    const collect = (into: Buffer[]) => (chunk: Buffer) => {
      sizeBytes += chunk.length;
      if (sizeBytes > maxOutputBytes) {
        fail(
          new MortarError('output-too-large', `${describe(command)} wrote more than ${maxOutputBytes} bytes`),
        );
      } else into.push(chunk);
    };
    const done = (code: number | null) =>
      settle(() => resolve({ code: code ?? -1, stdout: text(output.stdout), stderr: text(output.stderr) }));
    child.stdout.on('data', collect(output.stdout));
    child.stderr.on('data', collect(output.stderr));
    child.on('error', (cause) =>
      settle(() => reject(new MortarError('command-failed', `cannot run ${program}`, { cause }))),
    );
    child.on('exit', (code) => {
      drain = setTimeout(() => done(code), drainMs);
    });
    child.on('close', done);
    // A program that does not read its input closes the pipe. Its exit code is sufficient, so EPIPE is ignored.
    child.stdin.on('error', () => undefined);
    child.stdin.end(options.input ?? '');
  });
}

/** Like runCommand, but throws `command-failed` with the program's output unless the exit code is 0. Returns its stdout. */
export async function mustRun(command: readonly string[], options: CommandOptions = {}): Promise<string> {
  return mustHaveSucceeded(command, await runCommand(command, options));
}

/** Returns the stdout of a result with code 0; otherwise throws `command-failed` with the last lines of the output. */
export function mustHaveSucceeded(command: readonly string[], result: CommandResult): string {
  if (result.code === 0) return result.stdout;
  const said = (result.stderr.trim() || result.stdout.trim()).split('\n').slice(-12).join('\n');
  throw new MortarError('command-failed', `${describe(command)} ended with code ${result.code}: ${said}`);
}

/**
 * The same, synchronously, for teardown in exit handlers, where asynchronous code does not run. Takes 10 s at most. Returns code -1 if the
 * program cannot be started.
 */
export function runCommandSync(command: readonly string[]): CommandResult {
  const [program = '', ...args] = command;
  const { status, stdout, stderr, error } = spawnSync(program, args, {
    env: environment({}),
    encoding: 'utf8',
    timeout: 10_000,
  });
  return { code: status ?? -1, stdout: stdout ?? '', stderr: error?.message ?? stderr ?? '' };
}

/** As runCommandSync, but throws `command-failed` unless the code is 0. Returns its stdout. */
export function mustRunSync(command: readonly string[]): string {
  return mustHaveSucceeded(command, runCommandSync(command));
}

function environment(extra: Record<string, string> | undefined): NodeJS.ProcessEnv {
  return { ...process.env, LC_ALL: 'C.UTF-8', PATH: toolPath, ...extra };
}

function describe(command: readonly string[]): string {
  const line = command.join(' ');
  return line.length > 200 ? `${line.slice(0, 200)}…` : line;
}

function text(chunks: readonly Buffer[]): string {
  return Buffer.concat(chunks).toString('utf8');
}
