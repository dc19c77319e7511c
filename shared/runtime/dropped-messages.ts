// Counts dropped messages for each sender: those that were invalid or exceeded a limit. Only the first one of a sender is logged, so a
// flood fills neither the log nor the memory.
import { hourMs } from '../lib/time.ts';
import { type DropReason, maxProblemLength, maxSenderLength } from '../model/report/dropped.ts';
import type { Log } from './log.ts';

export interface DroppedSender {
  sender: string;
  reason: DropReason;
  count: number;
  /** The problem of the newest message, in one sentence. */
  problem: string;
  /** The time of the newest message, in ms since 1970. */
  droppedAt: number;
}

export interface DroppedMessages {
  /**
   * Counts a dropped message. `sender` is its subject, because NATS does not name the sender. `problem` is one sentence. The default
   * `reason` is an invalid message.
   */
  drop(sender: string, problem: string, reason?: DropReason): void;
  /** Returns the senders of messages that were dropped within the last hour, newest first. */
  lately(): DroppedSender[];
  /** The number of all dropped messages. */
  total(): number;
}

/** More than any pool needs. Subjects that are invented during a flood are not worth memory. */
const maxSenders = 1_000;
/** The shared entry for further senders. */
const everyoneElse = '(everyone else)';

/** After this time without a dropped message, a sender no longer causes a finding. */
const latelyMs = hourMs;

/** Creates an empty counter. `now` is the clock for the times of messages. */
export function createDroppedMessages(log: Log, now: () => number): DroppedMessages {
  /** Ordered by the time of the last dropped message. */
  const senders = new Map<string, DroppedSender>();
  let total = 0;

  /** Whether a message was dropped lately. The absolute difference also covers a clock that was set back. */
  const isRecent = (droppedAt: number, at: number): boolean => Math.abs(at - droppedAt) < latelyMs;

  /** Removes old senders. After a flood of invented senders, all later ones would otherwise share one entry. */
  function forgetOld(at: number): void {
    for (const [sender, { droppedAt }] of senders) {
      if (isRecent(droppedAt, at)) return;
      senders.delete(sender);
    }
  }

  return {
    drop(from, what, reason = 'not-understood') {
      total += 1;
      const droppedAt = now();
      forgetOld(droppedAt);
      const [sender, problem] = [from.slice(0, maxSenderLength), what.slice(0, maxProblemLength)];
      const key = senders.has(sender) || senders.size < maxSenders ? sender : everyoneElse;
      const known = senders.get(key);
      if (!known)
        log.warn({ sender: key, problem }, 'dropped a message; more of this sender are only counted');
      const count = (known?.count ?? 0) + 1;
      senders.delete(key);
      senders.set(key, { sender: key, reason, count, problem, droppedAt });
    },
    lately: () =>
      [...senders.values()]
        .filter(({ droppedAt }) => isRecent(droppedAt, now()))
        .sort((a, b) => b.droppedAt - a.droppedAt),
    total: () => total,
  };
}
