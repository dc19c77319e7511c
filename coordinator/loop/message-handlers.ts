// Processes messages from servers: updates the memory, saves what must not be lost, and requests an activation. Only members can use the
// bus, but any of them may be compromised, so unexpected messages are ignored.
import { formatDuration } from '../../shared/lib/duration.ts';
import type { View } from '../../shared/model/mesh/view.ts';
import type { ServerName, VolumeName } from '../../shared/model/names.ts';
import { volumeOf } from '../../shared/model/plan/goal.ts';
import type { Outcome } from '../../shared/model/plan/order.ts';
import { stepsOf } from '../../shared/model/plan/plan.ts';
import type { StepOf } from '../../shared/model/plan/step.ts';
import type { Beat, Report } from '../../shared/model/report/report.ts';
import type { Clock } from '../../shared/runtime/clock.ts';
import type { DroppedMessages } from '../../shared/runtime/dropped-messages.ts';
import { choreAwaiting, noPlan } from '../core/cluster/chore.ts';
import type { State } from '../core/cluster/state.ts';
import { epochOf } from '../core/execution/step-progress.ts';
import type { Store } from '../store/open-store.ts';
import type { JournalEntry } from '../store/store.ts';
import type { LiveState } from './live-state.ts';

/**
 * How far the epoch of an agent may be above our own. Each start of a coordinator uses one, so a restored database cannot be a million
 * behind. A larger difference means a damaged or forged report, which would use up the numbers.
 */
const mostEpochsAhead = 1_000_000;

/**
 * `drop` counts ignored messages, `noteUnknownServer` is called for each beat of an unknown server, and `answerView` receives
 * each new view of a known one.
 */
export function createMessageHandlers(edges: {
  live: LiveState;
  store: Store;
  clock: Clock;
  activate: () => void;
  hurry: () => void;
  markUnsaved: (server: ServerName) => void;
  drop: DroppedMessages['drop'];
  noteUnknownServer: () => void;
  answerView: (view: View) => void;
  /** Receives each successful step that concerned a provided disk, before its outcome is saved. */
  settleDisk: (step: StepOf<'provide-disk'>) => void;
  /** A follower gets epochs and outcomes from the shared log. */
  isLeading?: () => boolean;
  /** In a group, a nats-server that returns admits a revoked key for a moment, which must not bring its server back. */
  isRevoked?: ((server: ServerName) => boolean) | undefined;
  /** Receives each report that was taken. */
  noteReport?: (report: Report) => void;
}) {
  const { live, store, clock, isLeading = () => true } = edges;

  /** Whether the outcome belongs to the newest order of its step, and comes from the server that received it. */
  function isAwaited(outcome: Outcome): boolean {
    const record = live.view().plans.get(outcome.plan);
    const isOfStep = record?.steps[outcome.stepIndex]?.orderId === outcome.orderId;
    return isOfStep && record !== undefined && stepsOf(record)[outcome.stepIndex]?.server === outcome.server;
  }

  function settleChore(told: Outcome): void {
    const chore = choreAwaiting(live.view().chores, told);
    if (chore === undefined) return;
    const now = clock.now();
    const outcome = datedBy(now, told);
    const { stepIndex: _, ...entry } = journalEntryOf(outcome, chore.order.step.volume, now);
    store.save({ journal: [{ ...entry, plan: null }] });
    live.takeChore({ ...chore, outcome });
    edges.activate();
  }

  return {
    report(report: Report): void {
      const now = clock.now();
      const { epoch } = live.view();
      if ((report.epoch ?? 0) > epoch + mostEpochsAhead) {
        edges.drop(report.server, `its epoch ${report.epoch} is far above that of any coordinator, ${epoch}`);
        return;
      }
      if (!live.view().servers.has(report.server) && edges.isRevoked?.(report.server)) {
        edges.drop(report.server, 'its access was revoked; it has to join again');
        return;
      }
      const taken = live.takeReport(report, now);
      if (taken === 'too-many') edges.drop('new servers', `${report.server} is one server too many`, 'limit');
      if (taken !== true) return;
      edges.markUnsaved(report.server);
      edges.noteReport?.(report);
      if (isTaken(report, live.view()) && isLeading())
        live.setEpoch(store.takeEpoch((report.epoch ?? 0) + 1));
      edges.activate();
    },
    beat(beat: Beat): void {
      const taken = live.takeBeat(beat, clock.now());
      if (taken === 'unknown') edges.noteUnknownServer();
      if (taken === true) edges.activate();
    },
    view(view: View): void {
      if (!live.takeView(view, clock.now())) return;
      edges.answerView(view);
      edges.activate();
    },
    outcome(told: Outcome): void {
      if (!isLeading()) return;
      if (told.plan === noPlan) settleChore(told);
      // A late outcome of an earlier attempt has no effect, and a forged one must not cause a write to the disk.
      if (!isAwaited(told) || live.view().outcomes.has(told.orderId)) return;
      const now = clock.now();
      const outcome = datedBy(now, told);
      const record = live.view().plans.get(outcome.plan);
      const volume = record === undefined ? null : volumeOf(record.plan.goal);
      const step = record && stepsOf(record)[outcome.stepIndex];
      if (step?.kind === 'provide-disk' && outcome.kind === 'done') edges.settleDisk(step);
      store.settleOrder(outcome, journalEntryOf(outcome, volume, now));
      live.takeOutcome(outcome);
      edges.hurry();
    },
  };
}

/**
 * Whether another coordinator has given orders in our epoch or in a higher one. This coordinator is newer, so it must use a higher epoch.
 * An order in our own epoch is normally our own. It proves a conflict only if this coordinator is frozen and has given no orders: a
 * restored database starts frozen, and may reach an epoch that was already used after the backup.
 */
function isTaken({ epoch }: Report, own: State): boolean {
  if (epoch === null) return false;
  return epoch > own.epoch || (epoch === own.epoch && own.intent.isFrozen && !hasOrdered(own));
}

function hasOrdered({ plans, chores, epoch }: State): boolean {
  if (chores?.values().some(({ order }) => order.epoch === epoch)) return true;
  return [...plans.values()].some(({ steps }) => steps.some((progress) => epochOf(progress) === epoch));
}

/** The outcome, dated `now` by our own clock, because the server's clock may be wrong. */
function datedBy(now: number, outcome: Outcome): Outcome {
  const tookMs = Math.max(0, outcome.endedAt - outcome.beganAt);
  return { ...outcome, beganAt: Math.max(0, now - tookMs), endedAt: now };
}

function journalEntryOf(outcome: Outcome, volume: VolumeName | null, now: number): JournalEntry {
  const { plan, server, stepIndex } = outcome;
  const took = formatDuration(outcome.endedAt - outcome.beganAt);
  // The end of an order is not always the end of the work that it starts, such as a rebalance.
  const message =
    outcome.kind === 'done'
      ? `${outcome.message} (the command took ${took})`
      : `${outcome.kind} after ${took}: ${outcome.message}`;
  return { at: now, event: 'outcome', plan, volume, server, stepIndex, message };
}
