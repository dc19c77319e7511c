// Runs the coordinator as a process of this machine, with access to its API over its unix socket, which needs no token. Used by labs, the
// simulated fleet and benchmarks.
import { type ChildProcess, spawn } from 'node:child_process';
import { createWriteStream } from 'node:fs';
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { exchange } from '../../../coordinator/cli/exchange.ts';
import { findNatsServer } from '../../../packaging/nats-server.ts';
import { present } from '../../../shared/lib/assert.ts';
import { MortarError } from '../../../shared/lib/errors.ts';
import { pollingPause } from './polling-pause.ts';

const fromSources = [process.execPath, join(import.meta.dirname, '../../../coordinator/main.ts')];

/** Operations that take a second on an idle machine may take tens of seconds on a busy one. */
const waitLimitMs = 120_000;
const leastPauseMs = 100;

/** A response of the API. The expectations of a test check the fields that it uses. */
// biome-ignore lint/suspicious/noExplicitAny: the API's own tests hold its answers against their schemas
export type Answer = any;

/** The API of a coordinator with all permissions. */
export interface Api {
  get<T = Answer>(path: string): Promise<T>;
  /** Whether `path` exists. */
  has(path: string): Promise<boolean>;
  send<T = Answer>(method: string, path: string, body?: unknown): Promise<{ status: number; body: T }>;
  /** Calls `question` until the result is not null, undefined or false, and returns it. */
  until<T extends NonNullable<unknown>>(
    what: string,
    question: () => Promise<T | null | false>,
    limitMs?: number,
  ): Promise<T>;
}

export interface CoordinatorProcess extends Api {
  /** The address of its unix socket for the command line. */
  readonly url: string;
  /** The current process, or the last one. */
  process(): ChildProcess;
  /** Resolves when it responds. Throws with its last output if it ends before that. */
  start(): Promise<void>;
  /** Stops it (with SIGTERM by default) and resolves when it is gone. */
  stop(signal?: NodeJS.Signals): Promise<void>;
}

export interface CoordinatorOptions {
  /** Node and the program. Default: that of this source tree. */
  program?: readonly string[] | undefined;
  /** For its state, configuration and log. */
  directory: string;
  /** The address at which its own nats-server listens, or with `url` the address of an existing one. */
  nats: { host: string; port: number; url?: string };
  /** Default 7481. */
  joinPort?: number;
  httpPort: number;
  /** By default in `directory`. */
  socket?: string;
  /** The path that `start` waits for. Default: /readyz. */
  upPath?: string;
  /** Further lines of its configuration. */
  settings?: readonly string[];
  /** Added to the environment of this process. */
  environment?: NodeJS.ProcessEnv;
}

/** Creates a coordinator that can be started and stopped repeatedly; it ends with this process. */
export function createCoordinatorProcess(options: CoordinatorOptions): CoordinatorProcess {
  const { directory, socket = join(directory, 'api.sock') } = options;
  const url = `unix:${socket}`;
  let child: ChildProcess | null = null;
  let isWanted = false;
  let preparing: Promise<string> | null = null;

  const coordinator: CoordinatorProcess = {
    url,
    process: () => present(child, 'the coordinator’s process'),
    async get(path) {
      return (await coordinator.send('GET', path)).body as never;
    },
    has: async (path) => (await coordinator.send('GET', path)).status === 200,
    async send(method, path, body) {
      const { status, text } = await exchange(new URL(url), { method, path, body, timeoutMs: 10_000 });
      return { status, body: JSON.parse(text) as never };
    },
    async until(what, question, limitMs = waitLimitMs) {
      const beganAt = performance.now();
      let lastError: unknown;
      while (performance.now() - beganAt < limitMs) {
        try {
          const answer = await question();
          if (answer != null && answer !== false) return answer;
        } catch (error) {
          lastError = error;
        }
        await sleep(pollingPause(performance.now() - beganAt, leastPauseMs));
      }
      throw new MortarError('command-timed-out', `waited ${limitMs} ms for ${what}`, { cause: lastError });
    },
    async start() {
      isWanted = true;
      preparing = writeConfig(options, socket);
      const config = await preparing;
      if (!isWanted) throw new MortarError('conflict', 'the coordinator was stopped before it ran');
      const log = createWriteStream(join(directory, 'coordinator.log'), { flags: 'a' });
      const [file, ...args] = [...dyingWithThis, ...(options.program ?? fromSources), '--config', config];
      const env = { ...process.env, ...options.environment };
      // A separate process group: Ctrl-C in a terminal only reaches this process, which then stops the coordinator.
      const started = spawn(file as string, args, { stdio: ['ignore', 'pipe', 'pipe'], env, detached: true });
      child = started;
      let lastOutput = '';
      let hasEnded = false;
      started.once('close', () => {
        hasEnded = true;
        log.end();
      });
      for (const output of [started.stdout, started.stderr]) {
        output.on('data', (chunk: Buffer) => (lastOutput = chunk.toString())).pipe(log, { end: false });
      }
      await coordinator.until(
        'the coordinator to answer',
        async () => hasEnded || coordinator.has(options.upPath ?? '/readyz'),
      );
      if (hasEnded)
        throw new MortarError('command-failed', `the coordinator has ended: ${lastOutput.trim()}`);
    },
    async stop(signal = 'SIGTERM') {
      isWanted = false;
      await preparing?.catch(() => {});
      const stopping = child;
      if (stopping === null || stopping.exitCode !== null || stopping.signalCode !== null) return;
      const ended = new Promise((resolve) => stopping.once('exit', resolve));
      stopping.kill(signal);
      await ended;
    },
  };
  return coordinator;
}

/** Ends the coordinator with this process, however that ends. Only Linux supports this. */
const dyingWithThis = process.platform === 'linux' ? ['setpriv', '--pdeathsig', 'TERM'] : [];

/** Creates the directories of a coordinator and returns the path of its configuration. */
async function writeConfig(options: CoordinatorOptions, socket: string): Promise<string> {
  await mkdir(join(options.directory, 'state'), { recursive: true });
  const config = join(options.directory, 'coordinator.toml');
  await writeFile(config, `${(await linesOf(options, socket)).join('\n')}\n`);
  return config;
}

async function linesOf(options: CoordinatorOptions, socket: string) {
  const { directory, nats, joinPort, httpPort, settings = [] } = options;
  return [
    `state_directory = "${join(directory, 'state')}"`,
    '[nats]',
    `host = "${nats.host}"`,
    `port = ${nats.port}`,
    nats.url === undefined ? `binary = "${await findNatsServer()}"` : `url = "${nats.url}"`,
    ...(joinPort === undefined ? [] : ['[join]', `port = ${joinPort}`]),
    '[http]',
    `port = ${httpPort}`,
    `socket = "${socket}"`,
    'anonymous = "viewer"',
    ...settings,
  ];
}
