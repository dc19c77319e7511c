// The current maintenance as the API returns it, PURE: what it waits for, its effects, and the findings that it explains.
import { type Static, Type } from 'typebox';
import { atTime } from '../../../shared/lib/time.ts';
import { Consequence } from '../../../shared/model/findings/finding.ts';
import { Maintenance, maintenancePhases } from '../../../shared/model/maintenance.ts';
import { ServerName } from '../../../shared/model/names.ts';
import { OneOf } from '../../../shared/model/schema.ts';
import { type Cluster, type ClusterServer, serverNamed } from '../../core/cluster/cluster.ts';
import type { State } from '../../core/cluster/state.ts';
import { type Progress, progressOf } from '../../core/maintenance/follow-maintenance.ts';
import { foreseeOutage, foreseeWarnings } from '../../core/maintenance/foresee-outage.ts';
import type { Current } from '../../loop/current.ts';
import { lastSeenAt } from './server-view.ts';

const { startedAt, endsAt, reason, by, next, total } = Maintenance.properties;
const sentences = Type.Array(Type.String());

export const OutageView = Type.Object({
  server: ServerName,
  /** Whether the server can go offline now without making any file unavailable. */
  isSafe: Type.Boolean(),
  /** Why the server must not go offline, one sentence each. */
  obstacles: sentences,
  /** The effects of its absence on volumes and clients. */
  effects: sentences,
});
export type OutageView = Static<typeof OutageView>;

export const MaintenanceView = Type.Object({
  server: ServerName,
  phase: OneOf(maintenancePhases, {
    description:
      '`waiting`: it must not go offline yet; `ready`: it can go offline; `offline`; `returning`: it is online again, or its work is done',
  }),
  sentence: Type.String(),
  /** What the maintenance waits for, one sentence each. */
  reasons: sentences,
  /** The effects of its absence on volumes and clients. Empty while the server is offline. */
  effects: sentences,
  /** Those of them that go beyond degraded volumes. */
  warnings: Type.Optional(sentences),
  /** Whether the server has been seen offline in this maintenance. */
  wasOffline: Type.Optional(Type.Boolean()),
  /** Whether its agent reports now. */
  isOnline: Type.Optional(Type.Boolean()),
  /** `next` are the remaining servers, `total` is the number at the start. */
  startedAt,
  endsAt,
  reason,
  by,
  next,
  total,
  /** Findings caused by the maintenance. They are muted until it ends. */
  findings: Type.Array(Consequence),
});
export type MaintenanceView = Static<typeof MaintenanceView>;

/** Returns null if no server is in maintenance. */
export function viewMaintenance({ state, cluster, findings }: Current): MaintenanceView | null {
  const { maintenance } = state.intent;
  if (maintenance === undefined) return null;
  const { server, startedAt, endsAt, reason, by, next, total } = maintenance;
  const progress = progressOf(state, cluster, maintenance);
  const isUp = progress.phase === 'waiting' || progress.phase === 'ready';
  const found = serverNamed(cluster, server);
  return {
    server,
    phase: progress.phase,
    sentence: describe(maintenance, progress, found),
    reasons: [...progress.reasons],
    effects: isUp ? viewOutage(state, cluster, server).effects : [],
    warnings: isUp && found !== undefined ? foreseeWarnings(state, cluster, found) : [],
    wasOffline: maintenance.leftAt !== null,
    isOnline: found?.isFresh === true,
    startedAt,
    endsAt,
    reason,
    by,
    next,
    total,
    findings: findings
      .filter(({ expected }) => expected !== undefined)
      .map(({ code, severity, subject, sentence }) => ({ code, severity, subject, sentence })),
  };
}

/** Returns the effects of taking the server offline now. An unknown server has none. */
export function viewOutage(state: State, cluster: Cluster, name: ServerName): OutageView {
  const server = serverNamed(cluster, name);
  const { obstacles, effects } =
    server === undefined ? { obstacles: [], effects: [] } : foreseeOutage(state, cluster, server);
  return {
    server: name,
    isSafe: obstacles.length === 0,
    obstacles: [...obstacles],
    effects: [...effects],
  };
}

function describe(
  { server, leftAt, startedAt }: Maintenance,
  { phase, reasons }: Progress,
  found: ClusterServer | undefined,
): string {
  switch (phase) {
    case 'waiting':
      return `${server} must not go offline yet: ${reasons[0]}`;
    case 'ready':
      return `${server} can go offline now`;
    case 'offline':
      return `${server} has been offline since ${atTime(found ? lastSeenAt(found) : (leftAt ?? startedAt))}`;
    case 'returning':
      if (!found?.isFresh) return `${server} is not ready yet: ${reasons[0]}`;
      // It may be about to shut down.
      if (leftAt === null && reasons.length === 0)
        return `the work on ${server} is done; the maintenance ends if it stays healthy for two minutes`;
      return reasons.length === 0
        ? `${server} is online and healed; the maintenance ends if it stays so for a minute`
        : `${server} is online and not ready yet: ${reasons[0]}`;
  }
}
