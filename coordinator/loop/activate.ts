// The activation: reconcile → save → dispatch. It takes no input. Reports, API calls and timers only request an activation, and several
// requests are combined into one.

import { describeError, isUnsaved } from '../../shared/lib/errors.ts';
import type { Bundle } from '../../shared/model/configuration/bundle.ts';
import type { Finding } from '../../shared/model/findings/finding.ts';
import type { Order } from '../../shared/model/plan/order.ts';
import type { Decision } from '../../shared/model/policy/decision.ts';
import type { Clock, Timer } from '../../shared/runtime/clock.ts';
import type { Log } from '../../shared/runtime/log.ts';
import type { EndedVolume, Reconciliation, State } from '../core/cluster/state.ts';
import { reconcile } from '../core/reconcile.ts';
import type { Store } from '../store/open-store.ts';
import { decisionsToRecord, entriesOfEnds, journalEntries } from './journal-entries.ts';
import type { LiveState } from './live-state.ts';
import { entriesOfScrubs } from './scrub-journal.ts';

/**
 * The pause between two activations, as a multiple of the duration of the last one. This limits reconciling to a fifth of a core, however
 * many servers send beats. The pause is at least 5 ms, so simultaneous beats share an activation. The outcome of an order ends it early.
 */
const restFactor = 4;
const leastRestMs = 5;

/**
 * The longest pause, also after a slow activation: only activations notify the watchdog of systemd. It also limits how late time-dependent
 * changes, such as a server going offline, are noticed.
 */
const longestRestMs = 5_000;

export interface Activation {
  /** Requests an activation soon. Calls are cheap, and many calls result in one activation. */
  activate(): void;
  /** The same with the shortest pause, because a plan waits for it. Only for events that the coordinator's own orders limit. */
  hurry(): void;
  /** The newest result; null before the first. */
  latest(): Reconciliation | null;
  stop(): void;
}

/**
 * Creates the loop; nothing runs before the first `activate()`. A bug ends the process through `onFailure`.
 *
 * After a crash before the save, nothing has happened. After a crash between the save and the dispatch, the outbox contains an order that
 * was never sent. The next coordinator has a higher epoch, sees no effect of the step, and orders it again.
 *
 * While nothing can be saved, findings are still updated and reported, but nothing else happens. The next activation tries again.
 */
export function createActivation(edges: {
  live: Pick<LiveState, 'view' | 'adopt'>;
  store: Pick<Store, 'save'>;
  clock: Clock;
  log: Log;
  /** Called before anything is saved, because orders need an epoch that belongs to this coordinator. */
  takeCharge: () => void;
  /** Called before that in a group. Returns false on a follower, which only concludes. */
  mayAct?: () => boolean;
  /** Receives all orders to send to the servers now. */
  send: (orders: readonly Order[]) => void;
  /** Receives all current findings. */
  follow: (findings: readonly Finding[]) => void;
  /** Removes the mutes of deleted volumes and of past outages durably. */
  endMutes?: (ended: readonly EndedVolume[], state: State) => void;
  /** Receives all configurations to push now. */
  push: (bundles: readonly Bundle[]) => void;
  onFailure: (error: unknown) => void;
  /** Called after each activation, with its duration in ms. */
  onActivated: (tookMs: number) => void;
}): Activation {
  const { live, store, clock, log } = edges;
  let timer: Timer | null = null;
  let dueAt = Number.POSITIVE_INFINITY;
  let earliestAt = 0;
  let latest: Reconciliation | null = null;
  /** The newest decisions whose journal entries are saved. */
  let recorded: readonly Decision[] = [];
  let isSaving = true;
  let isStopped = false;

  function scheduleAt(time: number): void {
    const due = Math.max(time, earliestAt);
    if (isStopped || due >= dueAt) return;
    timer?.cancel();
    dueAt = due;
    // Limited in case the clock was set back, because all times calculated before are then far ahead.
    timer = clock.after(Math.min(longestRestMs, Math.max(0, due - clock.now())), run);
  }

  function run(): void {
    dueAt = Number.POSITIVE_INFINITY;
    if (isStopped) return;
    try {
      runOnce();
    } catch (error) {
      isStopped = true;
      edges.onFailure(error);
    }
  }

  /** Whether `write` succeeded. A failure is not a bug; the finding about it says what to do. */
  function attempt(write: () => void): boolean {
    try {
      write();
      return true;
    } catch (error) {
      if (!isUnsaved(error)) throw error;
      if (isSaving) log.error({ error: describeError(error) }, 'nothing can be saved, so nothing is changed');
      return false;
    }
  }

  function runOnce(): void {
    const now = clock.now();
    const beganAt = clock.elapsed();
    const mayAct = edges.mayAct?.() !== false;
    const isInCharge = mayAct && attempt(edges.takeCharge);
    const state = live.view();
    const reconciliation = reconcile(state, now);
    const {
      plans,
      orders,
      configurations,
      followed,
      sharing,
      declaration,
      scrubs,
      volumes,
      ended,
      ...concluded
    } = reconciliation;
    const intents = {
      ...(followed && { intent: followed.intent }),
      ...(sharing && { sharing }),
      ...(declaration && { declaration }),
      ...(scrubs && { scrubs }),
      ...(volumes && { volumes }),
      ...(ended && { ended }),
    };
    const before = { plans: state.plans, chores: state.chores, decisions: recorded };
    const decisions = decisionsToRecord(recorded, reconciliation.decisions, state, now);
    const journal = [
      ...journalEntries(before, { ...reconciliation, decisions }, now),
      ...entriesOfScrubs(state, scrubs ?? [], now),
      ...entriesOfEnds(state, ended ?? [], now),
    ];
    const isSaved =
      isInCharge &&
      attempt(() => {
        // First, because only the known volume leads to them after a crash.
        edges.endMutes?.(ended ?? [], state);
        store.save({ plans, orders, configurations, ...intents, journal });
      });
    if (isSaved && !isSaving) log.info({}, 'everything is saved again');
    if (mayAct) isSaving = isSaved;
    latest = reconciliation;
    edges.follow(reconciliation.findings);
    // Without a save no plan, order or configuration has changed, but the start times of crossed thresholds are still kept.
    live.adopt(
      isSaved
        ? reconciliation
        : { ...concluded, plans: [], orders: [], configurations: [], chores: state.chores ?? new Map() },
    );
    if (isSaved) {
      recorded = decisions;
      for (const { plan, volume, server, event, message } of journal)
        log.info({ plan, volume, server, event }, message);
      edges.send(reconciliation.ordersToSend);
      // Pushed only after the save, so no generation is ever reused for different content.
      edges.push(reconciliation.bundles);
    }

    const tookMs = clock.elapsed() - beganAt;
    edges.onActivated(tookMs);
    const restMs = Math.min(longestRestMs, Math.max(leastRestMs, tookMs * restFactor));
    earliestAt = clock.now() + restMs;
    const hasChanged = isSaved && (plans.length > 0 || orders.length > 0);
    scheduleAt(
      hasChanged ? now : Math.min(reconciliation.wakeAt ?? Number.POSITIVE_INFINITY, now + longestRestMs),
    );
  }

  return {
    activate: () => scheduleAt(clock.now()),
    hurry() {
      earliestAt = Math.min(earliestAt, clock.now() + leastRestMs);
      scheduleAt(clock.now());
    },
    latest: () => latest,
    stop() {
      isStopped = true;
      timer?.cancel();
    },
  };
}
