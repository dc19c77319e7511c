// When the shares of a volume will be full, and how long the volume has the space that they may still take. Clients can write that space at any
// time, so it counts as used although it is free.
import { formatBytes } from '../../../shared/lib/bytes.ts';
import { formatDuration } from '../../../shared/lib/duration.ts';
import { dayMs } from '../../../shared/lib/time.ts';
import type { VolumeId } from '../../../shared/model/names.ts';
import type { Policy } from '../../../shared/model/policy/policy.ts';
import type { Share } from '../../../shared/model/share/share.ts';
import type { ClusterVolume } from '../cluster/cluster.ts';
import type { State } from '../cluster/state.ts';
import { shareKey } from '../cluster/subvolume-key.ts';
import { noHistory } from '../forecast/fold-history.ts';
import { type Forecast, forecastFull, horizonMs } from '../forecast/forecast-full.ts';
import { fillRateOf } from './fill-rate.ts';
import { coversShares, describePromised } from './promised-space.ts';

export interface PromiseForecast {
  /** What the clients of the shares may still write. */
  readonly promisedBytes: number;
  /** When the volume has less free space than the policy requires for that, ms since 1970; null if that is not foreseeable. */
  readonly lackingAt: number | null;
  readonly sentence: string;
}

/** The forecast for `share`; null if its use is flat or shrinks, or if it has less history than `minimumHistoryMs`. */
export function forecastShare(
  { histories }: Pick<State, 'histories'>,
  volume: VolumeId,
  share: Share,
  minimumHistoryMs: number,
): Forecast | null {
  const history = histories.get(shareKey(volume, share)) ?? noHistory;
  return forecastFull(history, { sizeBytes: share.size, minimumHistoryMs });
}

/**
 * How long `volume` has the space for its shares, whose `forecasts` are given, at `now` (ms since 1970). Null if it has no shares, or while
 * their use or its space is unknown.
 */
export function forecastPromise(
  state: State,
  volume: ClusterVolume,
  policy: Policy,
  forecasts: readonly (Forecast | null)[],
  now: number,
): PromiseForecast | null {
  const { space, promised } = volume;
  if (space === null || promised === undefined) return null;
  const promisedBytes = promised.bytes;
  const { maxPercent } = policy.shares;
  const setting = maxPercent === 100 ? null : `shares.maxPercent=${maxPercent}`;
  const has = `${volume.volume.name} has ${formatBytes(space.freeBytes)} free`;
  const may = describePromised(promised);
  if (!coversShares(volume, space, policy)) {
    const most = setting === null ? '' : `, which ${setting} does not allow`;
    return { promisedBytes, lackingAt: now, sentence: `${has}, but ${may}${most}` };
  }
  // What a share writes is no longer promised, so only the growth of other files reduces what is left.
  const ofShares = forecasts.reduce((sum, forecast) => sum + (forecast?.bytesPerDay ?? 0), 0);
  const lossPerDay = ((fillRateOf({ state, volume, policy }) ?? 0) * maxPercent) / 100 - ofShares;
  const left = (space.freeBytes * maxPercent) / 100 - promisedBytes;
  const lastsMs = lossPerDay > 0 ? (left / lossPerDay) * dayMs : Number.POSITIVE_INFINITY;
  const isForeseeable = lastsMs <= horizonMs;
  const limit = setting ?? 'the free space';
  const verdict = isForeseeable
    ? `at the present growth, this exceeds ${limit} in ${formatDuration(lastsMs)}`
    : `within ${limit}`;
  return {
    promisedBytes,
    lackingAt: isForeseeable ? Math.round(now + lastsMs) : null,
    sentence: `${has}, and ${may}: ${verdict}`,
  };
}
