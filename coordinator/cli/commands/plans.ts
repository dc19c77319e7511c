// `mortar plans [ID]`: lists the plans, or shows one with its events.

import { formatDuration } from '../../../shared/lib/duration.ts';
import { atTime } from '../../../shared/lib/time.ts';
import { finerStatuses, planStatuses, planWords } from '../../../shared/model/plan/plan-statuses.ts';
import type { PlanSummary, PlanView } from '../../api/views/plan-view.ts';
import { labelOf } from '../../columns/field.ts';
import { growthOf, hasSizes, planFields } from '../../columns/plans.ts';
import { gauge, ordinal, size } from '../../columns/wording.ts';
import type { List } from '../list/list.ts';
import type { MortarCommand } from '../mortar-command.ts';
import { renderDetails } from '../render-guidance.ts';
import { renderRisks } from '../render-risks.ts';
import { renderStakes } from '../render-stakes.ts';
import type { Run } from '../run.ts';
import { printable, renderTable } from '../table.ts';
import { renderBalance } from './balance.ts';
import type { JournalEntry } from './journal.ts';

type Job = NonNullable<PlanView['job']>;

interface Wanted {
  volume?: string;
  status?: string;
}

export function addPlanList(parent: MortarCommand, usage = 'plans [plan]'): void {
  parent
    .listCommand(usage, 'List plans, or show one with its steps and events')
    .option('--volume <name>', 'Only this volume')
    .option('--status <status>', `Only this status: ${[...planStatuses, ...finerStatuses].join(', ')}`)
    .watchAction(async (run, id: string | undefined, options: Wanted) => {
      if (id !== undefined) return await showPlan(run, id);
      const { volume } = options;
      // The API only knows the words of its own.
      const shown = options.status?.toLowerCase();
      const status = planStatuses.find((each) => planWords[each] === shown) ?? options.status;
      const list = status === undefined ? planList : { ...planList, empty: 'No plans with this status.\n' };
      await run.showAll('/v1/plans', list, { volume, status });
    });
}

export async function showPlan(run: Run, id: string): Promise<void> {
  run.show(await run.client.get(planPath(id), { limit: 500 }), renderPlan);
}

export function planPath(id: string): `/v1/plans/${string}` {
  return `/v1/plans/${encodeURIComponent(id)}`;
}

export const planList: List<PlanSummary> = {
  fields: planFields,
  empty: 'No plans.\n',
};

/** Returns a plan with its status in one line. */
export function planLine({ id, standing, purpose, ...plan }: PlanSummary): string {
  const work =
    ['pausing', 'done'].includes(standing.word) && standing.severity === 'warning'
      ? `: ${printable(standing.reason ?? '')}`
      : '';
  return `${id}: ${labelOf(standing)} (${purpose}${hasSizes(plan) ? `, ${growthOf(plan)}` : ''})${work}\n`;
}

/** Returns `step 8 is in progress: ` with its progress. */
export function describeJob(job: Job): string {
  return `step ${ordinal(job.stepIndex)} is in progress: ${progressOf(job)}`;
}

/** Returns `[###-------]  25% 1204 files and 3.2 GiB moved, 40 MiB/s, about 12 m left`. */
export function progressOf({ files, bytes, pending, share, bytesPerSecond, timeLeftMs }: Job): string {
  const parts = [
    timeLeftMs === null ? null : `about ${formatDuration(timeLeftMs)} left`,
    bytes === null ? null : `${files === null ? '' : `${files} files and `}${size(bytes)} moved`,
    bytesPerSecond === null ? null : `${size(bytesPerSecond)}/s`,
    pending === null ? null : `${pending} pending heals`,
  ];
  const done = share === null ? '' : `${gauge(Math.floor(100 * share))} `;
  const known = parts.filter((part) => part !== null).join(', ');
  return `${done}${known || 'no progress data yet'}`;
}

/** Returns `stopping since 2026-11-21 10:00:00`. */
function describeStatus({ status, standing, stoppingSince }: PlanSummary): string {
  return status === 'stopping' && stoppingSince !== null
    ? `${labelOf(standing)} since ${atTime(stoppingSince)}`
    : labelOf(standing);
}

function describeApproval({ id, status, approvedBy, obstacle }: PlanView): string {
  if (approvedBy !== null) return `by ${approvedBy}`;
  if (status !== 'proposed') return 'no';
  return obstacle === null ? `not yet; to approve it: mortar plan approve ${id}` : 'not yet';
}

function renderPlan(plan: PlanView, width: number | null): string {
  const head = [
    `${plan.id}: ${plan.purpose}, ${describeStatus(plan)}${plan.standing.reason === null ? '' : ` (${plan.standing.reason})`}`,
    ...(hasSizes(plan)
      ? [`size: ${growthOf(plan)}, bricks: ${plan.before.bricks} → ${plan.after.bricks}`]
      : []),
    ...plan.reasons.map((reason) => `reason: ${reason}`),
    ...(plan.job === null ? [] : [describeJob(plan.job)]),
  ];
  const approval = [
    `approved: ${describeApproval(plan)}`,
    ...(plan.status === 'proposed' ? [`hash: ${plan.hash} (for mortar plan approve --hash)`] : []),
  ];
  const steps = renderTable(
    [
      { title: 'STEP', align: 'right' },
      { title: 'STATUS' },
      { title: 'ATTEMPTS', align: 'right' },
      { title: 'ACTION', isText: true },
      { title: 'MESSAGE', isText: true },
    ],
    plan.steps.map(({ index, description, progress, standing }) => [
      ordinal(index),
      standing.word,
      String(progress.attempts),
      description,
      standing.reason ?? '-',
    ]),
    width,
  );
  const balance = plan.balance == null ? '' : `${renderBalance(plan.balance, width)}\n`;
  const tables = [...renderDetails(plan.details, width), steps].join('\n');
  const lines = (texts: readonly string[]): string => texts.map((text) => `${printable(text)}\n`).join('');
  return `${lines(head)}${renderStakes(plan.stakes)}${renderRisks(plan.risks, plan.caveats)}${lines(approval)}\n${balance}${tables}\n${renderJournal(plan, width)}`;
}

function renderJournal({ id, journal, writtenAt }: PlanView, width: number | null): string {
  const row = ({ at, event, message }: JournalEntry) => [
    atTime(at),
    `+${formatDuration(Math.max(0, at - writtenAt))}`,
    event,
    message,
  ];
  const table = renderTable(
    [
      { title: 'WHEN' },
      { title: 'AFTER', align: 'right' },
      { title: 'EVENT' },
      { title: 'MESSAGE', isText: true },
    ],
    journal.items.map(row),
    width,
  );
  return journal.next === null
    ? table
    : `${table}For the newest events: mortar journal --plan ${id} --limit 500\n`;
}
