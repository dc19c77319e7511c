// The health of the cluster as the API returns it, PURE. The most severe finding determines the status.

import { type Static, Type } from 'typebox';
import { sortedByText } from '../../../shared/lib/compare-text.ts';
import { counted } from '../../../shared/lib/counted.ts';
import { type Finding, ListedFinding } from '../../../shared/model/findings/finding.ts';
import { causesAmong, fewOfEachCode } from '../../../shared/model/findings/root-causes.ts';
import { type Severity, severities } from '../../../shared/model/findings/severity.ts';
import { OneOf } from '../../../shared/model/schema.ts';
import { bricksOf, type Cluster, type ClusterVolume } from '../../core/cluster/cluster.ts';
import { openPlans } from '../../core/cluster/plan-index.ts';
import type { Role } from '../../core/cluster/role.ts';
import { hadTimeToReport, whyVolumesUnknown } from '../../core/cluster/unknown-volumes.ts';
import { listed } from '../../core/cluster/wording.ts';
import { awaitedHosts } from '../../core/health/awaited-servers.ts';
import { healthOf } from '../../core/health/health-of.ts';
import { conditionOf } from '../../core/health/volume-condition.ts';
import { poolWith } from '../../core/pool/pool.ts';
import type { Current } from '../../loop/current.ts';
import { countStates } from './brick-view.ts';
import { GroupView, viewGroup } from './group-view.ts';
import { MaintenanceView, viewMaintenance } from './maintenance-view.ts';
import { Count, keyOfParts } from './page.ts';
import { isUsable } from './slot-view.ts';
import { ifFresh, Standing, standing, withFindings, withNote } from './standing.ts';

/** The response has only this many findings. `/v1/findings` returns all of them. */
const shownFindings = 50;

export const HealthView = Type.Object({
  status: OneOf(['ok', 'warning', 'critical']),
  standing: Standing,
  /** One sentence. */
  summary: Type.String(),
  /** Most severe first, at most 50, without muted ones. The first causes of each code are preferred. `counts` includes all findings that are not muted. */
  findings: Type.Array(ListedFinding),
  counts: Type.Object({
    servers: Type.Object({ total: Count, fresh: Count }),
    /** Hosts with an agent that only mount volumes. */
    clients: Type.Object({ total: Count, fresh: Count }),
    volumes: Count,
    slots: Type.Object({ total: Count, usable: Count }),
    bricks: Type.Object({ total: Count, up: Count, down: Count, unknown: Count }),
    plans: Type.Object({ proposed: Count, running: Count }),
    findings: Type.Object({ critical: Count, warning: Count, info: Count }),
    /** The number of critical findings and warnings in these counts that are consequences of another finding. */
    consequences: Count,
    /** Muted findings, which are not in the list or the other counts. */
    muted: Count,
    /** Causes that do not fit into the list. Missing if all do. */
    unlisted: Type.Optional(Count),
  }),
  /** Why volumes may be missing in the counts and lists. Missing if all are known. */
  volumesUnknown: Type.Optional(Type.String()),
  /** The first servers that had no time to report since the coordinator started. The status is not `ok` until they have. Missing if there are none. */
  awaitedServers: Type.Optional(Type.Array(Type.String())),
  /** The current maintenance. Missing if there is none. */
  maintenance: Type.Optional(MaintenanceView),
  /** Missing for a single coordinator. */
  coordinators: Type.Optional(GroupView),
  /** ms since 1970 by the coordinator's clock. */
  asOf: Count,
  epoch: Count,
});
export type HealthView = Static<typeof HealthView>;

