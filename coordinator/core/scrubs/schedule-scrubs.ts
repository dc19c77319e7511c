// The schedule of scrubs. Each volume has its own moment in the interval, which follows from its id, so volumes that were created
// together, or that an upgrade finds, are not all read at once.
import { sha256Hex } from '../../../shared/lib/hash.ts';
import { memoize } from '../../../shared/lib/memoize.ts';
import { hourMs } from '../../../shared/lib/time.ts';
import type { Volume } from '../../../shared/model/volume/volume.ts';
import type { State } from '../cluster/state.ts';
import { policyOf } from '../plans/policy-of.ts';

export interface ScheduledScrub {
  readonly readsContent: boolean;
  /** In ms since 1970. It is due if that has passed. */
  readonly at: number;
}

/** The next scrub of the policy; null if it has none. */
export function nextScrub(state: State, volume: Volume, now: number): ScheduledScrub | null {
  const { intervalSeconds, contentIntervalSeconds } = policyOf(state, volume.name).scrub;
  const asked = state.scrubs?.get(volume.id)?.asked;
  const next = (seconds: number | null, askedAt: number | null = null): number => {
    if (seconds === null) return Number.POSITIVE_INFINITY;
    const everyMs = seconds * 1000;
    const graceMs = Math.min(everyMs, hourMs);
    // Only a volume that was scrubbed before makes up for a moment that it has missed.
    const earliest =
      askedAt !== null && askedAt <= now
        ? askedAt + everyMs / 2
        : Math.max(state.steadySince + graceMs, now - graceMs);
    const offsetMs = Math.floor(placeOf(volume) * everyMs);
    return offsetMs + Math.ceil((earliest - offsetMs) / everyMs) * everyMs;
  };
  const contentAt = next(contentIntervalSeconds, asked?.contentAt);
  const at = Math.min(contentAt, next(intervalSeconds, asked?.metadataAt));
  return Number.isFinite(at) ? { readsContent: contentAt <= Math.max(at, now), at } : null;
}

/** From 0 to 1. */
const placeOf = memoize(({ id }: Volume): number => Number.parseInt(sha256Hex(id).slice(0, 8), 16) / 2 ** 32);
