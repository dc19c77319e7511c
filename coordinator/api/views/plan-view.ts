// A plan as the API returns it, PURE: its goal and progress. The full view adds the steps, all slots considered, and the journal.

import { type Static, Type } from 'typebox';
import { FindingName } from '../../../shared/model/findings/finding.ts';
import { VolumeName } from '../../../shared/model/names.ts';
import { describeGoal, goalKinds, volumeOf } from '../../../shared/model/plan/goal.ts';
import { Balance, Plan, PlanRecord, StepProgress, stepsOf } from '../../../shared/model/plan/plan.ts';
import { Guidance } from '../../../shared/model/plan/repair.ts';
import { describeStep, Step } from '../../../shared/model/plan/step.ts';
import { Verdict } from '../../../shared/model/policy/decision.ts';
import { Nullable, OneOf } from '../../../shared/model/schema.ts';
import { whyNotStarted } from '../../core/decisions/approve-plan.ts';
import { progressOf } from '../../core/execution/job-progress.ts';
import { whyUnseen } from '../../core/execution/unstopped-work.ts';
import type { Preview } from '../../core/plans/goal-rule.ts';
import { proposePlan } from '../../core/plans/propose-plan.ts';
import { currentRisks, withCurrentRisks } from '../../core/plans/risks/find-risks.ts';
import type { Current } from '../../loop/current.ts';
import type { JournalPage } from '../../store/store.ts';
import { Version } from '../versions.ts';
import { JournalView, viewJournal } from './journal-view.ts';
import { Amount, Count } from './page.ts';
import { caveatsOf, describeEffect, planStanding, stepStanding } from './plan-standing.ts';
import { Standing } from './standing.ts';

const { id, hash, writtenAt, reasons, risks, stakes, candidates, before, after, copysets, scatterWidth } =
  Plan.properties;
const { status, approvedBy, startedAt, endedAt, message } = PlanRecord.properties;

const summary = {
  id,
  /** The volume that the plan changes. Null if it is about a server. */
  volume: Nullable(VolumeName),
  goal: OneOf(goalKinds),
  /** The goal in a few words: `grow vol1`. */
  purpose: Type.String(),
  /** The finding that it repairs. Missing for other goals. */
  finding: Type.Optional(FindingName),
  status,
  standing: Standing,
  /** Why the plan cannot be approved now. Null if it can, and for a plan that is not pending approval. */
  obstacle: Nullable(Type.String()),
  /** If it can be approved now: what it will then wait for, and what a move of files leaves possible. */
  caveats: Type.Array(Type.String()),
  /** Such as `adds 7.8 TiB with 3 bricks`. Null if it neither changes the size nor moves files. */
  effect: Nullable(Type.String()),
  /** Identifies the content for an approval: the same steps and losses for the same goal have the same hash. */
  hash,
  writtenAt,
  approvedBy,
  startedAt,
  endedAt,
  /** When the plan began to stop its current work. Null if it did not. */
  stoppingSince: Amount,
  message,
  reasons,
  /** The harm that the plan can do: as of now for a proposal, else as of its approval. */
  risks,
  /** What its steps destroy, the copies that remain, and the losses. */
  stakes,
  before,
  after,
  copysets,
  scatterWidth,
  progress: Type.Object({ total: Count, done: Count, ordered: Count, failed: Count }),
};

/** The current long-running operation. Rates and times are averages since its start. */
export const JobView = Type.Object({
  kind: Type.String(),
  stepIndex: Count,
  startedAt: Count,
  files: Amount,
  bytes: Amount,
  pending: Amount,
  share: Nullable(Type.Number({ minimum: 0, maximum: 1 })),
  bytesPerSecond: Amount,
  timeLeftMs: Amount,
  /** Whether `share` and `timeLeftMs` are estimated, because GlusterFS does not report how much a rebalance will move. */
  isEstimated: Type.Boolean(),
});

/** An entry of the list, with its current work. */
export const ListedPlan = Type.Object({
  ...summary,
  /** Null unless a heal, a rebalance or a removal of bricks is in progress. */
  job: Nullable(JobView),
});
export type ListedPlan = Static<typeof ListedPlan>;

export const PlanSummary = Type.Object(summary);
export type PlanSummary = Static<typeof PlanSummary>;

export const PlanView = Type.Object({
  ...summary,
  steps: Type.Array(
    Type.Object({
      index: Count,
      description: Type.String(),
      step: Step,
      progress: StepProgress,
      standing: Standing,
    }),
  ),
  candidates,
  /** The usage of each subvolume before and after the plan. Null unless the plan rebalances the volume. */
  balance: Nullable(Balance),
  details: Plan.properties.details,
  /** Null unless a heal, a rebalance or a removal of bricks is in progress. */
  job: Nullable(JobView),
  /** Events of the plan, oldest first. The query parameters `limit` and `cursor` apply to this list. */
  journal: JournalView,
});
export type PlanView = Static<typeof PlanView>;