/** Returns the health without muted findings. While servers are awaited, or none is online, the state is unknown, which does not count as "ok". */
export function viewHealth(current: Current): HealthView {
  const open = current.findings.filter(({ mutedUntil }) => mutedUntil === null);
  const counts = countAll(current, open);
  const health = healthOf(open);
  const knowsNothing = counts.servers.total === 0 || (health === 'ok' && counts.servers.fresh === 0);
  const awaited = findAwaited(current);
  const maintenance = viewMaintenance(current);
  const findings = sortedByText(open, findingKey);
  const causes = causesAmong(findings);
  const shown = new Set(new Set([...fewOfEachCode(causes), ...findings]).values().take(shownFindings));
  const unlisted = causes.filter((cause) => !shown.has(cause)).length;
  const { cluster } = current;
  const { group } = current.state.own;
  const volumesUnknown =
    cluster.servers
      .values()
      .map((server) => whyVolumesUnknown(cluster, server))
      .find((why) => why !== null) ?? whyNoneKnown(cluster);
  const status = health === 'ok' && (knowsNothing || awaited.length > 0) ? 'warning' : health;
  return {
    status,
    standing: clusterStanding(current, status, counts),
    summary: knowsNothing ? 'No agent has reported yet.' : summarize(counts, findings[0], awaited, cluster),
    ...(awaited.length > 0 && { awaitedServers: awaited.slice(0, shownFindings) }),
    findings: findings.filter((finding) => shown.has(finding)),
    counts: { ...counts, ...(unlisted > 0 && { unlisted }) },
    ...(volumesUnknown === null ? {} : { volumesUnknown }),
    ...(maintenance === null ? {} : { maintenance }),
    ...(group && { coordinators: viewGroup(group) }),
    asOf: current.now,
    epoch: current.state.epoch,
  };
}

const statusWords = { ok: 'Healthy', warning: 'Warning', critical: 'Critical' } as const;

function clusterStanding(
  { state, cluster, findings }: Current,
  status: HealthView['status'],
  counts: HealthView['counts'],
): Standing {
  // Without findings, the health is only a warning because no server is online, or some are awaited.
  const isUnknown = status !== 'ok' && counts.findings.critical + counts.findings.warning === 0;
  const unknown = counts.servers.fresh === 0 ? 'No data' : 'Waiting for servers';
  const base = standing(isUnknown ? unknown : statusWords[status], status === 'ok' ? 'good' : status);
  const { maintenance } = state.intent;
  const unexpected = findings.filter(({ expected }) => expected === undefined);
  const planned = maintenance === undefined ? base : withNote(base, 'maintenance', 'busy');
  const expected = findings.length - unexpected.length;
  const found = withFindings(
    expected === 0 ? planned : withNote(planned, `${expected} expected`, 'busy'),
    unexpected,
  );
  if (found.severity !== 'good') return found;
  // Findings follow later than the states of servers and volumes.
  const isUnwell = (volume: ClusterVolume) => (conditionOf(volume)?.kind ?? 'healthy') !== 'healthy';
  const unwell = cluster.volumes.filter(isUnwell).length;
  const noted =
    unwell === 0 ? found : withNote(found, `${counted(unwell, 'volume')} not fully online`, 'quiet');
  return ifFresh(counts.servers.fresh === counts.servers.total, noted);
}

/** Without its cache, the coordinator knows them only as peers of others. The absence of a server in maintenance is no surprise. */
function findAwaited({ state, cluster, findings, now }: Current): string[] {
  if (!state.own.bus.isThere) return [];
  const known = awaitedHosts(state, cluster).flatMap(({ name, role }) => (role === 'server' ? name : []));
  const isEarly = (code: string) =>
    code === 'server-silent' || (code === 'peer-without-agent' && !hadTimeToReport(state, now));
  // In their grace period, these are only notices.
  const unheard = findings.flatMap(({ code, severity, subject, mutedUntil }) =>
    isEarly(code) && severity === 'info' && mutedUntil === null ? subject : [],
  );
  const dead = new Set(findings.flatMap(({ code, subject }) => (code === 'server-dead' ? subject : [])));
  // The findings are those of the last activation, which may be older than the first report.
  const first = hadTimeToReport(state, now) ? null : cluster.servers.find(({ gluster }) => gluster)?.gluster;
  const unjudged = (first ? poolWith(cluster, first.uuid) : []).flatMap(({ name, server }) =>
    server === null && !findings.some(({ subject }) => subject === name) ? name : [],
  );
  return [...new Set([...known, ...unheard, ...unjudged])].filter(
    (name) => name !== state.intent.maintenance?.server && !dead.has(name),
  );
}

