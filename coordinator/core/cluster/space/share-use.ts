// The limit and the use of a share, from the quota of its directory on each brick.
import { memoize } from '../../../../shared/lib/memoize.ts';
import type { BrickShare } from '../../../../shared/model/report/brick.ts';
import type { Share } from '../../../../shared/model/share/share.ts';
import { dataBricksPerSubvolume, hasQuota } from '../../../../shared/model/volume/volume.ts';
import type { ClusterVolume } from '../cluster.ts';

export interface ShareUse {
  /** Null if a subvolume has no limit, or another one than the rest. */
  readonly limitBytes: number | null;
  /** Null until the use is counted. */
  readonly usedBytes: number | null;
}

const sharesByName = memoize(
  (shares: readonly BrickShare[]) => new Map(shares.map((share) => [share.name, share])),
);

const sharesByVolume = memoize((shares: readonly Share[]) =>
  Map.groupBy(shares, ({ volume }): string => volume),
);

/** Those of `shares` whose files are in `volume`. */
export function sharesIn(shares: readonly Share[], volume: string): readonly Share[] {
  return sharesByVolume(shares).get(volume) ?? [];
}

/** The share `name` of the volume; null while no brick of a subvolume reports it. */
export function shareUseOf({ volume, subvolumes }: ClusterVolume, name: string): ShareUse | null {
  if (!hasQuota(volume)) return { limitBytes: null, usedBytes: null };
  const sets = subvolumes.map(({ bricks }) =>
    bricks.flatMap(({ brick, seen }) => {
      if (brick.isArbiter || seen?.shares == null) return [];
      return sharesByName(seen.shares).get(name) ?? { limitBytes: null, usedBytes: null };
    }),
  );
  if (sets.length === 0 || sets.some((set) => set.length === 0)) return null;
  const limits = new Set(sets.flat().map(({ limitBytes }) => limitBytes));
  const [limitBytes = null] = limits;
  const isCounted = sets.flat().some(({ usedBytes }) => usedBytes !== null);
  // Each brick of a set counts separately, and a brick that lags behind has a lower number.
  const counted = sets.map((set) => Math.max(...set.map(({ usedBytes }) => usedBytes ?? 0)));
  const usedBytes = counted.reduce((sum, bytes) => sum + bytes, 0) * dataBricksPerSubvolume(volume);
  return { limitBytes: limits.size === 1 ? limitBytes : null, usedBytes: isCounted ? usedBytes : null };
}

/** Whether the use of the share `name` is counted, or nothing has been written because it has no limit yet. */
export function isUseKnown(volume: ClusterVolume, name: string): boolean {
  const use = shareUseOf(volume, name);
  return use !== null && (use.limitBytes === null || use.usedBytes !== null);
}
