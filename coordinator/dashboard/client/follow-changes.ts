// Receives change events while the page is visible, and tracks lost connections. Hidden tabs disconnect, because a browser opens only six
// connections to one host for all tabs.

import { createContext } from 'preact';
import { useContext, useEffect, useState } from 'preact/hooks';
import { backoffMs } from '../../../shared/lib/backoff.ts';
import type { ChangeTopic } from '../../../shared/model/change.ts';
import { Refusal, send } from './client.ts';
import { readEvents } from './read-events.ts';

/** Three missed signs of life. */
const silenceMs = 15_000;
const firstPauseMs = 1_000;
const longestPauseMs = 10_000;

/** The time of the loss in ms since 1970 by the browser's clock, and the error response, if there was one. */
export interface Loss {
  readonly since: number;
  readonly refusal: Refusal | null;
}

export interface Changes {
  /** Null while the connection works. */
  readonly loss: () => Loss | null;
  /** Calls `listener` with the changed topics, or with an empty list when the connection is lost. Returns a function that unsubscribes. */
  readonly follow: (listener: (topics: readonly ChangeTopic[]) => void) => () => void;
}

/** Connects, and reconnects for ever with growing delays. */
export function followChanges(): Changes {
  const listeners = new Set<(topics: readonly ChangeTopic[]) => void>();
  let loss: Loss | null = null;
  let failures = 0;

  function tell(topics: readonly ChangeTopic[]): void {
    for (const listener of [...listeners]) listener(topics);
  }

  async function listen(): Promise<void> {
    const quiet = new AbortController();
    const leave = () => document.hidden && quiet.abort();
    document.addEventListener('visibilitychange', leave);
    let timer = setTimeout(() => quiet.abort(), silenceMs);
    try {
      const { body } = await send('/v1/events', { signal: quiet.signal });
      for await (const { event, data } of body === null ? [] : readEvents(body)) {
        clearTimeout(timer);
        timer = setTimeout(() => quiet.abort(), silenceMs);
        loss = null;
        failures = 0;
        if (event === 'changed') tell(JSON.parse(data).topics);
      }
    } finally {
      clearTimeout(timer);
      document.removeEventListener('visibilitychange', leave);
    }
  }

  async function goOn(): Promise<never> {
    for (;;) {
      while (document.hidden)
        await new Promise((resolve) =>
          document.addEventListener('visibilitychange', resolve, { once: true }),
        );
      // A broken connection has no reason of its own. The next attempt shows whether the coordinator refuses it.
      const refusal = await listen().then(
        () => null,
        (error) => (error instanceof Refusal ? error : null),
      );
      // A hidden tab is not a loss. On its return, the first event lists all topics as changed.
      if (document.hidden) continue;
      loss = { since: loss?.since ?? Date.now(), refusal };
      tell([]);
      await new Promise((resolve) =>
        setTimeout(resolve, backoffMs(failures++, firstPauseMs, longestPauseMs)),
      );
    }
  }
  void goOn();

  return {
    loss: () => loss,
    follow(listener) {
      listeners.add(listener);
      return () => void listeners.delete(listener);
    },
  };
}

export const ChangesContext = createContext<Changes>({ loss: () => null, follow: () => () => {} });

/** Null while the connection works. */
export function useLoss(): Loss | null {
  const changes = useContext(ChangesContext);
  const [loss, setLoss] = useState(changes.loss);
  useEffect(() => changes.follow(() => setLoss(changes.loss())), [changes]);
  return loss;
}
