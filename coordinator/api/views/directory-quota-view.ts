// The quotas that were set by hand, as the API and the metrics show them, PURE.
import { type Static, Type } from 'typebox';
import { QuotaUnit } from '../../../shared/model/report/directory-quota.ts';
import { Nullable } from '../../../shared/model/schema.ts';
import type { ClusterVolume } from '../../core/cluster/cluster.ts';
import { directoryQuotasOf } from '../../core/cluster/space/directory-quotas.ts';
import type { Current } from '../../loop/current.ts';
import { exposeGauges, seconds } from './expose-gauges.ts';
import { FullAt, forecastDirectory } from './forecast-view.ts';

export const DirectoryQuotaView = Type.Object({
  path: Type.String(),
  /** Of the limit and the use. */
  unit: QuotaUnit,
  limit: Type.Number(),
  /** Null while it is unknown. */
  used: Nullable(Type.Number()),
  /** Null if its use is flat or falling, or if the history is too short. */
  fullAt: Nullable(FullAt),
});
export type DirectoryQuotaView = Static<typeof DirectoryQuotaView>;

export function viewDirectoryQuotas(current: Current, volume: ClusterVolume): DirectoryQuotaView[] {
  return directoryQuotasOf(volume, current.state.shares).map((quota) => ({
    ...quota,
    fullAt: forecastDirectory(current, volume, quota)?.fullAt ?? null,
  }));
}

export function exposeDirectoryQuotas(current: Current): string {
  const quotas = current.cluster.volumes.flatMap((each) =>
    viewDirectoryQuotas(current, each).map((quota) => ({ ...quota, volume: each.volume.name })),
  );
  return exposeGauges(quotas, ({ volume, path, unit }) => ({ volume, path, unit }), {
    mortar_directory_quota_used_ratio: [
      'Used part of a quota that was set by hand',
      ({ used, limit }) => (used === null ? null : used / limit),
    ],
    mortar_directory_quota_full_timestamp_seconds: [
      'Most likely time when it will be full',
      ({ fullAt }) => seconds(fullAt?.likely ?? null),
    ],
  });
}
