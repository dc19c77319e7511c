// Prometheus metrics of the cluster, PURE. Labels only name objects, such as servers, bricks and open plans, never texts, times
// or users. This limits the number of series.

import type { Notified } from '../../../shared/model/findings/notification.ts';
import { reaches } from '../../../shared/model/mesh/view.ts';
import type { PlanRecord } from '../../../shared/model/plan/plan.ts';
import type { Volume } from '../../../shared/model/volume/volume.ts';
import type { Cluster } from '../../core/cluster/cluster.ts';
import {
  bricksOf,
  type ClusterBrick,
  type ClusterServer,
  type ClusterSlot,
  type ClusterVolume,
  type Subvolume,
} from '../../core/cluster/cluster.ts';
import { openPlans } from '../../core/cluster/plan-index.ts';
import { sessionsOf, type VolumeReplica } from '../../core/cluster/volume-sessions.ts';
import { type CopyCount, countCopies } from '../../core/gates/count-copies.ts';
import { conditionOf } from '../../core/health/volume-condition.ts';
import { policyOf } from '../../core/plans/policy-of.ts';
import type { Current } from '../../loop/current.ts';
import { exposeDirectoryQuotas } from './directory-quota-view.ts';
import { exposeGauges, type Gauge, info, seconds } from './expose-gauges.ts';
import { type FullAt, viewForecast } from './forecast-view.ts';
import { exposeGroup } from './group-metrics.ts';
import { viewHealth } from './health-view.ts';
import { exposeLoad } from './load-metrics.ts';
import { exposeScrubs } from './scrub-view.ts';
import { viewShares } from './share-view.ts';
import { type ThinPoolView, viewThinPools } from './thin-pool-view.ts';

const serverGauges: Record<string, Gauge<ClusterServer>> = {
  mortar_server_fresh: ['Whether the server is online, with recent data', ({ isFresh }) => isFresh],
  mortar_server_heard_timestamp_seconds: [
    'Time of the last message',
    ({ state }) => seconds(Math.max(state.reportAt, state.beatAt ?? 0)),
  ],
};

const slotGauges: Record<string, Gauge<ClusterSlot>> = {
  mortar_slot_usable: ['Whether bricks can be placed on the slot', ({ slot }) => slot.problem === null],
  mortar_slot_size_bytes: ['Size of its filesystem', ({ filesystem }) => filesystem?.sizeBytes ?? null],
  mortar_slot_free_bytes: ['Free space on its filesystem', ({ filesystem }) => filesystem?.freeBytes ?? null],
};

const thinPoolGauges: Record<string, Gauge<ThinPoolView>> = {
  mortar_thin_pool_writable: [
    'Whether the thin pool takes writes',
    ({ mode }) => (mode === 'unknown' ? null : mode === 'writable'),
  ],
  mortar_thin_pool_size_bytes: ['Size of its data', (pool) => pool.sizeBytes],
  mortar_thin_pool_free_bytes: ['Free space for data', (pool) => pool.freeBytes],
  mortar_thin_pool_metadata_size_bytes: ['Size of its metadata', (pool) => pool.metadataSizeBytes],
  mortar_thin_pool_metadata_free_bytes: ['Free space for metadata', (pool) => pool.metadataFreeBytes],
  mortar_thin_pool_group_free_bytes: ['Free space in its volume group', (pool) => pool.groupFreeBytes],
};

/** A part of a volume together with the volume. */
type Of<T> = readonly [volume: Volume, part: T];

const brickGauges: Record<string, Gauge<Of<ClusterBrick>>> = {
  mortar_brick_up: ['Whether the brick process runs', ([, { isUp }]) => isUp],
  mortar_brick_pending_heals: ['Pending heals', ([, { seen }]) => seen?.pendingHeals ?? null],
};

const subvolumeGauges: Record<string, Gauge<Of<Subvolume>>> = {
  mortar_subvolume_size_bytes: ['Usable size of the subvolume', ([, { sizeBytes }]) => sizeBytes],
  mortar_subvolume_free_bytes: ['Free space for clients', ([, { freeBytes }]) => freeBytes],
};

const copyGauges: Record<string, Gauge<Of<CopyCount & { readonly index: number }>>> = {
  mortar_subvolume_copies: ['Bricks that are proved copies', ([, { proved }]) => proved.length],
  mortar_subvolume_readable: ['Whether clients can read', ([, { canRead }]) => canRead],
  mortar_subvolume_writable: ['Whether clients can write', ([, { canWrite }]) => canWrite],
  mortar_subvolume_rebuilt_ratio: ['Progress of a rebuild, from 0 to 1', ([, count]) => count.rebuiltShare],
};

