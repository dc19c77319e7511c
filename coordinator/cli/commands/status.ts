// `mortar status`: shows the whole cluster on one screen, whatever its size: findings, servers with problems, usage, and current plans with
// their remaining time.
import { counted } from '../../../shared/lib/counted.ts';
import { atTime } from '../../../shared/lib/time.ts';
import { causesAmong } from '../../../shared/model/findings/root-causes.ts';
import type { HealthView } from '../../api/views/health-view.ts';
import type { PlanSummary, PlanView } from '../../api/views/plan-view.ts';
import type { ServerSummary } from '../../api/views/server-view.ts';
import type { VolumeSummary } from '../../api/views/volume-view.ts';
import type { Client } from '../client.ts';
import { chooseItems } from '../list/choose.ts';
import { type List, renderList } from '../list/list.ts';
import type { MortarCommand } from '../mortar-command.ts';
import { describeNoVolumes } from '../no-volumes.ts';
import { printable } from '../table.ts';
import type { Terminal } from '../terminal.ts';
import { renderHealth, severityColours } from './health.ts';
import { renderMaintenance } from './maintenance.ts';
import { describeJob, planList, planPath } from './plans.ts';
import { serverList } from './servers.ts';
import { renderExpansions, volumeList } from './volumes.ts';

type OpenPlan = PlanSummary & Pick<PlanView, 'job'>;

interface Status {
  health: HealthView;
  servers: ServerSummary[];
  volumes: VolumeSummary[];
  /** Plans that have not ended. */
  plans: OpenPlan[];
}

/** Per list, so several lists fit on one screen. */
const mostLines = 12;
/** After the summary. The first ten lines of a terminal also show servers. */
const mostFindings = 3;

export function addStatusCommand(program: MortarCommand): void {
  program.apiCommand('status', 'Show a summary of the cluster').watchAction(async (run) => {
    run.show(await readStatus(run.client), (status) => renderStatus(status, run.terminal));
  });
}

export async function readStatus(client: Client): Promise<Status> {
  const [health, servers, volumes, plans] = await Promise.all([
    client.get('/v1/health'),
    client.list('/v1/servers'),
    client.list('/v1/volumes'),
    openPlans(client),
  ]);
  return { health, servers, volumes, plans };
}

/** Running plans come first. Their progress requires a separate request for each plan. */
async function openPlans(client: Client): Promise<OpenPlan[]> {
  const underWay = ['running', 'stopping', 'paused'] as const;
  const lists = await Promise.all(
    [...underWay, 'proposed'].map((status) => client.list('/v1/plans', { status })),
  );
  return await Promise.all(
    lists.flat().map(async (plan) => {
      if (plan.status === 'proposed') return { ...plan, job: null };
      return { ...plan, job: (await client.get(planPath(plan.id), { limit: 1 })).job };
    }),
  );
}

export function renderStatus({ health, servers, volumes, plans }: Status, terminal: Terminal): string {
  const parts = [
    `${renderHealth(health, terminal)}${renderOthers(health, terminal)}${health.maintenance === undefined ? '' : renderMaintenance(health.maintenance)}${renderGroup(health)}as of ${atTime(health.asOf)}\n`,
    renderMost(serverList, servers, troubleOf, terminal.width, 'server'),
    renderMost(
      { ...volumeList, empty: describeNoVolumes(volumeList, health) },
      volumes,
      needOf,
      terminal.width,
      'volume',
    ) + renderExpansions(volumes),
    ...(plans.length === 0 ? [] : [renderPlans(plans, terminal.width)]),
  ];
  return parts.join('\n');
}

function renderGroup({ coordinators }: HealthView): string {
  if (coordinators === undefined) return '';
  const members = coordinators.members.map(({ name, state, lag }) => {
    const behind = state === 'leader' || lag === null ? '' : `, lag ${lag}`;
    return `${printable(name)} (${state}${behind})`;
  });
  return `Coordinators: ${members.join(', ')}\n`;
}

function renderPlans(plans: readonly OpenPlan[], width: number | null): string {
  const shown = plans.slice(0, mostLines);
  const jobs = shown.flatMap(({ id, job }) => (job === null ? [] : [`${id}: ${describeJob(job)}\n`]));
  const rest = plans.length - shown.length;
  return `${renderList(planList, shown, width)}${jobs.join('')}${rest > 0 ? `${counted(rest, 'other plan')}: mortar plans\n` : ''}`;
}

/** Returns all findings except the first one if it is already the summary. A healthy cluster has another summary. */
function renderOthers({ status, findings, counts }: HealthView, { paint }: Terminal): string {
  if (findings.length === 0) return '';
  // A freeze explains why nothing is done about the others.
  const others = causesAmong(findings)
    .slice(status === 'ok' ? 0 : 1)
    .sort((a, b) => Number(b.code === 'changes-frozen') - Number(a.code === 'changes-frozen'));
  const lines = others
    .slice(0, mostFindings)
    .map(
      ({ severity, sentence }) =>
        `  - ${paint(severity, severityColours[severity])}: ${printable(sentence)}\n`,
    );
  const rest = others.length - lines.length + (counts.unlisted ?? 0);
  return `${lines.join('')}${rest > 0 ? `  - ${counted(rest, 'more finding')}\n` : ''}For remedies: mortar health\n`;
}

/** Renders a list, worst items first. A long one is reduced to those that `rankOf` gives more than 0, with the number of others. */
function renderMost<T>(
  list: List<T>,
  items: readonly T[],
  rankOf: (item: T) => number,
  width: number | null,
  what: 'server' | 'volume',
): string {
  const sorted = [...chooseItems(list, items, list, 0)].sort((a, b) => rankOf(b) - rankOf(a));
  if (items.length <= mostLines) return renderList(list, sorted, width);
  const shown = sorted.filter((item) => rankOf(item) > 0).slice(0, mostLines);
  const rest = `${counted(items.length - shown.length, `${shown.length === 0 ? '' : 'other '}${what}`)}: mortar ${what}s\n`;
  return shown.length === 0 ? rest : renderList(list, shown, width) + rest;
}

/** Disconnected peers have the lowest rank, because all servers miss an offline peer. */
function troubleOf({ isFresh, failedSections, peers, bricks }: ServerSummary): number {
  if (!isFresh) return 4;
  if (bricks?.up !== bricks?.total) return 3;
  if (failedSections.length > 0) return 2;
  return peers?.connected === peers?.total ? 0 : 1;
}

/** Volumes with unwritable files come first, then those with missing copies, then those that cannot grow. */
function needOf({ condition, decision }: VolumeSummary): number {
  if (condition?.kind === 'offline') return 5;
  if (condition?.kind !== 'healthy') return 4;
  if (decision === null || decision.kind === 'nothing-to-do') return 0;
  if (decision.kind === 'off') return 1;
  return decision.kind === 'no-room' || decision.kind === 'blocked' ? 3 : 2;
}