export const PreviewView = Type.Object({
  /** The current decision with all slots considered, and why each was not chosen. */
  decision: Verdict,
  /** Null if no plan is possible. The decision contains the reason. */
  plan: Nullable(Plan),
  /** Forecast of the time until the volume is full, without and with the plan. Null without such a forecast. */
  timeToFull: Type.Object({ beforeMs: Amount, afterMs: Amount }),
  /** One line for each step of the plan. */
  descriptions: Type.Array(Type.String()),
  caveats: PlanView.properties.caveats,
  /** The stored plan, if the request was to create it. */
  proposed: Nullable(PlanSummary),
  /** For a repair: what it has found, and what can be chosen. */
  guidance: Type.Optional(Guidance),
  /** Of the volumes that the plan changes. */
  version: Version,
});
export type PreviewView = Static<typeof PreviewView>;

type Seen = Pick<Current, 'state' | 'cluster'>;

/** Returns one entry of the list of plans. */
export function listPlan(record: PlanRecord, seen: Seen): ListedPlan {
  const summary = summarizePlan(record, seen);
  const job = progressOf(record, seen.cluster);
  // Work that stands still has no speed.
  const isIdle =
    ['paused', 'waiting'].includes(summary.standing.word) ||
    whyUnseen(seen.state, seen.cluster, record) !== null;
  return { ...summary, job: job && isIdle ? { ...job, bytesPerSecond: null, timeLeftMs: null } : job };
}

/** Returns a plan without its steps. */
export function summarizePlan(record: PlanRecord, { state, cluster }: Seen): PlanSummary {
  const { plan, steps } = record;
  const obstacle = record.status === 'proposed' ? whyNotStarted(state, cluster, record) : null;
  const count = (wanted: StepProgress['status']) => steps.filter((step) => step.status === wanted).length;
  return {
    id: plan.id,
    volume: volumeOf(plan.goal),
    goal: plan.goal.kind,
    purpose: describeGoal(plan.goal),
    ...(plan.goal.kind === 'repair' && { finding: { code: plan.goal.code, subject: plan.goal.subject } }),
    hash: plan.hash,
    writtenAt: plan.writtenAt,
    reasons: plan.reasons,
    risks: record.status === 'proposed' ? currentRisks(plan, cluster, state) : plan.risks,
    ...(plan.stakes && { stakes: plan.stakes }),
    before: plan.before,
    after: plan.after,
    copysets: plan.copysets,
    scatterWidth: plan.scatterWidth,
    status: record.status,
    standing: planStanding(record, { state, cluster }, obstacle),
    obstacle,
    caveats: record.status === 'proposed' && obstacle === null ? caveatsOf(record, { state, cluster }) : [],
    effect: describeEffect(plan),
    approvedBy: record.approvedBy,
    startedAt: record.startedAt,
    endedAt: record.endedAt,
    stoppingSince: record.stop?.beganAt ?? null,
    message: record.message,
    progress: {
      total: steps.length,
      done: count('done'),
      ordered: count('ordered'),
      failed: count('failed'),
    },
  };
}

/** Returns a preview, with the record of the plan if it was stored. */
export function viewPreview(
  { decision, plan, timeToFull, guidance }: Preview,
  stored: PlanRecord | null,
  seen: Seen,
): PreviewView {
  const shown = stored?.plan ?? plan;
  return {
    decision,
    plan: shown && withCurrentRisks(shown, seen.cluster, seen.state),
    timeToFull: { ...timeToFull },
    descriptions: shown === null ? [] : shown.steps.map(describeStep),
    // The obstacles of a plan that cannot run are in its decision.
    caveats:
      shown !== null && decision.kind === 'proposed' ? caveatsOf(stored ?? proposePlan(shown), seen) : [],
    proposed: stored && summarizePlan(stored, seen),
    ...(guidance && { guidance }),
  };
}

/** Returns a plan with its steps and one page of its journal. */
export function viewPlan(record: PlanRecord, { state, cluster }: Seen, journal: JournalPage): PlanView {
  const unseen = whyUnseen(state, cluster, record);
  return {
    ...listPlan(record, { state, cluster }),
    steps: stepsOf(record).flatMap((step, index) => {
      const progress = record.steps[index];
      return progress === undefined
        ? []
        : [
            {
              index,
              description: describeStep(step),
              step,
              progress,
              standing: stepStanding(progress, record, unseen),
            },
          ];
    }),
    candidates: record.plan.candidates,
    balance: record.plan.balance ?? null,
    ...(record.plan.details && { details: record.plan.details }),
    journal: viewJournal(journal),
  };
}