const volumeGauges: Record<string, Gauge<ClusterVolume>> = {
  mortar_volume_started: ['Whether the volume is started', ({ volume }) => volume.status === 'started'],
  mortar_volume_degraded: ['Whether a subvolume lacks a proved copy', isDegraded],
  mortar_volume_consistent: [
    'Whether all servers have the same configuration of the volume',
    ({ isConsistent }) => isConsistent,
  ],
  mortar_volume_size_bytes: ['Size of the volume as mounted', ({ mounted }) => mounted?.sizeBytes ?? null],
  mortar_volume_free_bytes: [
    'Free space for clients, limited by the fullest subvolume',
    ({ mounted }) => mounted?.freeBytes ?? null,
  ],
  mortar_volume_quota_limit_bytes: [
    'Quota on the root of the volume; missing if none is set',
    ({ quota }) => (quota.kind === 'set' ? quota.limitBytes : null),
  ],
  mortar_volume_quota_used_bytes: [
    'Used part of the quota on the root of the volume',
    ({ quota }) => (quota.kind === 'set' ? quota.usedBytes : null),
  ],
};

function isDegraded(volume: ClusterVolume): boolean | null {
  const kind = conditionOf(volume)?.kind ?? 'unknown';
  return kind === 'unknown' ? null : kind !== 'healthy';
}

const planGauges: Record<string, Gauge<PlanRecord>> = {
  mortar_plan_written_timestamp_seconds: [
    'Creation time of an open plan',
    ({ plan }) => seconds(plan.writtenAt),
  ],
  mortar_plan_steps: ['Number of steps of an open plan', ({ steps }) => steps.length],
  mortar_plan_steps_done: [
    'Completed steps of an open plan',
    ({ steps }) => steps.filter(({ status }) => status === 'done').length,
  ],
};

const notifiedGauges: Record<string, Gauge<Notified>> = {
  mortar_notifications_waiting: ['Notifications pending delivery to the target', ({ waiting }) => waiting],
  mortar_notifications_delivered_total: [
    'Notifications delivered to the target',
    ({ delivered }) => delivered,
  ],
  mortar_notifications_failures_total: ['Failed delivery attempts', ({ failures }) => failures],
  mortar_notifications_dropped_total: ['Notifications dropped without delivery', ({ dropped }) => dropped],
};

/** Yields the metrics of the cluster in the Prometheus text format, in parts, because all of them take long with thousands of bricks. */
export function* exposeCluster(current: Current): Generator<string> {
  const { state, cluster, findings, decisions } = current;
  const health = viewHealth(current);
  const bricks = cluster.volumes.flatMap((each) =>
    bricksOf(each).map((brick): Of<ClusterBrick> => [each.volume, brick]),
  );
  const subvolumes = cluster.volumes.flatMap(({ volume, subvolumes }) =>
    subvolumes.map((subvolume): Of<Subvolume> => [volume, subvolume]),
  );
  const ofSubvolume = ([volume, { index }]: Of<{ index: number }>) => ({
    volume: volume.name,
    subvolume: index,
  });
  const forecasts = cluster.volumes.map((each) => viewForecast(current, each));
  const boundsOf = (fullAt: FullAt | null, labels: Record<string, string | number>) =>
    Object.entries(fullAt ?? {}).map(([bound, at]) => ({ labels: { ...labels, bound }, at }));
  const subvolumeEnds = forecasts.flatMap(({ volume, subvolumes }) =>
    subvolumes.flatMap(({ index, fullAt }) => boundsOf(fullAt, { volume, subvolume: index })),
  );
  const volumeEnds = forecasts.flatMap(({ volume, outOfSpace }) => boundsOf(outOfSpace.fullAt, { volume }));
  const readings = cluster.servers.flatMap(({ view }) => [...(view?.readings.values() ?? [])]);
  const open = openPlans(state);
  const heeded = findings.filter(({ mutedUntil }) => mutedUntil === null);
  const found = [...Map.groupBy(heeded, ({ code, severity }) => `${code} ${severity}`).values()];
  const one = [null];
  yield exposeGauges(['ok', 'warning', 'critical'] as const, (status) => ({ status }), {
    mortar_health: ['Health of the cluster: 1 for the current status', (status) => status === health.status],
  });
  yield exposeGauges(
    found,
    ([finding]) => ({ code: finding?.code ?? '', severity: finding?.severity ?? '' }),
    {
      mortar_findings: ['Findings with the code that are not muted', (same) => same.length],
      mortar_findings_caused: [
        'Of these, findings caused by another one',
        (same) => same.filter(({ causedBy }) => causedBy !== undefined).length,
      ],
    },
  );
  yield exposeGauges(one, () => ({}), {
    mortar_frozen: ['Whether the cluster is frozen', () => state.intent.isFrozen],
    mortar_epoch: ['Epoch, which increases whenever a coordinator takes over', () => state.epoch],
  });
  if (state.own.group !== undefined) yield exposeGroup(state.own.group);
  yield exposeGauges(state.notified, ({ name }) => ({ target: name }), notifiedGauges);
  yield exposeGauges(cluster.servers, ({ name, role }) => ({ server: name, role }), serverGauges);
  yield exposeGauges(
    cluster.servers,
    ({ name, zone, state, gluster }) => ({
      server: name,
      zone: zone ?? '',
      agent_version: state.report.agentVersion,
      gluster_version: gluster?.version ?? '',
    }),
    { mortar_server_info: info('Zone and versions of the server') },
  );
  const pools = cluster.servers.flatMap(viewThinPools);
  yield exposeGauges(pools, ({ server, name }) => ({ server, pool: name }), thinPoolGauges);
  yield exposeGauges(cluster.slots, ({ server, slot }) => ({ server, path: slot.path }), slotGauges);
  yield exposeGauges(
    bricks,
    ([volume, { brick }]) => ({ volume: volume.name, server: brick.host, path: brick.path }),
    brickGauges,
  );
  yield exposeGauges(subvolumes, ofSubvolume, subvolumeGauges);
  const counts = subvolumes
    .filter(([{ status }]) => status === 'started')
    .map(([volume, { index, bricks }]) => [volume, { index, ...countCopies(volume, bricks) }] as const);
  yield exposeGauges(counts, ofSubvolume, copyGauges);
  // Another label on the series above would interrupt their history, and break the joins of users.
  yield exposeGauges(subvolumes, (each) => ({ ...ofSubvolume(each), number: each[1].index + 1 }), {
    mortar_subvolume_info: info(
      'The label subvolume counts from 0 like GlusterFS, and number from 1 like commands and findings',
    ),
  });
  yield exposeGauges(volumeEnds, ({ labels }) => labels, {
    mortar_volume_full_timestamp_seconds: [
      'Forecast time when the volume, one of its subvolumes or its quota will be full: early, likely and late',
      ({ at }) => seconds(at),
    ],
  });
  yield exposeGauges(subvolumeEnds, ({ labels }) => labels, {
    mortar_subvolume_full_timestamp_seconds: [
      'Forecast time when it will be full: earliest (early), most likely (likely), latest (late)',
      ({ at }) => seconds(at),
    ],
  });
  yield exposeGauges(cluster.volumes, ({ volume }) => ({ volume: volume.name }), volumeGauges);
  yield exposeGauges(
    cluster.volumes,
    ({ volume }) => ({
      volume: volume.name,
      kind: volume.kind,
      mode: policyOf(state, volume.name).mode,
      decision: decisions.find((decision) => decision.volume === volume.name)?.kind ?? '',
    }),
    { mortar_volume_info: info('Kind, policy mode and current decision of the volume') },
  );
  yield exposeGauges(
    open,
    ({ plan, status }) => ({ plan: plan.id, goal: plan.goal.kind, status }),
    planGauges,
  );
  yield exposeShares(current);
  yield exposeDirectoryQuotas(current);
  yield* exposeReplicas(cluster);
  yield exposeScrubs(current);
  yield* exposeLoad(current);
  yield exposeGauges(reaches, (reach) => ({ reach }), {
    mortar_mesh_paths: [
      'Probes between servers, by their last result',
      (reach) => readings.filter((reading) => reading.reach === reach).length,
    ],
  });
}

