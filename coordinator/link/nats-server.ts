// Runs the coordinator's nats-server as a child process with a generated configuration. It has its own process group, so Ctrl-C reaches the
// coordinator first. It is restarted after each crash, but a failed first start is an error that an operator has to fix.

import { type ChildProcess, spawn } from 'node:child_process';
import { constants } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { backoffMs } from '../../shared/lib/backoff.ts';
import { describeError, MortarError } from '../../shared/lib/errors.ts';
import { hostInUrl } from '../../shared/lib/ip-address.ts';
import { maxMessageBytes } from '../../shared/protocol/messages.ts';
import { delay, settlesWithin } from '../../shared/runtime/delay.ts';
import { canAccess, sweepUnfinished, writeFileDurably } from '../../shared/runtime/files.ts';
import { systemFilesystem } from '../../shared/runtime/filesystem.ts';
import type { Log } from '../../shared/runtime/log.ts';
import { endLeftovers, natsArguments, newServerName, readServerName } from './nats-leftovers.ts';

/** Log lines that Mortar itself causes: the name check disconnects at once, and the accounts have no JetStream on purpose. */
const ownDoing = /TLS handshake error: EOF|JetStream not enabled for account/;

export interface NatsServerOptions {
  /** Path of the program, or a name to look up on PATH. */
  binary: string;
  /** Directory for the generated configuration. */
  stateDirectory: string;
  host: string;
  port: number;
  /** Configuration lines for its certificate and for access control. */
  access: readonly string[];
  log: Log;
}

export interface NatsServer {
  /** The URL for the coordinator. */
  url: string;
  stop(): Promise<void>;
}

/** The server normally listens within 100 ms. A swapping host needs much longer, and another start would be no faster. */
const startLimitMs = 120_000;
const lookEveryMs = 20;
const stopLimitMs = 2_000;
/** Restart delays. The maximum of 30 s lets it use a port soon after that becomes free. */
const firstDelayMs = 200;
const longestDelayMs = 30_000;
/** After so long without a crash, the restart delay starts from its minimum again. */
const steadyAfterMs = 60_000;
/** Any client on the network can cause warnings. Further ones within a minute are logged at debug level. */
const warningsPerMinute = 20;

/**
 * Starts a NATS server and keeps it running until `stop`. Resolves when it accepts connections. Throws MortarError: `bad-config` if the
 * program is missing, `conflict` if the port is in use, `internal` if it does not start.
 */
export async function startNatsServer(options: NatsServerOptions): Promise<NatsServer> {
  const { host, port, log } = options;
  const binary = await findNatsBinary(options.binary);
  const configPath = configPathIn(options.stateDirectory);
  await mkdir(options.stateDirectory, { recursive: true, mode: 0o750 });
  const ended = await endLeftovers(configPath);
  if (ended.length > 0) log.warn({ pids: ended }, 'ended the NATS server of an earlier coordinator');
  await sweepUnfinished(systemFilesystem, resolve(options.stateDirectory));
  await keepingOldConfig(configPath, log, () =>
    writeFileDurably(systemFilesystem, configPath, configText(options), { mode: 0o640 }),
  );

  const logLine = createLineLogger(log);
  const stop = await supervise(options, (name) =>
    spawnServer(binary, natsArguments(configPath, name), logLine),
  );
  return { url: localUrl(host, port), stop };
}

export function configPathIn(stateDirectory: string): string {
  return join(resolve(stateDirectory), 'nats-server.conf');
}

/** The URL at which this host reaches its own server. */
export function localUrl(host: string, port: number): string {
  return `nats://${reachable(host)}:${port}`;
}

/** On a full disk the previous file is sufficient: it admits the same members, and the bus receives the list of revoked members again. */
export async function keepingOldConfig(path: string, log: Log, write: () => Promise<void>): Promise<void> {
  try {
    await write();
  } catch (error) {
    if (!(await canAccess(path, constants.R_OK))) throw error;
    log.warn({ error: describeError(error) }, 'the configuration of nats-server stays as it was');
  }
}

/** Without JetStream: Mortar stores nothing in NATS. The log goes to standard error, which the coordinator reads. */
function configText({ host, port, access }: NatsServerOptions): string {
  return [
    '# Written by mortar-coordinator at each start; changes are lost.',
    `host: ${JSON.stringify(host)}`,
    `port: ${port}`,
    `max_payload: ${maxMessageBytes}`,
    ...access,
    '',
  ].join('\n');
}

/** Returns the host for a URL: the loopback for a wildcard address, and brackets around an IPv6 address. */
function reachable(host: string): string {
  if (host === '0.0.0.0') return '127.0.0.1';
  if (host === '::') return '[::1]';
  return hostInUrl(host);
}

/**
 * Returns the path of the program `binary`: the given path, or the first match in `directories`. These are PATH and Debian's /usr/sbin,
 * which is not on the PATH of normal users. Throws MortarError('bad-config') if none is found.
 */
