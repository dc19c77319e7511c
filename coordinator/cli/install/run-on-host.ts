// Runs programs for an installation. Unlike `runCommand`, they keep the operator's environment and terminal: ssh needs its agent and asks
// about host keys, and apt needs its proxy.
import { type ExecFileException, execFile } from 'node:child_process';
import { MortarError } from '../../../shared/lib/errors.ts';
import { minuteMs } from '../../../shared/lib/time.ts';

/** apt may wait for its lock, and then download GlusterFS. */
const limitMinutes = 20;
const mostErrorLines = 4;

const asRoot = '[ "$(id -u)" = 0 ] && exec sh -c "$0"; exec sudo -n sh -c "$0"';
const sshOptions = ['ConnectTimeout=15', 'ServerAliveInterval=15', 'RemoteCommand=none'];

/** Runs `script` as root at `destination` of ssh, or on this host if that is null. Returns and throws as `runProgram`. */
export function runOnHost(
  destination: string | null,
  script: string,
  input?: string | Buffer,
): Promise<string> {
  if (destination === null) return runProgram('sh', ['-c', asRoot, script], { input });
  const words = [asRoot, script].map((text) => `'${text.replaceAll("'", "'\\''")}'`);
  const options = sshOptions.flatMap((option) => ['-o', option]);
  return runProgram('ssh', ['-T', ...options, '--', destination, `sh -c ${words.join(' ')}`], { input });
}

/** Returns the output. Throws MortarError('command-failed') with the last lines of the program's errors. */
export function runProgram(
  file: string,
  args: readonly string[],
  { input, cwd = '/' }: { input?: string | Buffer | undefined; cwd?: string } = {},
): Promise<string> {
  return new Promise((resolve, reject) => {
    const child = execFile(file, args, { cwd, timeout: limitMinutes * minuteMs }, (error, stdout, stderr) => {
      if (error === null) resolve(stdout);
      else reject(new MortarError('command-failed', whyFailed(file, error, stderr)));
    });
    // A program that fails does not read its input.
    child.stdin?.on('error', () => {}).end(input);
  });
}

function whyFailed(file: string, { code, signal, killed }: ExecFileException, stderr: string): string {
  if (code === 'ENOENT') return `${file} is not installed here`;
  if (killed && code === null) return `${file} has not ended within ${limitMinutes} minutes`;
  // apt indents details.
  const lines = stderr.split(/[\r\n]+/).filter((line) => !/^(W: |Warning: Permanently| {3}|$)/.test(line));
  return lines.slice(-mostErrorLines).join('; ') || `${file} ended with ${signal ?? code}`;
}
