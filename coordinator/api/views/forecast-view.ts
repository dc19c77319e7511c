// Forecasts and usage history of a volume as the API returns them, PURE.

import { type Static, Type } from 'typebox';
import { formatBytes } from '../../../shared/lib/bytes.ts';
import { formatDuration } from '../../../shared/lib/duration.ts';
import { VolumeName } from '../../../shared/model/names.ts';
import { Nullable } from '../../../shared/model/schema.ts';
import { type Share, ShareName } from '../../../shared/model/share/share.ts';
import type { ClusterVolume, Subvolume } from '../../core/cluster/cluster.ts';
import { type DirectoryQuota, directoryQuotasOf } from '../../core/cluster/space/directory-quotas.ts';
import { shareUseOf } from '../../core/cluster/space/share-use.ts';
import { directoryKey, quotaKey, shareKey, subvolumeKey } from '../../core/cluster/subvolume-key.ts';
import type { History, HourOfUse } from '../../core/forecast/fold-history.ts';
import { type Forecast, forecastFull, historyMsOf } from '../../core/forecast/forecast-full.ts';
import { judgeForecast } from '../../core/forecast/judge-forecast.ts';
import { leadTimeOf } from '../../core/growth/fill-rate.ts';
import { forecastPromise, forecastShare } from '../../core/growth/forecast-shares.ts';
import { forecastVolume, type VolumeForecast } from '../../core/growth/forecast-volume.ts';
import { leastHistoryMsOf } from '../../core/growth/volume-trends.ts';
import { policyOf } from '../../core/plans/policy-of.ts';
import type { Current } from '../../loop/current.ts';
import { Amount, Count } from './page.ts';
import { isFull } from './volume-standing.ts';
import { newestPerStep } from './whole-history.ts';

/** By the faster of two robust rates, by their mean, and by the slower one. Null means more than two years. */
export const FullAt = Type.Object({
  early: Type.Number(),
  likely: Type.Number(),
  late: Nullable(Type.Number()),
});
export type FullAt = Static<typeof FullAt>;

const forecastOfSpace = {
  sizeBytes: Amount,
  freeBytes: Amount,
  /** From the oldest to the newest stored sample. Null without samples. */
  historyMs: Amount,
  /** Null if usage is flat or falling, or if the history is too short. */
  fullAt: Nullable(FullAt),
  bytesPerDay: Nullable(Type.Number()),
  /** Whether it will be full within the lead time of the policy. */
  isDue: Type.Boolean(),
  /** Set while the volume counts as full. `fullAt` is then when its last free bytes are used. */
  isFull: Type.Optional(Type.Boolean()),
  sentence: Type.String(),
};
/** `index` counts from 0 in Gluster's order. */
const SubvolumeForecastView = Type.Object({ index: Count, ...forecastOfSpace });
const QuotaForecastView = Type.Object(forecastOfSpace);
const ShareForecastView = Type.Object({ name: ShareName, ...forecastOfSpace });
/** What the clients of all shares may still write, which must be free. */
const PromiseForecastView = Type.Object({
  promisedBytes: Type.Number(),
  /** When the volume has too little free space for that, and is expanded. Null if that is not foreseeable. */
  lackingAt: Nullable(Type.Number()),
  sentence: Type.String(),
});

export const ForecastView = Type.Object({
  volume: VolumeName,
  asOf: Type.Integer(),
  /** From the policy. Null if the policy ignores forecasts. */
  leadTimeMs: Amount,
  /** When the volume runs out of space: the earliest of `whole`, `subvolumes` and `quota`. */
  outOfSpace: Type.Object(forecastOfSpace),
  /** All subvolumes together, without the quota. */
  whole: Type.Object(forecastOfSpace),
  /** Sorted by the time at which they will be full. Subvolumes without a forecast come last. */
  subvolumes: Type.Array(SubvolumeForecastView),
  /** The quota on the root directory. Null if there is none or it is unknown. */
  quota: Nullable(QuotaForecastView),
  /** Sorted by name. */
  shares: Type.Array(ShareForecastView),
  /** The quotas on the bytes of directories that were set by hand, sorted by path. Missing if there are none. */
  directories: Type.Optional(Type.Array(Type.Object({ path: Type.String(), ...forecastOfSpace }))),
  /** Null without shares, and while their use is unknown. */
  promised: Nullable(PromiseForecastView),
});
export type ForecastView = Static<typeof ForecastView>;

