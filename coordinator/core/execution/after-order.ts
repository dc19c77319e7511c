// Decides what follows an order, as a table of its result and of what the reports show. An order without an outcome may still be running,
// so the pool is not changed meanwhile. A missing effect counts only if every witness has looked since the order ended.
import { assert, present } from '../../../shared/lib/assert.ts';
import type { Outcome } from '../../../shared/model/plan/order.ts';
import type { StepProgress } from '../../../shared/model/plan/plan.ts';
import type { StepKind } from '../../../shared/model/plan/step.ts';
import { changesSeenAt } from '../cluster/server-clock.ts';
import { freshReportMs } from '../cluster/state.ts';
import { listed } from '../cluster/wording.ts';
import { latestPossibleEnd, mayRunUntil, onThisClock } from './latest-possible-end.ts';
import type { ObservedStep } from './observed-step.ts';
import { afterFailure, afterRefusal, isLastRefusal } from './retry-and-timeout.ts';
import { epochOf } from './step-progress.ts';
import type { StepObservation, StepRule, Transition } from './step-rule.ts';

/** How often a step is ordered without a known end before the plan fails. A restarted coordinator repeats an order too. */
const mostLostAttempts = 5;

export type Result =
  /** Unknown; the order may still begin or run. */
  | 'open'
  /** Unknown; the time of the order is over. */
  | 'lost'
  /** Done. `finished`: the step is done too. `changed`: every server must show it. `begun`: work has started, or was seen. */
  | 'finished'
  | 'changed'
  | 'begun'
  | 'unknown'
  /** Nothing has changed: Gluster was busy, or the order was not acceptable. */
  | 'refused'
  | 'failed';

/** What the reports show of the step; `early` while they may be incomplete. */
export const observations = ['shown', 'running', 'failed', 'early', 'absent', 'partial', 'unknown'] as const;

type Move = keyof typeof moves;

// biome-ignore format: its columns are those of `observations`
const table: { readonly [R in Result]: readonly [Move, Move, Move, Move, Move, Move, Move] } = {
  //          shown    running   failed   early    absent   partial  unknown
  open:     ['await', 'watch',  'leave', 'await', 'again', 'await', 'await'],
  lost:     ['done',  'watch',  'judge', 'news',  'try',   'split', 'more'],
  finished: ['done',  'done',   'judge', 'done',  'done',  'done',  'done'],
  changed:  ['done',  'remind', 'judge', 'news',  'gone',  'split', 'more'],
  begun:    ['done',  'remind', 'judge', 'news',  'halt',  'split', 'more'],
  unknown:  ['done',  'remind', 'judge', 'news',  'try',   'split', 'more'],
  refused:  ['done',  'rest',   'judge', 'rest',  'rest',  'rest',  'rest'],
  failed:   ['done',  'fail',   'judge', 'fail',  'fail',  'fail',  'fail'],
};

/** What follows; `again` repeats the order unless something else prevents it. */
type Next = Transition | { readonly kind: 'again' };

/** What is known of a step that was ordered. */
interface Flight {
  readonly progress: StepProgress;
  readonly outcome: Outcome | undefined;
  readonly observed: StepObservation;
  /** When the order has certainly ended, ms since 1970, and the witnesses that have not reported since. */
  readonly overAt: number;
  readonly silent: readonly string[];
  readonly repeatAfterMs: number | undefined;
  readonly now: number;
}

const moves = {
  done: ({ observed }) => ({ kind: 'done', message: observed.kind === 'shown' ? observed.note : null }),
  /** The order may still be running: wait for its end, whatever the reports show. */
  await({ observed, overAt }) {
    const message =
      observed.kind === 'shown' ? 'all servers show it; waiting for the result of the order' : null;
    return { kind: 'wait', message, until: overAt };
  },
  /** Gluster is working on it. `remind` also repeats the order from time to time, for servers that may not have started. */
  watch: ({ observed, outcome, repeatAfterMs }) => ({
    kind: 'watch',
    message:
      sentenceOf(observed) +
      (outcome?.kind === 'failed' ? `; the last order failed: ${outcome.message}` : ''),
    ...(repeatAfterMs === undefined && { hasBegun: true }),
  }),
  remind: (flight): Next => (isDueAgain(flight) ? { kind: 'order', isReminder: true } : moves.watch(flight)),
  /** Repeat the order: at once, up to a limit (`try`), or after a delay (`rest`). */
  again: () => ({ kind: 'again' }),
  try({ progress: { repeats = 0 }, outcome }) {
    if (repeats + 1 < mostLostAttempts) return { kind: 'again' };
    const hasProblem = outcome !== undefined && outcome.kind !== 'done';
    const last = hasProblem ? `; the last time: ${outcome.message}` : '';
    return {
      kind: 'fail',
      sentence: `ordered ${repeats + 1} times, and no effect was reported${last}`,
    };
  },
  rest: ({ progress, outcome, now }) => afterRefusal(present(outcome, 'an outcome'), progress, now),
  /** Wait for newer reports, or for reports that show `more`. */
  news({ outcome, overAt, silent, now }) {
    const unknown = outcome?.kind === 'unknown' ? outcome.message : null;
    const said =
      outcome?.kind === 'done'
        ? 'GlusterFS has accepted the command; waiting until every server shows its effect'
        : unknown;
    if (now < overAt) return { kind: 'wait', message: said, until: overAt };
    const why = unknown ?? 'its result has not been reported';
    return { kind: 'wait', message: `${why}; waiting for a new report from ${listed(silent)}`, until: null };
  },
  more: ({ observed }) => ({ kind: 'wait', message: sentenceOf(observed), until: null }),
  /** The step has failed: by its outcome, by what the reports show (`split`), or because they show nothing (`gone`). */
  fail: ({ outcome }) => ({ kind: 'fail', sentence: present(outcome, 'an outcome').message }),
  split: ({ observed, progress, now }) =>
    'mayPass' in observed && now - (progress.stalled?.since ?? now) < freshReportMs
      ? { kind: 'wait', message: observed.sentence, until: null }
      : { kind: 'fail', sentence: sentenceOf(observed) },
  gone: () => ({ kind: 'fail', sentence: 'GlusterFS reported success, but no server shows the change' }),
  /** Work that has begun is gone, so it was stopped: the step has failed, unless such orders are repeated from time to time. */
  halt: (flight): Next =>
    flight.repeatAfterMs === undefined
      ? {
          kind: 'fail',
          sentence: 'the task that GlusterFS had started was stopped by an operator or another program',
        }
      : moves.try(flight),
  /** The step has failed for another reason than the order. `leave` does not wait for the end of the order. */
  judge({ observed, progress, now }) {
    assert(observed.kind === 'failed', 'only what has failed is judged');
    return afterFailure(observed, progress, now);
  },
  leave: (flight): Next =>
    'endedTask' in flight.observed
      ? moves.await(flight)
      : { kind: 'fail', sentence: sentenceOf(flight.observed) },
} satisfies Record<string, (flight: Flight) => Next>;

