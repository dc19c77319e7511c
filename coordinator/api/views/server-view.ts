// A server as the API returns it, PURE: its reported state and the age of each part.

import { type Static, Type } from 'typebox';
import { memoize } from '../../../shared/lib/memoize.ts';
import { PeerUuid, ServerName, Zone } from '../../../shared/model/names.ts';
import type { Brick } from '../../../shared/model/report/brick.ts';
import { Filesystem, isSilent, SilentFilesystem } from '../../../shared/model/report/filesystem.ts';
import { Peer } from '../../../shared/model/report/gluster.ts';
import { ListeningPort, NameResolution } from '../../../shared/model/report/network.ts';
import { type Report, type SectionName, sectionValues } from '../../../shared/model/report/report.ts';
import { hasFailed, seen } from '../../../shared/model/report/section.ts';
import { Nullable, OneOf } from '../../../shared/model/schema.ts';
import type { ClusterServer } from '../../core/cluster/cluster.ts';
import { slotsOfServer } from '../../core/cluster/cluster-index.ts';
import { roles } from '../../core/cluster/role.ts';
import { spaceOn } from '../../core/cluster/space/server-space.ts';
import { isInPool } from '../../core/goals/plan-pool.ts';
import { noTrouble, serverIn, type Trouble } from '../../core/health/trouble-by-server.ts';
import { runningPlans } from '../../core/plans/stored-plans.ts';
import type { Current } from '../../loop/current.ts';
import { countStates } from './brick-view.ts';
import { Amount, Count } from './page.ts';
import { isUsable, SlotView, viewSlots } from './slot-view.ts';
import { Standing, standing, withFindings, withNote } from './standing.ts';
import { ThinPoolView, viewThinPools } from './thin-pool-view.ts';

const sectionNames = Object.keys(sectionValues) as SectionName[];

export const SectionView = Type.Object({
  name: OneOf(sectionNames),
  kind: OneOf(['seen', 'failed']),
  /** Age of the last successful reading. Null if there was none. */
  seenAgeMs: Amount,
  /** Why the last reading failed. */
  problem: Nullable(Type.Object({ code: Type.String(), message: Type.String() })),
});
export type SectionView = Static<typeof SectionView>;

export const BrickCounts = Type.Object({ total: Count, up: Count, down: Count });

/** Of the filesystems with usable slots. */
export const SpaceView = Type.Object({
  sizeBytes: Type.Number(),
  freeBytes: Type.Number(),
  /** Free space of the fullest filesystem, including those of bricks outside slots. */
  leastFreePercent: Type.Number({ minimum: 0, maximum: 100 }),
});

const summary = {
  name: ServerName,
  standing: Standing,
  /** A client only mounts volumes: it has no glusterd, slots or bricks. */
  role: OneOf(roles),
  /** The location, outermost name first: `dc1/rack2`. */
  zone: Nullable(Zone),
  tags: Type.Array(Type.String()),
  /** Whether the report and the last beat are recent enough to act on. */
  isFresh: Type.Boolean(),
  /** Time since the server was last seen. */
  silentMs: Type.Number({ minimum: 0 }),
  reportAgeMs: Type.Number({ minimum: 0 }),
  beatAgeMs: Amount,
  agentVersion: Type.String(),
  /** The highest epoch that the server has accepted. */
  epoch: Nullable(Count),
  glusterVersion: Nullable(Type.String()),
  opVersion: Nullable(Type.Integer()),
  /** Other members of the pool, as this server sees them. Null while it is offline. */
  peers: Nullable(Type.Object({ total: Count, connected: Count })),
  slots: Nullable(Type.Object({ total: Count, usable: Count })),
  bricks: Nullable(BrickCounts),
  space: Nullable(SpaceView),
  /** Missing if none is reported. */
  thinPools: Type.Optional(Type.Array(ThinPoolView)),
  /** Findings about the server and its components, without muted ones. */
  findings: Type.Object({ critical: Count, warning: Count }),
  /** Parts of the report that could not be collected. */
  failedSections: Type.Array(OneOf(sectionNames)),
};

export const ServerSummary = Type.Object(summary);
export type ServerSummary = Static<typeof ServerSummary>;

export const ServerView = Type.Object({
  ...summary,
  peerUuid: Nullable(PeerUuid),
  sections: Type.Array(SectionView),
  /** The other members by name. Null if glusterd could not be read. */
  peerList: Nullable(Type.Array(Peer)),
  /** A filesystem that does not respond has an `error` instead of numbers. */
  filesystems: Nullable(Type.Array(Type.Union([Filesystem, SilentFilesystem]))),
  slotList: Nullable(Type.Array(SlotView)),
  names: Nullable(Type.Array(NameResolution)),
  ports: Nullable(Type.Array(ListeningPort)),
});
export type ServerView = Static<typeof ServerView>;

