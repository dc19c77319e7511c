// Repeats messages to servers, because the bus may lose messages and agents may be offline. Each activation passes all messages that are
// still needed, so no timer is required: a message that is missing from the list is not sent again.
import { backoffMs } from '../../shared/lib/backoff.ts';
import { describeError } from '../../shared/lib/errors.ts';
import type { Bus } from '../../shared/runtime/bus.ts';
import type { Clock } from '../../shared/runtime/clock.ts';
import type { DroppedMessages } from '../../shared/runtime/dropped-messages.ts';

export interface RepeatEdges {
  bus: Bus;
  clock: Clock;
  /** Counts a message that is too large for the bus. */
  drop: DroppedMessages['drop'];
}

export interface MessageType<T> {
  /** Only the newest message of a key is sent. */
  key(message: T): string;
  /** A new version is sent at once. */
  version(message: T): string;
  subject(message: T): string;
  encode(message: T): Uint8Array;
  /** The wait before the first repetition. It doubles each time, up to the maximum. */
  readonly firstWaitMs: number;
  readonly longestWaitMs: number;
}

/** For a thousand servers, a bundle has 100 kB and takes a ms to sign. The limit keeps the event loop and the bus responsive. */
const mostAtOnce = 20;

interface Sent {
  readonly version: string;
  readonly at: number;
  readonly waitMs: number;
}

/** Returns a function that sends the messages that are due, and forgets all messages that are not in its list. */
export function createRepeater<T>(
  { bus, clock, drop }: RepeatEdges,
  type: MessageType<T>,
): (messages: readonly T[]) => void {
  const sent = new Map<string, Sent>();

  function send(message: T): void {
    const subject = type.subject(message);
    try {
      bus.publish(subject, type.encode(message));
    } catch (error) {
      drop(subject, describeError(error), 'limit');
    }
  }

  return (messages) => {
    const wanted = new Set(messages.map(type.key));
    for (const key of sent.keys()) if (!wanted.has(key)) sent.delete(key);
    const now = clock.elapsed();
    let count = 0;
    for (const message of messages) {
      const [key, version] = [type.key(message), type.version(message)];
      const last = sent.get(key);
      const isSame = last?.version === version;
      if (isSame && now < last.at + last.waitMs) continue;
      if (count >= mostAtOnce) return;
      count += 1;
      send(message);
      const waitMs = isSame ? backoffMs(1, last.waitMs, type.longestWaitMs) : type.firstWaitMs;
      sent.set(key, { version, at: now, waitMs });
    }
  };
}
