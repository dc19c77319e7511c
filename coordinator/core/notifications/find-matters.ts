// Lists everything that may be worth a notification now: findings that have lasted, plans that wait for approval, and plans that ended
// recently. new-notifications.ts filters out what was already sent.
import { hourMs, minuteMs } from '../../../shared/lib/time.ts';
import type { FindingName, ListedFinding } from '../../../shared/model/findings/finding.ts';
import { mostConsequences, mostRisks, type News } from '../../../shared/model/findings/notification.ts';
import { describeGoal, type Goal } from '../../../shared/model/plan/goal.ts';
import type { PlanRecord } from '../../../shared/model/plan/plan.ts';
import { movesFiles } from '../../../shared/model/plan/step.ts';
import { riskOfMoves } from '../../../shared/model/policy/unattended-moves.ts';
import { describeExpansion, expansionOf } from '../growth/expansions.ts';
import { findingId, hasLasted } from '../health/follow-findings.ts';
import { isRestartEffect } from '../health/restart-effects.ts';
import { type Conclusions, isSilenceOpen, type NewFilesOf } from './conclusions.ts';

export interface Matter {
  /** Two matters with the same id are the same. */
  readonly id: string;
  /** Whether it has lasted long enough for a notification. */
  readonly isDue: boolean;
  /** Why it is not sent: an operator has muted it, or a maintenance explains it. */
  readonly hush: 'muted' | 'expected' | null;
  readonly news: News;
}

/** An operator who requests a plan usually decides about it at once. */
const waitingMs = minuteMs;

/** How recently a plan must have ended to be news. This covers a short downtime of the coordinator. */
const endedLatelyMs = hourMs;

/** Their success is not news: one command or file can cause one for each disk or share, and a script can change an option repeatedly. */
const routine: ReadonlySet<Goal['kind']> = new Set(['prepare-disk', 'set-shares', 'set-options']);

/** A finding that an outage can cause is due only after `causeMs`, and so are its consequences. */
export function findMatters(conclusions: Conclusions, now: number, causeMs = 0): Matter[] {
  const { plans, newFilesOf = () => null } = conclusions;
  const findings = conclusions.findings.map((each) =>
    each.countsSince === undefined ? each : { ...each, since: each.countsSince },
  );
  const brief = new Set(findings.filter(({ code, since }) => !hasLasted(code, now - since)).map(findingId));
  const isLasting = (finding: FindingName): boolean => !brief.has(findingId(finding));
  const isUnsure = causeMs > 0 && isSilenceOpen(conclusions);
  const awaitsCause = ({ code, since, causedBy }: ListedFinding): boolean =>
    causedBy === undefined && isRestartEffect(code) && (isUnsure || now - since < causeMs);
  const waiting = new Set(findings.filter(awaitsCause).map(findingId));
  const isDue = (finding: ListedFinding): boolean => {
    const { causedBy = [], consequences = [] } = finding;
    if ([finding, ...causedBy].some((each) => waiting.has(findingId(each)))) return false;
    // A finding may be recent while its consequences have lasted, and they are sent together.
    return isLasting(finding) || consequences.some((each) => each.severity !== 'info' && isLasting(each));
  };
  return [
    ...findings.flatMap((finding) => matterOfFinding(finding, isDue(finding))),
    ...plans.flatMap((record) => matterOfPlan(record, now, newFilesOf)),
  ];
}

export function matterId(finding: FindingName): string {
  return `finding ${findingId(finding)}`;
}

function matterOfFinding(finding: ListedFinding, isDue: boolean): Matter[] {
  const { code, severity, subject, sentence, remedy, command, since, mutedUntil, causedBy } = finding;
  const consequences = finding.consequences ?? [];
  // Failed plans are reported as plan events instead.
  if (code === 'plan-failed') return [];
  const following = consequences.slice(0, mostConsequences).map((each) => each.sentence);
  const news: News = {
    event: 'finding',
    severity,
    code,
    subject,
    sentence,
    remedy,
    ...(command !== undefined && { command }),
    ...(finding.isAutomatic && { isAutomatic: true }),
    at: since,
    place: `/findings?code=${code}`,
    ...(following.length > 0 && { consequences: following }),
    ...(causedBy !== undefined && { causedBy }),
  };
  const hush = finding.expected === undefined ? 'muted' : 'expected';
  return [{ id: matterId(finding), isDue, hush: mutedUntil === null ? null : hush, news }];
}

function matterOfPlan(record: PlanRecord, now: number, newFilesOf: NewFilesOf): Matter[] {
  const { plan, status, endedAt, message } = record;
  const { id, goal, writtenAt: at } = plan;
  const about = { code: goal.kind, subject: id, place: `/plans/${id}` };
  const purpose = describeGoal(goal);
  if (status === 'proposed') {
    if (now - at < waitingMs) return [];
    const because = plan.reasons.length === 0 ? '' : `, because ${plan.reasons[0]}`;
    const sentence = `a plan is pending approval: ${purpose}${because}${plan.steps.some(movesFiles) ? `. ${riskOfMoves}` : ''}`;
    const { risks } = plan;
    const what = risks.length > mostRisks ? `all its ${risks.length} risks` : 'it';
    const remedy = `See ${what} with: mortar plan show ${id}. Then: mortar plan approve ${id}, or mortar plan cancel ${id}.`;
    const news: News = {
      event: 'plan-waiting',
      severity: 'warning',
      ...about,
      sentence,
      remedy,
      at,
      ...(risks.length > 0 && { risks: risks.slice(0, mostRisks) }),
    };
    // Identified by its goal, so a plan that replaces another one because of changed numbers is not news.
    return [{ id: `waiting ${purpose}`, isDue: true, hush: null, news }];
  }
  if (endedAt === null || now - endedAt >= endedLatelyMs) return [];
  const growth = describeGrowth(record, newFilesOf);
  if (status === 'failed') {
    const sentence = `a plan has failed: ${purpose}: ${message ?? 'unknown reason'}${growth === null ? '' : `; ${growth}`}`;
    const remedy = `See what happened with: mortar plan show ${id}.`;
    const news: News = { event: 'plan-failed', severity: 'warning', ...about, sentence, remedy, at: endedAt };
    return [{ id: `failed ${id}`, isDue: true, hush: null, news }];
  }
  if (status !== 'done' || routine.has(goal.kind)) return [];
  const sentence = growth ?? `a plan has completed: ${purpose}`;
  const news: News = { event: 'plan-done', severity: 'info', ...about, sentence, remedy: null, at: endedAt };
  return [{ id: `done ${id}`, isDue: true, hush: null, news }];
}

/** Null unless the plan has expanded a volume. */
function describeGrowth(record: PlanRecord, newFilesOf: NewFilesOf): string | null {
  const { goal } = record.plan;
  const expansion = expansionOf(record);
  if (expansion === null || goal.kind !== 'grow') return null;
  const newFiles = newFilesOf(expansion);
  return `${describeExpansion(goal.volume, expansion)}${newFiles === null ? '' : `; ${newFiles}`}`;
}