/** Returns one entry of the list of servers. `trouble` are the findings about the server. */
export function summarizeServer(
  server: ClusterServer,
  current: Current,
  trouble: Trouble = noTrouble,
): ServerSummary {
  const { cluster, now } = current;
  const { name, isFresh, gluster, state } = server;
  const { report, reportAt, beatAt } = state;
  const reportAgeMs = Math.max(0, now - reportAt);
  const beatAgeMs = beatAt === null ? null : Math.max(0, now - beatAt);
  const slots = seen(report.sections.slots);
  const peers = isFresh ? gluster?.peers : undefined;
  const thinPools = viewThinPools(server);
  return {
    name,
    standing: serverStanding(server, current),
    role: server.role,
    zone: server.zone,
    tags: [...server.tags],
    isFresh,
    silentMs: Math.min(reportAgeMs, beatAgeMs ?? reportAgeMs),
    reportAgeMs,
    beatAgeMs,
    agentVersion: report.agentVersion,
    epoch: report.epoch,
    glusterVersion: gluster?.version ?? null,
    opVersion: gluster?.opVersion ?? null,
    peers: peers ? { total: peers.length, connected: peers.filter((peer) => peer.isConnected).length } : null,
    slots: slots && { total: slots.length, usable: slotsOfServer(cluster, name).filter(isUsable).length },
    // Old data about bricks does not show their current state.
    bricks:
      report.sections.bricks.kind === 'failed'
        ? null
        : countBricks(isFresh ? server.bricks : server.bricks.map((brick) => ({ ...brick, isUp: null }))),
    space: spaceOn(cluster, [name]),
    ...(thinPools.length > 0 && { thinPools }),
    findings: trouble,
    failedSections: sectionNames.filter((section) => hasFailed(report.sections[section])),
  };
}

const findingsByServer = memoize((findings: Current['findings']) =>
  Map.groupBy(findings, ({ subject }) => serverIn(subject)),
);

const hasPool = memoize(({ servers }: Current['cluster']) => servers.some(isInPool));

export function serverStanding(server: ClusterServer, { state, cluster, findings }: Current): Standing {
  const { name, role, isFresh } = server;
  const word = isFresh ? 'online' : 'offline';
  const own = findingsByServer(findings).get(name) ?? [];
  const { maintenance } = state.intent;
  if (maintenance?.server === name) {
    const planned = standing(word, 'busy', {
      since: isFresh ? maintenance.startedAt : lastSeenAt(server),
      reason: maintenance.reason ?? 'no reason was given',
    });
    const unexpected = own.filter(({ expected }) => expected === undefined);
    return withFindings(withNote(planned, 'maintenance', 'busy'), unexpected);
  }
  if (isFresh && role === 'server' && !isInPool(server) && hasPool(cluster)) {
    const outside = standing(word, 'quiet', {
      reason: 'a new server joins the pool once it has a slot; otherwise, declare it',
    });
    return withFindings(withNote(outside, 'not in the pool', 'quiet'), own);
  }
  const retirement = runningPlans(state).find(
    ({ plan: { goal } }) => goal.kind === 'retire' && goal.server === name,
  );
  const noted = (base: Standing): Standing =>
    retirement ? withNote({ ...base, reason: `${retirement.plan.id} retires it` }, 'retiring', 'busy') : base;
  if (isFresh) return withFindings(noted(standing(word, 'good')), own);
  // The other findings follow from the outage.
  const muted = own.filter(({ mutedUntil }) => mutedUntil !== null);
  return withFindings(noted(standing(word, 'critical', { since: lastSeenAt(server) })), muted);
}

export function lastSeenAt({ state }: ClusterServer): number {
  return Math.max(state.reportAt, state.beatAt ?? 0);
}

export function viewServer(server: ClusterServer, current: Current, trouble?: Trouble): ServerView {
  const { sections } = server.state.report;
  const slots = slotsOfServer(current.cluster, server.name);
  return {
    ...summarizeServer(server, current, trouble),
    peerUuid: server.gluster?.uuid ?? null,
    sections: sectionNames.map((name) => viewSection(name, server, current.now)),
    peerList: server.gluster?.peers ?? null,
    filesystems:
      sections.filesystems.kind === 'failed'
        ? null
        : [...server.filesystems, ...(seen(sections.filesystems) ?? []).filter(isSilent)],
    slotList: sections.slots.kind === 'failed' ? null : viewSlots(slots, current),
    names: seen(sections.names),
    ports: seen(sections.ports),
  };
}

/** Counts the `bricks` that are up and down. The state of the others is unknown. */
export function countBricks(bricks: readonly Brick[]): Static<typeof BrickCounts> {
  const { up, down } = countStates(bricks);
  return { total: bricks.length, up, down };
}

function viewSection(name: SectionName, { state }: ClusterServer, now: number): SectionView {
  const section = state.report.sections[name];
  const seenAt = section.kind === 'seen' ? section.seenAt : section.lastSeenAt;
  return {
    name,
    kind: section.kind,
    seenAgeMs: seenAt === null ? null : ageOf(seenAt, state.report, state.reportAt, now),
    problem: section.kind === 'seen' ? null : { code: section.code, message: section.message },
  };
}

/**
 * Returns the age of a time on the agent's clock. It is compared only with the time of the report on the same clock; the time since then is
 * added.
 */
function ageOf(agentTime: number, report: Report, reportAt: number, now: number): number {
  return Math.max(0, report.sentAt - agentTime) + Math.max(0, now - reportAt);
}