/** Oldest first. Steps without samples have no point. `usedBytes` is the newest value of the step, `mostUsedBytes` the highest. */
const Points = Type.Array(
  Type.Object({
    at: Type.Integer(),
    usedBytes: Type.Number(),
    mostUsedBytes: Type.Number(),
    sizeBytes: Type.Number(),
  }),
);

export const HistoryView = Type.Object({
  volume: VolumeName,
  from: Type.Integer(),
  to: Type.Integer(),
  stepMs: Type.Integer(),
  subvolumes: Type.Array(Type.Object({ index: Count, points: Points })),
  /** The sum of all subvolumes, if the request is for it. Each point has the time of its newest sample, and the last one can be the present. */
  whole: Type.Optional(Points),
  /** Usage of the quota on the root directory. Null if there is none, if it is unknown, or if the request is for one subvolume. */
  quota: Nullable(Points),
});
export type HistoryView = Static<typeof HistoryView>;

/** Returns the forecasts of `cluster`: its subvolumes, its quotas and its shares. */
export function viewForecast(current: Current, cluster: ClusterVolume): ForecastView {
  const { state, now } = current;
  const { volume } = cluster;
  const { leadTimeMs, minimumHistoryMs } = limitsFor(current, cluster);
  const shares = state.shares.filter((share) => share.volume === volume.name);
  const forecasts = shares.map((share) => forecastShare(state, volume.id, share, minimumHistoryMs));
  const directories = directoryQuotasOf(cluster, state.shares).flatMap((quota) => {
    const { path, unit, limit, used } = quota;
    if (unit !== 'bytes') return [];
    const space = { sizeBytes: limit, freeBytes: used === null ? null : Math.max(0, limit - used) };
    const history = state.histories.get(directoryKey(volume.id, quota));
    return {
      path,
      ...viewSpace(space, history, forecastDirectory(current, cluster, quota), leadTimeMs, now),
    };
  });
  return {
    ...viewSpaces(current, cluster),
    ...(directories.length > 0 && { directories }),
    shares: shares.map((share, at) => {
      const used = shareUseOf(cluster, share.name)?.usedBytes ?? null;
      const space = {
        sizeBytes: share.size,
        freeBytes: used === null ? null : Math.max(0, share.size - used),
      };
      const history = state.histories.get(shareKey(volume.id, share));
      return { name: share.name, ...viewSpace(space, history, forecasts[at] ?? null, leadTimeMs, now) };
    }),
    promised: forecastPromise(state, cluster, policyOf(state, volume.name), forecasts, now),
  };
}

/** Returns when `share` of `cluster` will be full. Null without such a forecast. */
export function shareFullAt(current: Current, cluster: ClusterVolume, share: Share): FullAt | null {
  const { minimumHistoryMs } = limitsFor(current, cluster);
  return forecastShare(current.state, cluster.volume.id, share, minimumHistoryMs)?.fullAt ?? null;
}

/** Returns the forecast for a quota of `cluster`, in its unit. Null if its use is flat or falling, or if the history is too short. */
export function forecastDirectory(
  current: Current,
  cluster: ClusterVolume,
  quota: DirectoryQuota,
): Forecast | null {
  const history = current.state.histories.get(directoryKey(cluster.volume.id, quota));
  const { minimumHistoryMs } = limitsFor(current, cluster);
  return history === undefined ? null : forecastFull(history, { sizeBytes: quota.limit, minimumHistoryMs });
}

/** Returns the lead time, null if the policy ignores forecasts, and the least history. No history says anything about a stopped volume. */
function limitsFor({ state }: Current, volume: ClusterVolume) {
  const policy = policyOf(state, volume.volume.name);
  return {
    leadTimeMs: leadTimeOf({ state, volume, policy }),
    minimumHistoryMs: volume.volume.status === 'started' ? leastHistoryMsOf(policy) : Infinity,
  };
}

