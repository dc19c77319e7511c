// When a volume runs out of space: the one "full in" of the page, the command, the metrics and the previews. A subvolume that reaches
// cluster.min-free-disk gets no more new files, so only the growth of its own files can fill it before the others.
import { dayMs } from '../../../shared/lib/time.ts';
import { isSharded } from '../../../shared/model/volume/volume.ts';
import type { Subvolume } from '../cluster/cluster.ts';
import { quotaKey } from '../cluster/subvolume-key.ts';
import { noHistory } from '../forecast/fold-history.ts';
import { type Forecast, forecastAt, forecastFull } from '../forecast/forecast-full.ts';
import type { VolumeFacts } from '../plans/policy-of.ts';
import { type Headroom, judgeHeadroom } from './judge-headroom.ts';
import { lacksLayout } from './lacks-layout.ts';
import { judgeLevel } from './level.ts';
import { divertingLimitOf, emptiestOf } from './own-growth.ts';
import { type Filling, fillingOfParts, fillingOfWhole, leastHistoryMsOf } from './volume-trends.ts';

/** Each forecast is null if the use is flat or shrinks, lasts beyond the horizon, or has too little history. */
export interface VolumeForecast {
  /** All subvolumes together. */
  readonly whole: Forecast | null;
  readonly subvolumes: ReadonlyMap<Subvolume, Forecast | null>;
  /** The quota on the root. */
  readonly quota: Forecast | null;
  /** The earliest of them, which is one of these objects. */
  readonly first: Forecast | null;
  /** The earliest that the growth of existing files causes. New bricks do not change it. */
  readonly appends: Forecast | null;
}

/** The forecasts at `now` (ms since 1970). */
export function forecastVolume(facts: VolumeFacts, now: number): VolumeForecast {
  const { state, volume, policy } = facts;
  const filling = fillingOfWhole(facts);
  const whole = filling && forecastAt(filling.pace, filling.roomBytes);
  const fillings = fillingOfParts(facts, now);
  const headrooms = judgeHeadroom(facts, judgeLevel(volume, policy), now);
  const appends = new Map(headrooms.map((each) => [each.subvolume, forecastAppends(each, now)]));
  // Writes to shards that GlusterFS diverts can fail.
  const mayDivert =
    volume.subvolumes.length > 1 && !isSharded(volume.volume) && !lacksLayout(state, volume.volume);
  const forecastOf = (subvolume: Subvolume): Forecast | null => {
    const own = fillings.get(subvolume);
    const failing = appends.get(subvolume) ?? null;
    if (own === undefined) return failing;
    if (volume.subvolumes.length === 1) return whole;
    const limitBytes = mayDivert ? divertingLimitOf(volume, subvolume) : null;
    if (limitBytes === null) return earliest([failing, forecastAt(own.pace, own.roomBytes)]);
    const emptiest = emptiestOf(volume.subvolumes);
    const ofEmptiest = fillings.get(emptiest)?.pace.bytesPerDay ?? 0;
    const newPerDay = (ofEmptiest * (subvolume.sizeBytes ?? 0)) / (emptiest.sizeBytes ?? 1);
    const byOwnFiles = appends.has(subvolume) ? failing : forecastBeyond(own, limitBytes, newPerDay);
    return earliest([whole && { ...whole, bytesPerDay: own.pace.bytesPerDay }, byOwnFiles]);
  };
  const subvolumes = new Map(volume.subvolumes.map((each) => [each, forecastOf(each)]));
  const quota =
    volume.quota.kind === 'set'
      ? forecastFull(state.histories.get(quotaKey(volume.volume.id)) ?? noHistory, {
          sizeBytes: volume.quota.limitBytes,
          minimumHistoryMs: leastHistoryMsOf(policy),
        })
      : null;
  const first = earliest([whole, ...subvolumes.values(), quota]);
  return { whole, subvolumes, quota, first, appends: earliest([...appends.values()]) };
}

/** The time that the findings about the subvolume name. */
function forecastAppends({ subvolume, lastsMs }: Headroom, now: number): Forecast | null {
  if (lastsMs === Infinity) return null;
  const at = Math.round(now + lastsMs);
  const bytesPerDay = lastsMs === 0 ? 0 : ((subvolume.freeBytes ?? 0) * dayMs) / lastsMs;
  return { fullAt: { early: at, likely: at, late: at }, bytesPerDay, asOf: now, historyMs: 0 };
}

/** The last `limitBytes` fill more slowly, because the `newPerDay` bytes of new files go elsewhere. */
function forecastBeyond(
  { pace, roomBytes }: Filling,
  limitBytes: number,
  newPerDay: number,
): Forecast | null {
  if (roomBytes <= limitBytes) return forecastAt(pace, roomBytes);
  const ownShare = 1 - newPerDay / pace.bytesPerDay;
  return ownShare <= 0 ? null : forecastAt(pace, roomBytes - limitBytes + limitBytes / ownShare);
}

/** Of equal ones, the first. */
function earliest(forecasts: readonly (Forecast | null)[]): Forecast | null {
  return (
    forecasts.filter((each) => each !== null).sort((a, b) => a.fullAt.likely - b.fullAt.likely)[0] ?? null
  );
}
