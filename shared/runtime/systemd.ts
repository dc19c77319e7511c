// Notifications to systemd. The npm package supports READY and STATUS; WATCHDOG, RELOADING and STOPPING use the same `systemd-notify`
// program directly. Each message is a child process, so the unit needs NotifyAccess=all. At most one child runs at a time.

import notify from 'systemd-notify';
import { describeError, MortarError } from '../lib/errors.ts';
import { createInTurn } from '../lib/in-turn.ts';
import { type Clock, systemClock, type Timer } from './clock.ts';
import type { Log } from './log.ts';
import { runCommand } from './run-command.ts';

export interface SystemdNotifier {
  /** Whether systemd started this process, and therefore restarts it. */
  readonly isThere: boolean;
  /** Reports that the daemon is up. */
  notifyReady(): Promise<void>;
  /** Returns how long it has been up in ms, or 0 before that. */
  upForMs(): number;
  /** Sets the status line in `systemctl status`. Only the newest of many updates is sent. */
  notifyStatus(text: string): void;
  /**
   * Reports that the daemon has completed a piece of work. systemd kills a daemon without such reports for WatchdogSec. The call is cheap:
   * it can be made many times a second, and is sent only three times within that limit.
   */
  notifyAlive(): void;
  notifyStopping(): Promise<void>;
  notifyReloading(): Promise<void>;
}

/** One update each 5 s takes a thousandth of a CPU core and is recent enough for users. */
const statusPeriodMs = 5_000;
/** systemd-notify itself gives up after 5 s if systemd does not respond. */
const childLimitMs = 6_000;
/** systemctl shows one line. */
const longestStatus = 200;

/**
 * Creates the connection to the systemd that started this process. Without NOTIFY_SOCKET in the environment, all calls do nothing. Errors
 * never stop the daemon: they are logged, the first one as a warning.
 */
export function createSystemdNotifier(options: { log: Log; clock?: Clock }): SystemdNotifier {
  const { log, clock = systemClock } = options;
  const socket = process.env.NOTIFY_SOCKET;
  const inTurn = createInTurn();
  let hasWarned = false;

  /** Runs `send` after all earlier messages. The queue cannot grow, because each kind of message waits for its own response. */
  function enqueue(what: string, send: () => Promise<unknown>): Promise<void> {
    if (!socket) return Promise.resolve();
    return inTurn(send).then(
      () => {},
      (error: unknown) => {
        const level = hasWarned ? 'debug' : 'warn';
        hasWarned = true;
        const failure = new MortarError('command-failed', describeError(error) || 'systemd-notify failed');
        log[level]({ error: failure }, `systemd was not told ${what}`);
      },
    );
  }

  const say = (assignments: string[]) => () =>
    runCommand({
      file: 'systemd-notify',
      args: [`--pid=${process.pid}`, ...assignments],
      timeoutMs: childLimitMs,
      maxOutputBytes: 4096,
      // The npm package looks for the program on the PATH of this process, so this does the same.
      env: { NOTIFY_SOCKET: socket ?? '', PATH: process.env.PATH ?? '/usr/bin' },
    }).then((result) => {
      if (result.code !== 0)
        throw new MortarError('command-failed', result.stderr.trim() || 'systemd-notify failed');
    });

  const status = createStatusSender({
    clock,
    send: (text) => enqueue('the status', () => notify({ status: text })),
  });
  const watchdogMs = watchdogPeriodMs(process.env);
  let saidAliveAt = Number.NEGATIVE_INFINITY;
  let upSince: number | null = null;
  return {
    isThere: socket !== undefined,
    notifyReady() {
      upSince ??= performance.now();
      return enqueue('that this daemon is ready', () => notify({ ready: true }));
    },
    upForMs: () => (upSince === null ? 0 : performance.now() - upSince),
    notifyStatus: (text) => status(oneLine(text)),
    notifyAlive() {
      if (watchdogMs === null || clock.elapsed() - saidAliveAt < watchdogMs) return;
      saidAliveAt = clock.elapsed();
      void enqueue('that this daemon is alive', say(['WATCHDOG=1']));
    },
    notifyStopping: () => enqueue('that this daemon is stopping', say(['STOPPING=1'])),
    notifyReloading: () => enqueue('that this daemon is reloading', say(['RELOADING=1'])),
  };
}

/** Sends the newest status at most once per period, and never the same one twice in a row. */
function createStatusSender({ clock, send }: { clock: Clock; send: (text: string) => Promise<void> }) {
  let sent: string | null = null;
  let newest: string | null = null;
  let timer: Timer | null = null;
  const next = async () => {
    timer = null;
    if (newest === null || newest === sent) return;
    sent = newest;
    timer = clock.after(statusPeriodMs, next);
    await send(sent);
  };
  return (text: string) => {
    newest = text;
    if (!timer) void next();
  };
}

/** Returns a third of systemd's limit, so two messages may be lost. Null if the watchdog of systemd is not active for this process. */
function watchdogPeriodMs(env: NodeJS.ProcessEnv): number | null {
  const limitUs = Number(env.WATCHDOG_USEC);
  const isForUs = env.WATCHDOG_PID === undefined || Number(env.WATCHDOG_PID) === process.pid;
  return env.NOTIFY_SOCKET && isForUs && limitUs > 0 ? limitUs / 3000 : null;
}

/** Replaces control characters, which could end the STATUS assignment and begin another one. */
function oneLine(text: string): string {
  return text.replace(/\p{Cc}+/gu, ' ').slice(0, longestStatus);
}