function viewSpaces(current: Current, cluster: ClusterVolume): Omit<ForecastView, 'shares' | 'promised'> {
  const { state, now } = current;
  const { volume, quota } = cluster;
  const { leadTimeMs } = limitsFor(current, cluster);
  const forecasts = forecastsOf(current, cluster);
  const hasNoRoom = isFull(current, cluster);
  const viewOne = (space: Space, history: History | undefined, forecast: Forecast | null) => ({
    ...viewSpace(space, history, forecast, leadTimeMs, now),
    ...(hasNoRoom && { isFull: true, sentence: describeFull(forecast, now) }),
  });
  const historyOf = (subvolume: Subvolume) => state.histories.get(subvolumeKey(volume.id, subvolume));
  const subvolumes = [...forecasts.subvolumes].map(([subvolume, forecast]) => ({
    index: subvolume.index,
    ...viewOne(subvolume, historyOf(subvolume), forecast),
  }));
  const [longest] = cluster.subvolumes
    .flatMap((subvolume) => historyOf(subvolume) ?? [])
    .sort((a, b) => historyMsOf(b) - historyMsOf(a));
  const space = cluster.space ?? { sizeBytes: null, freeBytes: null };
  const outOfSpace = viewOne(space, longest, forecasts.first);
  const fullAt = ({ fullAt }: (typeof subvolumes)[number]) => fullAt?.likely ?? Number.MAX_SAFE_INTEGER;
  return {
    volume: volume.name,
    asOf: now,
    leadTimeMs,
    outOfSpace: { ...outOfSpace, sentence: `${hasNoRoom ? '' : nameFirst(forecasts)}${outOfSpace.sentence}` },
    whole: viewOne(space, longest, forecasts.whole),
    subvolumes: subvolumes.sort((a, b) => fullAt(a) - fullAt(b) || a.index - b.index),
    quota:
      quota.kind === 'set'
        ? viewSpace(
            { sizeBytes: quota.limitBytes, freeBytes: quota.freeBytes },
            state.histories.get(quotaKey(volume.id)),
            forecasts.quota,
            leadTimeMs,
            now,
          )
        : null,
  };
}

function describeFull(forecast: Forecast | null, now: number): string {
  if (forecast === null || forecast.fullAt.likely <= now) return 'full now';
  const rate = formatBytes(Math.round(forecast.bytesPerDay));
  return `full now; at ${rate} a day, the remaining space lasts ${formatDuration(forecast.fullAt.likely - now)}`;
}

/** The start of a sentence about the part that is full before the whole volume; empty if there is none. */
function nameFirst({ first, whole, subvolumes }: VolumeForecast): string {
  if (first === null || first === whole) return '';
  const [subvolume] = [...subvolumes].find(([, forecast]) => forecast === first) ?? [];
  return subvolume === undefined ? 'its quota is ' : `subvolume ${subvolume.index + 1} is `;
}

/** Returns when `cluster` runs out of space. Null without such a forecast. */
export function outOfSpaceAt(current: Current, cluster: ClusterVolume): FullAt | null {
  return forecastsOf(current, cluster).first?.fullAt ?? null;
}

function forecastsOf({ state, now }: Current, volume: ClusterVolume): VolumeForecast {
  if (volume.volume.status !== 'started') {
    const subvolumes = new Map(volume.subvolumes.map((each) => [each, null]));
    return { whole: null, subvolumes, quota: null, first: null, appends: null };
  }
  return forecastVolume({ state, volume, policy: policyOf(state, volume.volume.name) }, now);
}

type Space = Pick<Subvolume, 'sizeBytes' | 'freeBytes'>;

function viewSpace(
  { sizeBytes, freeBytes }: Space,
  history: History | undefined,
  forecast: Forecast | null,
  leadTimeMs: number | null,
  now: number,
): Static<typeof QuotaForecastView> {
  const judgement = judgeForecast(forecast, leadTimeMs ?? 0, now);
  return {
    sizeBytes,
    freeBytes,
    historyMs: history === undefined ? null : historyMsOf(history),
    fullAt: forecast && { ...forecast.fullAt },
    bytesPerDay: forecast?.bytesPerDay ?? null,
    isDue: leadTimeMs !== null && judgement.isDue,
    sentence: judgement.sentence,
  };
}

/** Merges points of usage (oldest first) into one for each step. */
export function pointsPerStep(use: readonly HourOfUse[], stepMs: number): HourOfUse[] {
  return newestPerStep(use, stepMs).map((point) => ({
    ...point,
    at: Math.floor(point.at / stepMs) * stepMs,
  }));
}