export function afterOrder<K extends StepKind>(seen: ObservedStep<K>): Next {
  const { state, rule, step, cluster, progress, observed, now } = seen;
  const outcome = state.outcomes.get(progress.orderId ?? '');
  const openUntil = mayRunUntil(state, [progress], now);
  const ended = outcome && { ...outcome, endedAt: onThisClock(outcome.endedAt, state, now) };
  const overAt = openUntil ?? latestPossibleEnd(beginsBy(progress, outcome) ?? now, ended);
  const silent = silentSince(overAt, seen);
  const repeatAfterMs = rule.repeatAfterMs?.(step, cluster, progress);
  const flight = { progress, outcome, observed, overAt, silent, repeatAfterMs, now };
  const result = openUntil === null ? resultOf(outcome, rule.outcomeDone, progress) : 'open';
  // A restarted coordinator repeats an order without an effect. The server runs it after the previous one.
  const isSettled =
    result === 'open'
      ? epochOf(progress) < state.epoch &&
        progress.hasBegun !== true &&
        silentSince(progress.orderedAt ?? 0, seen).length === 0
      : now >= overAt && silent.length === 0;
  const isPlain = observed.kind === 'shown' || observed.kind === 'running' || observed.kind === 'failed';
  const column = observations.indexOf(isPlain || isSettled ? observed.kind : 'early');
  const next: Next = moves[table[result][column] as Move](flight);
  return next.kind === 'done' && rule.keepsOutcome ? { ...next, message: outcome?.message ?? null } : next;
}

/**
 * The latest begin of the newest order, ms since 1970. If its end is unknown, its server has recorded that it does not begin again. Most
 * often its process was killed, so the first such order is repeated at once. Later ones wait, to give Gluster time to recover.
 */
function beginsBy(
  { orderedAt, deadline, repeats = 0 }: StepProgress,
  outcome: Outcome | undefined,
): number | null {
  return outcome?.kind === 'unknown' && repeats === 0 ? orderedAt : deadline;
}

function resultOf(
  outcome: Outcome | undefined,
  done: StepRule<StepKind>['outcomeDone'],
  progress: StepProgress,
): Result {
  const { hasBegun, reminders = 0 } = progress;
  if (hasBegun === true && (outcome === undefined || outcome.kind === 'unknown')) return 'begun';
  if (outcome === undefined) return 'lost';
  switch (outcome.kind) {
    case 'done':
      return done === 'finishes' ? 'finished' : done === 'must-show' ? 'changed' : 'begun';
    // Only work in progress gets reminders. It continues without them, so the reports decide.
    case 'busy':
    case 'refused':
      return reminders > 0 && isLastRefusal(progress) ? 'unknown' : 'refused';
    case 'failed':
      return reminders > 0 ? 'unknown' : 'failed';
    default:
      return outcome.kind;
  }
}

/** Whether an order that has started work is due again. */
function isDueAgain({ repeatAfterMs, progress: { orderedAt }, now }: Flight): boolean {
  return repeatAfterMs !== undefined && now >= (orderedAt ?? now) + repeatAfterMs;
}

/** The witnesses that have not looked and reported since `time`. A report from the future is older than a clock change. */
function silentSince<K extends StepKind>(
  time: number,
  { rule, step, cluster, now }: ObservedStep<K>,
): string[] {
  const silent = rule
    .witnesses(step, cluster)
    .filter(({ state }) => changesSeenAt(state) <= time || state.reportAt > now);
  return silent.map(({ name }) => name);
}

export function sentenceOf(observed: StepObservation): string {
  return 'sentence' in observed ? observed.sentence : '';
}
