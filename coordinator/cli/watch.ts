// `--watch` for all commands that only read: runs the command again after each change in the cluster, or every few seconds if the
// coordinator sends no events.
import { setTimeout as delay } from 'node:timers/promises';
import { MortarError } from '../../shared/lib/errors.ts';
import { atTime } from '../../shared/lib/time.ts';
import type { Client } from './client.ts';
import { fold } from './fold.ts';
import type { Terminal } from './terminal.ts';

/** The interval if the coordinator sends no events or is offline. */
const pauseMs = 2_000;

/**
 * Yields at once, and after each possible change. Changes during an iteration are merged into one. Leaving the loop ends the connection.
 */
export async function* changes(client: Client): AsyncGenerator<void> {
  const ended = new AbortController();
  let bell = Promise.withResolvers<void>();
  const listen = async () => {
    while (!ended.signal.aborted) {
      // Ignore the reason: the next request fails too and reports it, or shows the current data.
      await client.listen(() => bell.resolve(), AbortSignal.any([ended.signal])).catch(() => {});
      bell.resolve();
      await delay(pauseMs, undefined, { signal: ended.signal }).catch(() => {});
    }
  };
  void listen();
  try {
    for (;;) {
      await bell.promise;
      bell = Promise.withResolvers();
      yield;
    }
  } finally {
    ended.abort();
  }
}

/**
 * Calls `look` at once and after each possible change, until it returns false. Rejects if the first call fails. Later failures are passed to
 * `miss`, because the coordinator may come back.
 */
export async function keepLooking(
  client: Client,
  look: () => Promise<unknown>,
  miss: (problem: string) => void,
): Promise<void> {
  let hasSeen = false;
  for await (const _ of changes(client)) {
    try {
      if ((await look()) === false) return;
      hasSeen = true;
    } catch (error) {
      if (!hasSeen || !(error instanceof MortarError)) throw error;
      miss(error.message);
    }
  }
}

/** Writes the output of `lookOn`. On a terminal it replaces the previous output; elsewhere it is appended if it has changed. */
export async function watch(
  client: Client,
  terminal: Terminal,
  lookOn: (sheet: Terminal) => Promise<void>,
): Promise<void> {
  let seen: Seen = { text: '', at: 0, problem: null };
  const show = (next: Seen) => {
    if (terminal.height !== null) terminal.write(repaint(next, terminal, terminal.height));
    else if (next.problem !== null) complainOnce(terminal, seen.problem, next.problem);
    else if (next.text !== seen.text) terminal.write(next.text);
    seen = next;
  };
  const look = async () => {
    const parts: string[] = [];
    await lookOn({ ...terminal, write: (part) => void parts.push(part) });
    show({ text: parts.join(''), at: Date.now(), problem: null });
  };
  await keepLooking(client, look, (problem) => show({ ...seen, problem }));
}

/** Writes `problem` unless it equals `before`. */
export function complainOnce(terminal: Terminal, before: string | null, problem: string): void {
  if (problem !== before) terminal.complain(`mortar: ${problem}\n`);
}

/** The last successful output, and the problem since then. */
interface Seen {
  readonly text: string;
  readonly at: number;
  readonly problem: string | null;
}

/** Overwrites the screen line by line to avoid flicker. */
function repaint({ text, at, problem }: Seen, { width, paint }: Terminal, height: number): string {
  const since = problem === null ? '' : `; error since then: ${paint(problem, 'red')}`;
  const lines = `${fold(`As of ${atTime(at)}${since}`, width)}\n\n${text}`.trimEnd().split('\n');
  const room = height - 1;
  const rest = lines.length - room + 1;
  const fitting = lines.length <= room ? lines : [...lines.slice(0, room - 1), `… ${rest} more lines`];
  return `\u001b[H${fitting.map((line) => `${line}\u001b[K\n`).join('')}\u001b[J`;
}
