// The queue of notifications for one target. Each is retried with increasing pauses and dropped after a day. A successful delivery shows
// that the target is back, and the others follow at once, oldest first. A target that asks for a pause gets nothing but tests during it.
// News that is no longer true stays in the queue without being sent.

import { randomUUID } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import { backoffMs } from '../../shared/lib/backoff.ts';
import { describeError, errorCodeOf } from '../../shared/lib/errors.ts';
import { dayMs, hourMs } from '../../shared/lib/time.ts';
import type { News, Notification, Notified } from '../../shared/model/findings/notification.ts';
import type { Clock, Timer } from '../../shared/runtime/clock.ts';
import type { Log } from '../../shared/runtime/log.ts';
import { gravityOf, type Wanted } from '../core/notifications/choose-news.ts';
import type { Review } from '../core/notifications/queued-news.ts';
import type { Delivery, NotificationChange } from '../store/notifications.ts';
import { Refusal, type Retry } from './refusal.ts';

/** A recipient of notifications. */
export interface Target {
  readonly name: string;
  /** Its address, without secrets. */
  readonly address: string;
  readonly wanted: Wanted;
  /** All its settings. Earlier deliveries prove nothing about a target with other ones. */
  readonly settings?: object;
  /**
   * Resolves after the target has accepted the notification, with a warning or null. Rejects within 30 s with the reason if it was not
   * accepted. Neither text contains secrets. `settled` comes from the Refusal of an earlier attempt.
   */
  deliver(notification: Notification, settled?: readonly string[]): Promise<string | null>;
}

type Queued = Delivery & { readonly dueAt: number } & Pick<Retry, 'mayHaveArrived'>;

export type DeliveryQueue = ReturnType<typeof createDeliveryQueue>;

/** With one every ten seconds this covers half an hour of continuous news, far more than anyone reads. */
export const mostWaiting = 200;

const firstPauseMs = 5_000;
const longestPauseMs = hourMs;
/** After a day a notification is outdated; the findings are still on the dashboard. */
const givenUpAfterMs = dayMs;

