// Derives the journal entries of one activation by comparing each plan and decision with its previous state. The functions are pure, so the
// journal contains only real changes.

import type { VolumeName } from '../../shared/model/names.ts';
import { volumeOf } from '../../shared/model/plan/goal.ts';
import { type PlanRecord, type StepProgress, stepsOf } from '../../shared/model/plan/plan.ts';
import { describeStep } from '../../shared/model/plan/step.ts';
import type { Decision } from '../../shared/model/policy/decision.ts';
import type { Policy } from '../../shared/model/policy/policy.ts';
import { changedSettings } from '../../shared/model/policy/policy-settings.ts';
import { describeDecision } from '../../shared/model/volume/volume-words.ts';
import { sharesIn } from '../core/cluster/space/share-use.ts';
import type { EndedVolume, Reconciliation, State } from '../core/cluster/state.ts';
import { hadTimeToReport } from '../core/cluster/unknown-volumes.ts';
import { policyOf } from '../core/plans/policy-of.ts';
import type { JournalEntry } from '../store/store.ts';

/** The state before this activation; `decisions` is empty for the first one of a coordinator. */
export interface Before {
  readonly plans: State['plans'];
  readonly chores?: State['chores'];
  readonly decisions: readonly Decision[];
}

/**
 * Returns the decisions that the journal should show. After a start or a change of the clock, servers seem offline until they report. A
 * blocked volume therefore keeps its `recorded` decision, if it has one, until they have had time to.
 */
export function decisionsToRecord(
  recorded: readonly Decision[],
  decisions: Decision[],
  state: State,
  now: number,
): Decision[] {
  if (hadTimeToReport(state, now)) return decisions;
  const known = new Map(recorded.map((decision) => [decision.volume, decision]));
  return decisions.flatMap((each) => (each.kind === 'blocked' ? (known.get(each.volume) ?? []) : each));
}

/**
 * One entry for each decision of a new kind, each plan that is written, started, stopping or ended, each order sent, and each step or
 * maintenance that ended. Times are `now`, ms.
 */
export function journalEntries(before: Before, reconciliation: Reconciliation, now: number): JournalEntry[] {
  const { decisions, plans, followed } = reconciliation;
  const message = followed?.message ?? null;
  const known = new Map(before.decisions.map((decision) => [decision.volume, decision]));
  return [
    ...decisions.flatMap((decision) => entriesOfDecision(known.get(decision.volume), decision, now)),
    ...plans.flatMap((record) => entriesOfPlan(before.plans.get(record.plan.id), record, now)),
    ...entriesOfChores(before.chores, reconciliation.chores, now),
    ...(message === null ? [] : [{ at: now, plan: null, event: 'cluster-set', message } as const]),
  ];
}

/**
 * Compares the kind of a decision, not its sentence, which contains numbers that change with each report. The entry belongs to no plan, so
 * a plan's events begin with the plan.
 */
function entriesOfDecision(before: Decision | undefined, after: Decision, now: number): JournalEntry[] {
  const isQuiet = after.kind === 'nothing-to-do' || after.kind === 'off';
  if (before === undefined ? isQuiet : before.kind === after.kind) return [];
  const { volume, sentence, reasons } = after;
  // The sentence often contains the first reason.
  const more = reasons.filter((reason) => !sentence.includes(reason));
  const because = more.length === 0 ? '' : `; ${more.join('; ')}`;
  return [
    {
      at: now,
      plan: null,
      volume,
      event: 'decided',
      message: `${describeDecision(after)}${because}`,
    },
  ];
}

/** The entry that `who` has changed the policy of `volume` in `state`, in any way. */
export function entryOfPolicy(
  state: State,
  { volume, policy }: { readonly volume: VolumeName; readonly policy: Policy | null },
  who: string,
  now: number,
): JournalEntry {
  const changes =
    changedSettings(policyOf(state, volume), policy ?? state.intent.defaults).join(', ') || 'no changes';
  const message = `policy of ${volume} ${policy === null ? 'reset to the default' : 'set'} by ${who}: ${changes}`;
  return { at: now, plan: null, volume, event: 'policy-set', message };
}

function entriesOfChores(before: State['chores'], after: State['chores'], now: number): JournalEntry[] {
  return [...(after ?? [])].flatMap(([subject, { order }]): JournalEntry[] => {
    if (before?.get(subject)?.order === order) return [];
    const { server, step } = order;
    return [
      { at: now, plan: null, volume: step.volume, server, event: 'order-sent', message: describeStep(step) },
    ];
  });
}

function entriesOfPlan(before: PlanRecord | undefined, after: PlanRecord, now: number): JournalEntry[] {
  const entries: JournalEntry[] = [];
  const plan = after.plan.id;
  const volume = volumeOf(after.plan.goal);
  if (before === undefined) {
    entries.push({ at: now, plan, volume, event: 'plan-written', message: after.plan.reasons.join('; ') });
  }
  if (after.status === 'running' && before?.status !== 'running') {
    entries.push({
      at: now,
      plan,
      volume,
      event: 'approved',
      message: `approved by ${after.approvedBy ?? 'the policy'}`,
    });
  }
  after.steps.forEach((progress, stepIndex) => {
    const step = stepsOf(after)[stepIndex];
    if (step === undefined) return;
    for (const { event, message } of changesOf(before?.steps[stepIndex], progress)) {
      entries.push({
        at: now,
        plan,
        volume,
        event,
        server: step.server,
        stepIndex,
        message: `${describeStep(step)}${message === null ? '' : `: ${message}`}`,
      });
    }
  });
  if (before?.status !== after.status && after.status === 'stopping') {
    entries.push({ at: now, plan, volume, event: 'plan-stopping', message: describeStop(after) });
  }
  if (before?.status !== after.status && ['done', 'failed', 'cancelled'].includes(after.status)) {
    entries.push({
      at: now,
      plan,
      volume,
      event: 'plan-ended',
      message: `${after.status}${after.message === null ? '' : `: ${after.message}`}`,
    });
  }
  return entries;
}

/** `failed: …; first: stop the rebalance of vol1`. */
export function describeStop({ message, stop }: PlanRecord): string {
  const steps = stop?.steps.map(describeStep).join('; ') || 'wait for the running step';
  return `${stop?.ends === 'cancelled' ? '' : 'failed: '}${message ?? 'unknown reason'}; first: ${steps}`;
}

function changesOf(
  before: StepProgress | undefined,
  after: StepProgress,
): { event: JournalEntry['event']; message: string | null }[] {
  const changes: { event: JournalEntry['event']; message: string | null }[] = [];
  if (after.attempts > (before?.attempts ?? 0)) {
    changes.push({ event: 'order-sent', message: after.attempts > 1 ? `attempt ${after.attempts}` : null });
  }
  if (after.status !== before?.status && (after.status === 'done' || after.status === 'failed')) {
    changes.push({ event: after.status === 'done' ? 'step-done' : 'step-failed', message: after.message });
  }
  return changes;
}

/** What ends with each deleted volume, besides its mutes. */
export function entriesOfEnds(
  { policies, shares }: State,
  ended: readonly EndedVolume[],
  at: number,
): JournalEntry[] {
  return ended.flatMap(({ name: volume }) => {
    const parts = [
      ...(policies.has(volume) ? [['policy-set', 'its policy'] as const] : []),
      ...sharesIn(shares, volume).map(({ name }) => ['share-set', `its share ${name}`] as const),
    ];
    return parts.map(([event, what]) => ({
      at,
      plan: null,
      volume,
      event,
      message: `${volume} was deleted, so ${what} has ended`,
    }));
  });
}
