// Gives the volumes of a fleet a past: four weeks of use that end at their current fill. It is written into the coordinator's own store.
import type { VolumeView } from '../../coordinator/api/views/volume-view.ts';
import { subvolumeKey } from '../../coordinator/core/cluster/subvolume-key.ts';
import type { HourOfUse } from '../../coordinator/core/forecast/fold-history.ts';
import type { Store } from '../../coordinator/store/open-store.ts';
import { present } from '../../shared/lib/assert.ts';
import { hourMs } from '../../shared/lib/time.ts';

const hourCount = 28 * 24;
/** The part of today's data that was written in that time. */
const recentShare = 0.55;

/** Replaces the history of `volume` in `store`. */
export function inventHistory(store: Store, { id, subvolumes }: VolumeView, now: number): void {
  for (const { bricks, sizeBytes, freeBytes } of subvolumes) {
    const key = subvolumeKey(id, { bricks: bricks.map((brick) => ({ brick })) });
    const size = present(sizeBytes, `the size of ${key}`);
    const hours = hoursBefore(now, size - present(freeBytes, `the space of ${key}`), size);
    store.saveHistory({ at: now, samples: [], hours: [], gone: [key] });
    store.saveHistory({ at: now, samples: [], hours: hours.map((hour) => ({ key, hour })) });
  }
}

/** Oldest first. Clients write four times as much in office hours. */
function hoursBefore(now: number, usedNow: number, sizeBytes: number): HourOfUse[] {
  const starts = Array.from(
    { length: hourCount },
    (_, hour) => now - (now % hourMs) - (hourCount - hour) * hourMs,
  );
  const weightAt = (at: number): number => (isOfficeHour(new Date(at)) ? 4 : 1);
  const bytesPerWeight = (recentShare * usedNow) / starts.reduce((sum, at) => sum + weightAt(at), 0);
  let usedBytes = Math.floor((1 - recentShare) * usedNow);
  return starts.map((at) => {
    usedBytes += Math.floor(weightAt(at) * bytesPerWeight);
    return { at, usedBytes, mostUsedBytes: usedBytes, sizeBytes };
  });
}

function isOfficeHour(date: Date): boolean {
  return date.getDay() % 6 !== 0 && date.getHours() >= 8 && date.getHours() < 18;
}