/** Prometheus metrics of geo-replication sessions. */
export function* exposeReplicas({ volumes, now }: Cluster): Generator<string> {
  const sessions = volumes.flatMap((each) =>
    sessionsOf(each).map((replica) => ({ ...replica, volume: each.volume.name })),
  );
  yield exposeGauges(sessions, ({ volume, target }) => ({ volume, target }), {
    mortar_geo_replication_active: [
      'Whether all subvolumes are being copied',
      ({ state }) => (state === 'unknown' ? null : state === 'active'),
    ],
    mortar_geo_replication_delay_seconds: [
      'Age of the oldest change that is not copied; missing during the first copy',
      (session) => seconds(delayMs(session, now)),
    ],
    mortar_geo_replication_differing_files: [
      'Sampled files that differ from their copies',
      ({ check }) => (check?.problem === null ? check.differing.length : null),
    ],
  });
  yield exposeGauges(sessions, ({ volume, target, state }) => ({ volume, target, state }), {
    mortar_geo_replication_info: info('State of the worst subvolume'),
  });
}

/** Only an active session proves that nothing is left to copy. */
function delayMs({ state, isFirstCopy, behindSince }: VolumeReplica, now: number): number | null {
  if (isFirstCopy) return null;
  if (behindSince !== null) return Math.max(0, now - behindSince);
  return state === 'active' ? 0 : null;
}

/** Prometheus metrics of shares. */
function exposeShares(current: Current): string {
  return exposeGauges(viewShares(current), ({ volume, name }) => ({ volume, share: name }), {
    mortar_share_ready: [
      'Whether the size and the clients of the share are set',
      ({ state }) => state === 'ready',
    ],
    mortar_share_size_bytes: ['Size of the share', ({ sizeBytes }) => sizeBytes],
    mortar_share_used_bytes: ['Used part of the share', ({ usedBytes }) => usedBytes],
    mortar_share_full_timestamp_seconds: [
      'Most likely time when it will be full',
      ({ fullAt }) => seconds(fullAt?.likely ?? null),
    ],
  });
}
