// Gives the volumes of a built cluster snapshots.
import type { State } from '../../../coordinator/core/cluster/state.ts';
import { snapshotNameAt } from '../../../coordinator/core/cluster/volume-snapshots.ts';
import { hourMs } from '../../../shared/lib/time.ts';
import type { Report } from '../../../shared/model/report/report.ts';
import type { Volume } from '../../../shared/model/volume/volume.ts';
import type { VolumeSnapshot } from '../../../shared/model/volume/volume-snapshot.ts';
import { cluster } from '../plans/decided-growth.ts';
import { gluster } from '../reports/section-changes.ts';
import { buildState, morning, onServer, type StateSpec } from './cluster-builder.ts';
import { type PoolSpec, withThinPools } from './thin-pools.ts';

/** The snapshot that an hourly schedule took of vol1. */
export function snapshotFrom(hoursAgo: number, other: Partial<VolumeSnapshot> = {}): VolumeSnapshot {
  const createdAt = morning - (morning % hourMs) - hoursAgo * hourMs;
  const name = snapshotNameAt('scheduled-vol1', createdAt);
  return { name, id: `id-${hoursAgo}`, createdAt, isScheduled: true, isActive: false, ...other };
}

export function onVolumes(change: (volume: Volume) => Partial<Volume>): (report: Report) => Report {
  const ofSections = gluster(({ volumes }) => ({
    volumes: volumes.map((each) => ({ ...each, ...change(each) })),
  }));
  return (report) => onServer(report.server, ofSections)(report);
}

export interface SnapshotSpec extends StateSpec {
  readonly pool?: PoolSpec;
  readonly volume?: Partial<Volume>;
}

/** A cluster whose volume vol1 is on thin bricks, and keeps two hourly snapshots. */
export function stateWithSnapshots(
  snapshots: VolumeSnapshot[],
  { pool = { freeGiB: 40 }, volume, ...spec }: SnapshotSpec = {},
): State {
  const policies = { vol1: { snapshots: { intervalSeconds: 3600, keep: 2 }, ...spec.policies?.vol1 } };
  const change = onVolumes(() => ({ snapshots, ...volume }));
  return withThinPools(buildState(cluster(60), { change, ...spec, policies }), pool);
}