/** A queue for `target`, starting with the deliveries that an earlier coordinator left `waiting`. `save` stores changes. */
export function createDeliveryQueue(edges: {
  target: Target;
  waiting: readonly Delivery[];
  clock: Clock;
  log: Log;
  /** Asked before each attempt. */
  review: () => Review;
  save: (change: NotificationChange) => void;
}) {
  const { clock, log, save } = edges;
  const { name } = edges.target;
  let { target } = edges;
  // The earlier coordinator may have ended during a first attempt.
  let waiting: Queued[] = edges.waiting.map((each) => ({
    ...each,
    dueAt: 0,
    mayHaveArrived: each.attempts === 0,
  }));
  let underWay: Delivery | null = null;
  let timer: Timer | null = null;
  let pause: Timer | null = null;
  let isStopped = false;
  const counts = { delivered: 0, failures: 0, dropped: 0 };
  let deliveredAt: number | null = null;
  let failingSince = waiting.find(({ attempts }) => attempts > 0)?.notification.at ?? null;
  let problem: string | null = null;

  function goOn(): void {
    timer?.cancel();
    if (isStopped || pause !== null || underWay !== null || waiting.length === 0) return;
    const now = clock.now();
    // Deliveries that are due after more than the longest pause were scheduled before the clock was set back.
    const isDue = ({ dueAt }: Queued) => dueAt <= now || dueAt > now + longestPauseMs;
    let review: Review | undefined;
    for (const delivery of waiting.filter(isDue)) {
      review ??= edges.review();
      const taken = takeTrue(delivery, review);
      if (taken !== null) return void attempt(taken);
    }
    const later = waiting.filter((each) => !isDue(each)).map(({ dueAt }) => dueAt);
    if (later.length > 0) timer = clock.after(Math.min(...later) - now, goOn);
  }

  /** Returns `delivery` with only the news that may be sent now; the rest follows it as a new one. Null if all must wait. */
  function takeTrue(delivery: Queued, review: Review): Queued | null {
    const { notification } = delivery;
    const news = notification.news.flatMap((each) => review(each) ?? []);
    if (news.length === 0) return null;
    const taken = { ...delivery, notification: { ...notification, news } };
    const held = notification.news.filter((each) => review(each) === null);
    const later = { ...notification, id: `msg_${randomUUID()}`, news: held, more: 0 };
    const parts = held.length === 0 ? [taken] : [taken, { ...delivery, notification: later }];
    waiting = waiting.flatMap((each) => (each === delivery ? parts : each));
    if (held.length > 0) save({ put: parts });
    return taken;
  }

  async function attempt(delivery: Queued): Promise<void> {
    underWay = delivery;
    const { notification } = delivery;
    const retry = await handOver(delivery);
    underWay = null;
    if (isStopped) return;
    const now = clock.now();
    if (retry === null) remove(delivery);
    else if (now - notification.at >= givenUpAfterMs)
      drop(delivery, 'a notification is given up after a day');
    else {
      const attempts = delivery.attempts + 1;
      // After a pause of the whole target, it is still the first.
      const dueAt =
        retry.pauseMs === undefined ? now + backoffMs(delivery.attempts, firstPauseMs, longestPauseMs) : 0;
      const mayHaveArrived = delivery.mayHaveArrived === true || retry.mayHaveArrived === true;
      const tried = {
        ...delivery,
        attempts,
        dueAt,
        mayHaveArrived,
        ...(retry.settled && { settled: retry.settled }),
      };
      waiting = waiting.map((each) => (each === delivery ? tried : each));
      save({ put: [tried] });
    }
    goOn();
  }

  /** Returns null if the target has taken it. */
  async function handOver({ notification, attempts, settled }: Delivery): Promise<Retry | null> {
    try {
      problem = await target.deliver(notification, settled);
    } catch (error) {
      counts.failures += 1;
      problem = describeError(error);
      if (failingSince === null)
        log.warn({ target: name, problem }, 'a notification could not be delivered; it is sent again later');
      failingSince ??= clock.now();
      const retry: Retry =
        error instanceof Refusal
          ? error.retry
          : { mayHaveArrived: errorCodeOf(error) === 'command-timed-out' };
      if (retry.pauseMs !== undefined)
        startPause(retry.pauseMs ?? backoffMs(attempts, firstPauseMs, longestPauseMs));
      return retry;
    }
    endPause();
    if (failingSince !== null) log.info({ target: name }, 'notifications are delivered again');
    counts.delivered += 1;
    [deliveredAt, failingSince] = [clock.now(), null];
    waiting = waiting.map((each) => (each === underWay ? each : { ...each, dueAt: 0 }));
    return null;
  }

  function startPause(askedMs: number): void {
    endPause();
    if (isStopped) return;
    pause = clock.after(Math.min(Math.max(askedMs, firstPauseMs), givenUpAfterMs), () => {
      endPause();
      goOn();
    });
  }

  function endPause(): void {
    pause?.cancel();
    pause = null;
  }

  function remove(delivery: Delivery): void {
    waiting = waiting.filter((each) => each !== delivery);
    save({ drop: [delivery.notification.id] });
  }

  function drop(delivery: Delivery, why: string): void {
    counts.dropped += 1;
    log.warn({ target: name, news: delivery.notification.news[0]?.sentence }, why);
    remove(delivery);
  }

  goOn();
  return {
    state: (): Notified => ({
      name,
      address: target.address,
      waiting: waiting.length,
      ...counts,
      deliveredAt,
      failingSince,
      problem,
    }),
    /** Adds a notification at the end. If there are too many, the oldest of the least severe ones is dropped. */
    add(notification: Notification): void {
      const delivery = { target: name, notification, attempts: 0, dueAt: 0 };
      waiting = [...waiting, delivery];
      save({ put: [delivery] });
      if (waiting.length > mostWaiting) {
        const others = waiting.filter((each) => each !== underWay);
        const least = Math.min(...others.map(gravity));
        const oldest = others.find((each) => gravity(each) === least);
        if (oldest !== undefined) drop(oldest, `more than ${mostWaiting} notifications wait; one is dropped`);
      }
      goOn();
    },
    /** Removes the queued news that `isOutdated`. Returns the part of it that no recipient can have. */
    withdraw(isOutdated: (news: News) => boolean): News[] {
      const affected = waiting.filter((each) => each !== underWay && each.notification.news.some(isOutdated));
      for (const delivery of affected) {
        const news = delivery.notification.news.filter((each) => !isOutdated(each));
        const rest = { ...delivery, notification: { ...delivery.notification, news } };
        if (news.length === 0) remove(delivery);
        else {
          waiting = waiting.map((each) => (each === delivery ? rest : each));
          save({ put: [rest] });
        }
      }
      return affected.flatMap(({ settled, mayHaveArrived, notification }) =>
        settled?.length || mayHaveArrived ? [] : notification.news.filter(isOutdated),
      );
    },
    /** Sends what has become true again. */
    goOn,
    /** Delivers it now, ahead of all others. Returns the problem in one sentence, or null. */
    async handOver(notification: Notification): Promise<string | null> {
      await handOver({ target: name, notification, attempts: 0 });
      goOn();
      return problem;
    },
    /** Continues with a new address, key or selection for the same target. */
    retarget(next: Target): void {
      if (next.address !== target.address) endPause();
      if (next.address !== target.address || !isDeepStrictEqual(next.settings, target.settings))
        deliveredAt = null;
      target = next;
      waiting = waiting.map((each) => (each === underWay ? each : { ...each, dueAt: 0 }));
      goOn();
    },
    /** Returns the waiting deliveries. A delivery in progress may have arrived, and is sent again after a restart with the same id. */
    stop(): readonly Delivery[] {
      isStopped = true;
      endPause();
      timer?.cancel();
      return waiting;
    },
  };
}

/** The first item of a notification is the most severe. */
function gravity({ notification: { news } }: Delivery): number {
  return news[0] === undefined ? 0 : gravityOf(news[0]);
}
