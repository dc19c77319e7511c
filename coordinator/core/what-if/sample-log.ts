// The hourly samples of every subvolume, as input for the forecast. Subvolumes that were created together on equal disks have identical
// fills. They share one list as long as that is true, so its trend is computed once.
import { hourMs } from '../../../shared/lib/time.ts';
import type { State } from '../cluster/state.ts';
import type { SubvolumeKey } from '../cluster/subvolume-key.ts';
import type { Sample } from '../forecast/sample.ts';
import { usefulHistoryMs } from '../forecast/trend.ts';

export interface SampleLog {
  /** Adds the samples of one hour, at most one for each subvolume. The hour must be later than all before. */
  add(samples: readonly { readonly key: SubvolumeKey; readonly sample: Sample }[]): void;
  /** Each sample represents its whole hour here. The lists are copies, because the core's input must not change. */
  histories(): State['histories'];
}

const usefulHours = usefulHistoryMs / hourMs;

interface Series {
  readonly samples: Sample[];
  /** How many subvolumes share these samples. */
  members: number;
}

export function createSampleLog(): SampleLog {
  const all = new Map<SubvolumeKey, Series>();
  const nothing: Series = { samples: [], members: 0 };
  return {
    add(samples) {
      for (const [series, groups] of groupAlike(samples, (key) => all.get(key) ?? nothing)) {
        for (const { sample, keys } of groups) {
          if (keys.length === series.members) {
            push(series.samples, sample);
            continue;
          }
          series.members -= series === nothing ? 0 : keys.length;
          const own = { samples: [...series.samples, sample], members: keys.length };
          for (const key of keys) all.set(key, own);
        }
      }
    },
    histories() {
      const useful = new Map<Series, { hours: Sample[]; recent: Sample[] }>();
      return new Map(
        [...all].map(([key, series]) => {
          const history = useful.getOrInsertComputed(series, () => ({
            hours: series.samples.slice(-usefulHours),
            recent: [],
          }));
          return [key, history];
        }),
      );
    },
  };
}

interface Group {
  readonly sample: Sample;
  readonly keys: SubvolumeKey[];
}

/** Groups the subvolumes of each series by equal new samples. */
function groupAlike(
  samples: Parameters<SampleLog['add']>[0],
  seriesOf: (key: SubvolumeKey) => Series,
): Map<Series, Group[]> {
  const bySeries = new Map<Series, Group[]>();
  for (const { key, sample } of samples) {
    const series = seriesOf(key);
    const groups = bySeries.getOrInsert(series, []);
    const alike = groups.find(
      (group) => group.sample.usedBytes === sample.usedBytes && group.sample.sizeBytes === sample.sizeBytes,
    );
    if (alike === undefined) groups.push({ sample, keys: [key] });
    else alike.keys.push(key);
  }
  return bySeries;
}

/** Removes old samples rarely and in large blocks, so most calls only append. */
function push(samples: Sample[], sample: Sample): void {
  samples.push(sample);
  if (samples.length > 2 * usefulHours) samples.splice(0, usefulHours);
}
