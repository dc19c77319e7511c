// The shares of a synthetic pool: as operators request them, and as bricks report them.
import { sortedByText } from '../../../shared/lib/compare-text.ts';
import { memoize } from '../../../shared/lib/memoize.ts';
import type { VolumeId } from '../../../shared/model/names.ts';
import type { BrickShare } from '../../../shared/model/report/brick.ts';
import type { Report } from '../../../shared/model/report/report.ts';
import type { Share } from '../../../shared/model/share/share.ts';
import type { SyntheticPool, SyntheticVolume } from './synthetic-pool.ts';

/** The shares of all volumes that exist, sorted by name. Nothing depends on their clients. */
export function requestedShares({ volumes }: SyntheticPool): Share[] {
  const shares = volumes.flatMap(({ described }) =>
    described.shares.map(({ name, sizeBytes: size }): Share => {
      return { name, volume: described.name, size, allow: [], nfs: false, rootSquash: true };
    }),
  );
  return sortedByText(shares, ({ name }) => name);
}

/** The shares of each volume as all its bricks report them. */
type ShareUse = ReadonlyMap<VolumeId, BrickShare[]>;

/** Null without shares. */
export function shareUse(pool: SyntheticPool): ShareUse | null {
  return pool.volumes.some(({ shares }) => shares.length > 0)
    ? shareUseAt(pool, pool.revision, pool.shareRevision)
    : null;
}

const shareUseAt = memoize(
  (pool: SyntheticPool, _revision: number, _shareRevision: number): ShareUse =>
    new Map(pool.volumes.map((volume) => [volume.id, brickShares(volume)])),
);

/** Their files are distributed evenly over the bricks. */
function brickShares({ shares, shape, subvolumes }: SyntheticVolume): BrickShare[] {
  const parts = subvolumes.length * shape.dataBricks;
  return shares.map(({ described: { name, sizeBytes }, usedBytes }) => {
    return { name, limitBytes: sizeBytes, usedBytes: Math.round(usedBytes / parts) };
  });
}

/** `report` with the use of the shares on its bricks. All other sections stay the same objects, so conclusions from them remain cached. */
export function withShareUse(report: Report, use: ShareUse | null): Report {
  return use === null ? report : reportWith(report, use);
}

const reportWith = memoize((report: Report, use: ShareUse): Report => {
  const { bricks } = report.sections;
  if (bricks.kind === 'failed') return report;
  const value = bricks.value.map((brick) => ({ ...brick, shares: use.get(brick.volumeId) ?? [] }));
  return { ...report, sections: { ...report.sections, bricks: { ...bricks, value } } };
});