export async function findNatsBinary(
  binary: string,
  directories: readonly string[] = [...(process.env.PATH ?? '').split(':'), '/usr/sbin'],
): Promise<string> {
  const places = directories.filter((directory) => directory.startsWith('/'));
  const candidates = binary.includes('/') ? [binary] : places.map((directory) => join(directory, binary));
  for (const candidate of candidates) if (await canAccess(candidate, constants.X_OK)) return candidate;
  throw new MortarError(
    'bad-config',
    `there is no ${binary}: install the package nats-server, or set nats.binary or nats.url`,
  );
}

interface Running {
  child: ChildProcess;
  startedAt: number;
  /** Resolves with the last log line when the server has exited. */
  ended: Promise<string>;
}

/** Starts the server with `launch`, and again after each crash. Resolves when it first listens, with a function that stops it. */
async function supervise(
  { host, port, log }: NatsServerOptions,
  launch: (name: string) => Running,
): Promise<() => Promise<void>> {
  const stopping = new AbortController();
  let running: Running | null = null;

  async function start(): Promise<void> {
    const name = newServerName();
    running = launch(name);
    const listening = new AbortController();
    const outcome = await Promise.race([
      running.ended.then((lastWords) => ({ isUp: false, lastWords })),
      listens(name, listening.signal).then((isUp) => ({ isUp, lastWords: 'it does not answer' })),
    ]).finally(() => listening.abort());
    if (outcome.isUp) return;
    await end();
    if (/address already in use/.test(outcome.lastWords)) {
      throw new MortarError(
        'conflict',
        `port ${port} of ${host} is in use by another program: stop that one, or choose another port or nats.url`,
      );
    }
    throw new MortarError('internal', `nats-server does not start: ${outcome.lastWords}`);
  }

  /** Whether the server called `name` accepts connections before the time limit or `signal`. Another server on the port does not count. */
  async function listens(name: string, signal: AbortSignal): Promise<boolean> {
    const until = performance.now() + startLimitMs;
    while (performance.now() < until && !signal.aborted) {
      if ((await readServerName(reachable(host), port)) === name) return true;
      await delay(lookEveryMs, signal);
    }
    return false;
  }

  async function restartAfterCrashes(): Promise<void> {
    let failures = 0;
    for (;;) {
      if (running !== null) {
        const { startedAt, ended } = running;
        const lastWords = await ended;
        if (stopping.signal.aborted) return;
        if (performance.now() - startedAt >= steadyAfterMs) failures = 0;
        running = null;
        log.error({ lastWords }, 'nats-server died, starting it again');
      }
      await delay(backoffMs(failures, firstDelayMs, longestDelayMs), stopping.signal);
      if (stopping.signal.aborted) return;
      failures += 1;
      try {
        await start();
        log.info({}, 'nats-server is up again');
      } catch (error) {
        if (stopping.signal.aborted) return;
        log.error({ error, failures }, 'nats-server could not be started again');
      }
    }
  }

  async function end(): Promise<void> {
    const ending = running;
    if (ending === null) return;
    ending.child.kill('SIGTERM');
    if ((await settlesWithin(ending.ended, stopLimitMs)) === undefined) {
      ending.child.kill('SIGKILL');
      await settlesWithin(ending.ended, stopLimitMs);
    }
    if (running === ending) running = null;
  }

  await start();
  void restartAfterCrashes();
  return () => {
    stopping.abort();
    return end();
  };
}

function spawnServer(binary: string, args: string[], onLine: (line: string) => void): Running {
  // The generated configuration uses no variables. The inherited environment lets the starter of this process identify the server among
  // its children.
  const child = spawn(binary, args, { cwd: '/', detached: true, stdio: ['ignore', 'ignore', 'pipe'] });
  // The server ends with this process. After a SIGKILL of this process, the next start ends it.
  const endWithUs = () => child.kill('SIGKILL');
  process.once('exit', endWithUs);
  child.once('close', () => process.off('exit', endWithUs));
  let lastWords = 'it said nothing';
  createInterface({ input: child.stderr }).on('line', (line) => {
    const words = line.replace(/^\[\d+\] \S+ \S+ /, '').slice(0, 500);
    if (!ownDoing.test(words)) lastWords = words;
    onLine(words);
  });
  const ended = new Promise<string>((resolve) => {
    child.once('error', (error) => resolve(error.message));
    child.once('close', () => resolve(lastWords));
  });
  return { child, startedAt: performance.now(), ended };
}

/** Returns a function that copies a log line of the server to `log`. */
function createLineLogger(log: Log): (line: string) => void {
  let warnings = { since: 0, count: 0 };
  return (line) => {
    const now = performance.now();
    if (now - warnings.since > 60_000) warnings = { since: now, count: 0 };
    const isWarning =
      /^\[(WRN|ERR|FTL)\]/.test(line) && !ownDoing.test(line) && warnings.count < warningsPerMinute;
    if (isWarning) warnings.count += 1;
    log[isWarning ? 'warn' : 'debug']({ line }, 'nats-server says');
  };
}
