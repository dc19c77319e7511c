// Withdraws the offer of a plan that cannot end its finding, or has failed to, and says what helps instead. It changes only what is shown:
// an operator who has removed the cause can still request the plan.

import { memoize } from '../../../shared/lib/memoize.ts';
import { isSameJson } from '../../../shared/lib/same-json.ts';
import { shellWord } from '../../../shared/lib/shell-word.ts';
import { hourMs } from '../../../shared/lib/time.ts';
import type { FindingAction } from '../../../shared/model/findings/action.ts';
import { lastResortOf } from '../../../shared/model/findings/catalogue/last-resorts.ts';
import type { Finding } from '../../../shared/model/findings/finding.ts';
import { wordsBeforeCommand, writeRemedy } from '../../../shared/model/findings/remedy.ts';
import { type Goal, volumesOf } from '../../../shared/model/plan/goal.ts';
import type { PlanRecord } from '../../../shared/model/plan/plan.ts';
import { brickSpec, type Cluster } from '../cluster/cluster.ts';
import type { State } from '../cluster/state.ts';
import { isRepair } from '../goals/repairs/advance-repair.ts';
import type { Draft, NoDraft } from '../goals/repairs/repair.ts';
import { repairOf, repairTable } from '../goals/repairs/repair-table.ts';
import { findingId, type KnownFindings } from './follow-findings.ts';
import { isRestartEffect } from './restart-effects.ts';
import { serverIn } from './trouble-by-server.ts';

interface Context {
  readonly state: State;
  readonly cluster: Cluster;
  readonly known: KnownFindings;
}

/** Why an action is not offered, in one sentence, and the plan that shows it. */
interface Vain {
  readonly action: FindingAction;
  readonly why: string;
  readonly record?: PlanRecord;
}

/** A step can fail for a cause that no report shows, so that its end cannot be seen either. */
const failedStepMs = hourMs;
/** Drafts for a finding of each of 1,000 volumes take a quarter of a second. The others get their turn as these end. */
const mostDrafts = 30;

/** `findings` are sorted, the most severe first. */
export function withoutVainRemedies(findings: readonly Finding[], context: Context): Finding[] {
  // With choices, a refusal usually asks for one.
  const plain = findings.filter((each) => repairOf(each) && repairOf(each)?.choices === undefined);
  const drafted = new Set(plain.slice(0, mostDrafts));
  return findings.map((finding) => {
    if (finding.isAutomatic || finding.actions === undefined) return finding;
    const { actions, command: _, ...rest } = finding;
    const verdicts = actions.flatMap(
      (action) => judgeAction(action, finding, drafted.has(finding), context) ?? [],
    );
    const [vain] = verdicts;
    if (vain === undefined) return finding;
    const others = actions.filter((action) => !verdicts.some((each) => each.action === action));
    const retry = `Once the cause is removed: ${vain.action.command}.`;
    if (vain.record === undefined) {
      const remedy = `${vain.why}. ${wordsBeforeCommand(finding)} ${retry}`;
      return { ...rest, remedy, ...(others.length > 0 && { actions: others }) };
    }
    const plan = vain.record.plan.id;
    const command = `mortar plan show ${shellWord(plan)}`;
    const sentences = [
      `${vain.why}.`,
      lastResortOf(finding.code) ?? [],
      retry,
      ...others.map((other) => `${introductions[other.kind] ?? 'See also'}: ${other.command}.`),
    ];
    const remedy = writeRemedy({ remedy: sentences.flat().join(' '), command });
    return { ...rest, ...remedy, actions: [{ kind: 'show-plan', command, plan }, ...others] };
  });
}

const introductions: { readonly [Kind in FindingAction['kind']]?: string } = {
  'replace-brick': 'If the disk is lost and other bricks have its files',
  'fix-layout': 'If no files need to move',
  grow: 'To expand the volume',
  rebalance: 'To move files to emptier subvolumes',
  repair: 'If the disk is healthy',
};

