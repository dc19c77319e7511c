// The quota on the root of a volume, which limits all client data regardless of the number of bricks. Each brick reports the limit and its
// own use. The use of the volume is the sum over its subvolumes, as in Gluster's quotad.
import {
  dataBricksPerSubvolume,
  hasQuota,
  isOptionOn,
  type Volume,
} from '../../../../shared/model/volume/volume.ts';
import type { ClusterBrick, Subvolume, VolumeQuota } from '../cluster.ts';

/** The quota of `volume`. */
export function quotaOf(volume: Volume, subvolumes: readonly Pick<Subvolume, 'bricks'>[]): VolumeQuota {
  if (!hasQuota(volume)) return { kind: 'none' };
  const sets = subvolumes.map(({ bricks }) => dataQuotas(bricks));
  if (sets.some((set) => set.every((quota) => quota === undefined))) return { kind: 'none' };
  const told = sets.map((set) => set.filter((quota) => quota != null));
  const isShown = isOptionOn(volume, 'features.quota-deem-statfs', true);
  if (told.some((set) => set.length === 0)) return { kind: 'unknown', isShown };
  const limitBytes = told.flat().find((quota) => quota.limitBytes !== null)?.limitBytes ?? null;
  if (limitBytes === null) return { kind: 'none' };
  // Right after quota was enabled no brick has a number yet. Later only a new, empty brick has none.
  if (told.flat().every((quota) => quota.usedBytes === null)) return { kind: 'unknown', isShown };
  // Each brick of a set counts separately, and a brick that lags behind has a lower number.
  const counted = told.map((set) => Math.max(...set.map((quota) => quota.usedBytes ?? 0)));
  const usedBytes = counted.reduce((sum, bytes) => sum + bytes, 0) * dataBricksPerSubvolume(volume);
  const freeBytes = Math.max(0, limitBytes - usedBytes);
  const freePercent = (100 * freeBytes) / limitBytes;
  return { kind: 'set', isShown, limitBytes, usedBytes, freeBytes, freePercent };
}

/** The quota reports of the data bricks of a subvolume; null for a brick that is not reported. */
function dataQuotas(bricks: readonly ClusterBrick[]) {
  return bricks.flatMap(({ brick, seen }) => (brick.isArbiter ? [] : [seen === null ? null : seen.quota]));
}