/** The last report of an offline server can have bricks without their volumes. */
function whyNoneKnown({ servers, volumes }: Cluster): string | null {
  const holder =
    volumes.length === 0
      ? servers.find(({ gluster, bricks }) => gluster === null && bricks.length > 0)
      : undefined;
  return holder === undefined ? null : `${holder.name} has bricks, but has not reported their volumes`;
}

/** Returns a sort key: most severe first, causes before their consequences, then by code and subject. */
export function findingKey({
  code,
  severity,
  subject,
  sentence,
  causedBy,
}: Omit<Finding, 'cause' | 'remedy'>): string {
  const rank = String(severities.length - severities.indexOf(severity));
  return keyOfParts(rank, causedBy === undefined ? 'cause' : 'consequence', code, subject, sentence);
}

function summarize(
  counts: HealthView['counts'],
  worst: Finding | undefined,
  awaited: readonly string[],
  { volumes }: Cluster,
): string {
  const { critical, warning } = counts.findings;
  const waiting = `waiting for ${listed(awaited)} to report`;
  if (worst === undefined || critical + warning === 0) {
    if (awaited.length > 0) return `The coordinator is still ${waiting}.`;
    const clients = counts.clients.total === 0 ? '' : `${counted(counts.clients.fresh, 'client')}, `;
    const some = (part: number, total: number, noun: string): string =>
      `${part === total ? '' : `${part} of `}${counted(total, noun)}`;
    const bricks = some(counts.bricks.up, counts.bricks.total, 'brick');
    const stopped = volumes.filter(({ volume }) => volume.status !== 'started').length;
    const idle = stopped === 0 ? '' : ` (${stopped} not started)`;
    return `Healthy: ${some(counts.servers.fresh, counts.servers.total, 'server')}, ${clients}${counted(counts.volumes, 'volume')}${idle}, ${bricks} up.`;
  }
  const others = critical + warning - counts.consequences - 1;
  const sentence = awaited.length === 0 ? worst.sentence : `${worst.sentence}; still ${waiting}`;
  return others <= 0 ? sentence : `${sentence} (other findings: ${others})`;
}

function countMachines({ servers }: Cluster, role: Role): { total: number; fresh: number } {
  const machines = servers.filter((server) => server.role === role);
  return { total: machines.length, fresh: machines.filter(({ isFresh }) => isFresh).length };
}

function countAll({ state, cluster, findings }: Current, open: readonly Finding[]): HealthView['counts'] {
  const bricks = cluster.volumes.flatMap(bricksOf);
  const plans = openPlans(state);
  const bySeverity = (severity: Severity) => open.filter((finding) => finding.severity === severity).length;
  return {
    servers: countMachines(cluster, 'server'),
    clients: countMachines(cluster, 'client'),
    volumes: cluster.volumes.length,
    slots: {
      total: cluster.slots.length,
      usable: cluster.slots.filter(isUsable).length,
    },
    bricks: { total: bricks.length, ...countStates(bricks) },
    plans: {
      proposed: plans.filter((record) => record.status === 'proposed').length,
      running: plans.filter((record) => record.status === 'running').length,
    },
    findings: { critical: bySeverity('critical'), warning: bySeverity('warning'), info: bySeverity('info') },
    consequences: open.filter(({ severity, causedBy }) => severity !== 'info' && causedBy !== undefined)
      .length,
    muted: findings.length - open.length,
  };
}