function judgeAction(
  action: FindingAction,
  finding: Finding,
  isDrafted: boolean,
  context: Context,
): Vain | null {
  const { state, cluster, known } = context;
  const since = known.get(findingId(finding))?.since ?? cluster.now;
  const last = triesIn(state.plans)
    .get(keyOfAction(action))
    ?.findLast(({ startedAt, endedAt }) => (startedAt ?? 0) >= since && (endedAt ?? 0) <= cluster.now);
  if (last?.endedAt === null) return null;
  const repair = action.kind === 'repair' ? repairOf(finding) : undefined;
  const draft = () => repair?.draft({ state, cluster, finding, choices: {} });
  const plain = isDrafted ? draft() : undefined;
  if (plain !== undefined && 'refusal' in plain)
    return { action, why: `Mortar cannot repair this now: ${plain.refusal}` };
  if (last === undefined) return null;
  const why = whyInVain(last, context);
  return why === null || mayDiffer(last, plain ?? draft(), context) ? null : { action, why, record: last };
}

/** Null if the last try during the finding has helped, or has failed for a reason that may have passed. */
function whyInVain(last: PlanRecord, context: Context): string | null {
  const { plan, status, steps, message, endedAt } = last;
  const { id, goal } = plan;
  const hasRun = status === 'done' || steps.every((step) => step.status === 'done');
  if (!hasRun && context.cluster.now - (endedAt ?? 0) >= failedStepMs) return null;
  if (status === 'failed')
    return wasInterrupted(last, context.known) ? null : `${id} has failed: ${message ?? 'unknown reason'}`;
  // Clients can fill new space. The finding itself knows whether a rebalance that has counted its bytes can move more.
  const isCounted =
    goal.kind === 'rebalance' && !goal.isLayoutOnly && steps.some((step) => step.movedBytes !== undefined);
  if (goal.kind === 'grow' || isCounted) return null;
  // Any other repair is only done when its finding has ended, so this is a new fault.
  const isWhole = isRepair(last) && !repairTable[last.plan.goal.code]?.isPartial?.(last.plan);
  return isWhole ? null : `${id} is done, but has not ended this finding`;
}

/** Whether one of its servers had an outage that began while the plan ran. */
function wasInterrupted({ plan, startedAt, endedAt }: PlanRecord, known: KnownFindings): boolean {
  const servers = new Set<string>(plan.steps.map(({ server }) => server));
  return known
    .values()
    .some(
      ({ code, subject, since }) =>
        (code === 'server-dead' || isRestartEffect(code)) &&
        servers.has(serverIn(subject)) &&
        since > (startedAt ?? 0) &&
        since < (endedAt ?? 0),
    );
}

/** Whether a new plan would be another one: by its steps, by the operator's choices, or because a later plan has changed its volumes. */
function mayDiffer(
  { plan, endedAt }: PlanRecord,
  draft: Draft | NoDraft | undefined,
  { state }: Context,
): boolean {
  if (draft !== undefined && ('refusal' in draft || !isSameJson(draft.steps, plan.steps))) return true;
  const own = new Set(volumesOf(plan.goal).map(({ volumeId }) => volumeId));
  return state.plans.values().some(
    ({ status, startedAt, plan: { goal } }) =>
      status === 'done' &&
      (startedAt ?? 0) > (endedAt ?? 0) &&
      // Two vain remedies would otherwise renew each other.
      !(goal.kind === 'rebalance' && goal.isLayoutOnly) &&
      volumesOf(goal).some(({ volumeId }) => own.has(volumeId)),
  );
}

/** The plans that have given an order and were not cancelled, oldest first, by the action that asks for them. */
const triesIn = memoize((plans: State['plans']) => {
  const begun = [...plans.values()]
    .filter(({ status, steps }) => status !== 'cancelled' && steps.some(({ attempts }) => attempts > 0))
    .sort((a, b) => (a.startedAt ?? 0) - (b.startedAt ?? 0));
  return Map.groupBy(begun, ({ plan }) => keyOfGoal(plan.goal));
});

function keyOfGoal(goal: Goal): string | null {
  switch (goal.kind) {
    case 'repair':
      return `repair ${goal.code} ${goal.subject}`;
    case 'grow':
    case 'geo-replicate':
      return `${goal.kind} ${goal.volume}`;
    case 'rebalance':
      return `${goal.isLayoutOnly ? 'fix-layout' : 'rebalance'} ${goal.volume}`;
    case 'replace-brick':
      return `replace-brick ${goal.volume} ${brickSpec(goal.brick)}`;
    case 'retire':
      return `retire ${goal.server}`;
    default:
      return null;
  }
}

function keyOfAction({ kind, ...fields }: FindingAction): string {
  const { code, subject, volume, brick, server }: Record<string, unknown> = fields;
  return [kind, code, subject, volume, brick, server].filter((word) => word !== undefined).join(' ');
}
