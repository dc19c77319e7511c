// The `mortar` command as a person's shell would run it, without a terminal: within this process, which takes milliseconds,
// or as a child process of its own.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import { runCommandLine } from '../../../coordinator/cli/run-command-line.ts';

const program = new URL('../../../coordinator/cli/main.ts', import.meta.url).pathname;

export interface Ended {
  code: number | null;
  stdout: string;
  stderr: string;
}

/**
 * Runs `mortar` with `args`; `url` becomes MORTAR_URL, and `token` MORTAR_TOKEN. `width` is that of the terminal, if there is one, and `env`
 * has further variables. `answer` is what the user types at a question.
 */
export async function runMortar(
  args: readonly string[],
  {
    url,
    token,
    width = null,
    height = null,
    env = {},
    answer,
  }: {
    url?: string;
    token?: string;
    width?: number | null;
    height?: number | null;
    env?: Record<string, string>;
    answer?: string | undefined;
  } = {},
): Promise<Ended> {
  const stdout: string[] = [];
  const stderr: string[] = [];
  let code = 0;
  await withEnvironment({ MORTAR_URL: url, MORTAR_TOKEN: token, ...env }, () =>
    runCommandLine(args, {
      width,
      height,
      ...(answer !== undefined && { ask: async () => answer }),
      write: (part) => void stdout.push(part),
      complain: (part) => void stderr.push(part),
      paint: (part) => part,
      exitWith(wanted) {
        code = wanted;
      },
    }),
  );
  return { code, stdout: stdout.join(''), stderr: stderr.join('') };
}

/** The same as a child process, with an environment of its own, and `input` on its standard input. */
export async function spawnMortar(
  args: readonly string[],
  options: { url?: string; input?: string } = {},
): Promise<Ended> {
  const { NODE_COMPILE_CACHE } = process.env;
  const child = spawn(process.execPath, [program, ...args], {
    env: {
      ...(NODE_COMPILE_CACHE === undefined ? {} : { NODE_COMPILE_CACHE }),
      ...(options.url === undefined ? {} : { MORTAR_URL: options.url }),
    },
    stdio: 'pipe',
  });
  child.stdin.end(options.input ?? '');
  const [stdout, stderr] = await Promise.all([text(child.stdout), text(child.stderr), once(child, 'close')]);
  return { code: child.exitCode, stdout, stderr };
}

type Values = readonly (readonly [name: string, value: string | undefined])[];

/** The variables of the runs that have not ended, and the values that the newest one has replaced. */
const running: Values[] = [];
let replaced: Values = [];

/** Runs `begin` with `wanted`. A command reads its environment before it first waits, so runs side by side keep theirs. */
async function withEnvironment(
  wanted: Readonly<Record<string, string | undefined>>,
  begin: () => Promise<void>,
): Promise<void> {
  const own = Object.entries(wanted);
  running.push(own);
  applyNewest();
  try {
    await begin();
  } finally {
    running.splice(running.indexOf(own), 1);
    applyNewest();
  }
}

function applyNewest(): void {
  setEnvironment(replaced);
  const newest = running.at(-1) ?? [];
  replaced = newest.map(([name]) => [name, process.env[name]]);
  setEnvironment(newest);
}

function setEnvironment(values: Values): void {
  for (const [name, value] of values) {
    if (value === undefined) delete process.env[name];
    else process.env[name] = value;
  }
}
