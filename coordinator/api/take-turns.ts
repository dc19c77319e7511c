// Processes requests one after another and lets other work run between them, so a burst of requests cannot block the coordinator. On one
// connection, a request waits until the previous response has been read, so responses cannot pile up.

import type { ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Parts } from '../../shared/lib/in-parts.ts';
import { createInTurn } from '../../shared/lib/in-turn.ts';
import type { Api } from './typed-instance.ts';

/** How long requests are processed, in ms, before other work runs. */
const turnMs = 20;
/** No normal client sends more requests before it has read the responses. Such a connection is closed. */
const mostAhead = 16;

interface Line {
  last: ServerResponse;
  waiting: number;
}

/** Distributes work over several turns of the event loop. */
export interface Turns {
  /** Calls `begin` in one of the next turns. */
  enqueue(begin: () => void): void;
  /** Resolves in a later turn, so long work can let other work run between its parts. */
  next(): Promise<void>;
}

/** `clock` returns ms. */
export function createTurns(clock: () => number): Turns {
  /** What follows a promise runs only after the turn. `isAlone` therefore ends the turn. */
  const due: { readonly begin: () => void; readonly isAlone: boolean }[] = [];
  let isScheduled = false;

  function schedule(): void {
    if (isScheduled || due.length === 0) return;
    isScheduled = true;
    setImmediate(run);
  }

  function run(): void {
    const endAt = clock() + turnMs;
    while (due.length > 0 && clock() < endAt) {
      const next = due.shift();
      next?.begin();
      if (next?.isAlone) break;
    }
    isScheduled = false;
    schedule();
  }

  function add(begin: () => void, isAlone: boolean): void {
    due.push({ begin, isAlone });
    schedule();
  }

  return {
    enqueue: (begin) => add(begin, false),
    next: () => new Promise((resolve) => add(resolve, true)),
  };
}

/** All requests share one event loop. */
const turns = createTurns(() => performance.now());

/** For requests with long work: resolves when other requests have had their turn. */
export const nextTurn = turns.next;

/** Runs `parts`, and other work between them. Throws the reason of `signal` instead of the next part. */
export async function inManyTurns<T>(parts: Parts<T>, signal: AbortSignal): Promise<T> {
  for (let endAt = 0; ;) {
    if (performance.now() >= endAt) {
      await nextTurn();
      signal.throwIfAborted();
      endAt = performance.now() + turnMs;
    }
    const next = parts.next();
    if (next.done) return next.value;
  }
}

const inTurn = createInTurn();

/** Runs `work`, which can take a second, alone. The next one waits as long as it took, so other requests never wait for two. */
export function inLongTurn<T>(work: () => T): Promise<T> {
  let tookMs = 0;
  const result = inTurn(async () => {
    await nextTurn();
    const beganAt = performance.now();
    try {
      return work();
    } finally {
      tookMs = performance.now() - beganAt;
    }
  });
  void inTurn(() => (tookMs > turnMs ? sleep(tookMs) : undefined));
  return result;
}

export function takeTurns(api: Pick<Api, 'addHook'>, { enqueue }: Turns = turns): void {
  const lines = new WeakMap<Socket, Line>();

  api.addHook('onRequest', ({ socket }, { raw }, done) => {
    const line = lines.get(socket);
    if (line === undefined) {
      lines.set(socket, { last: raw, waiting: 0 });
      return enqueue(done);
    }
    const before = line.last;
    line.last = raw;
    if (before.closed) return enqueue(done);
    line.waiting += 1;
    if (line.waiting > mostAhead) return void socket.destroy();
    before.once('close', () => {
      line.waiting -= 1;
      enqueue(done);
    });
  });
}
