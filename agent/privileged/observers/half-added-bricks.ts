// Finds bricks that glusterd lists, but does not give to clients or has not saved. An add-brick that fails in its commit leaves them in the
// memory of the servers that it has reached. A `volume start force` then stores them, and only the volfile of the clients still differs.
// On a full disk, the volfile can be written or emptied while the store keeps the old bricks.
import { counted } from '../../../shared/lib/counted.ts';
import type { Unread } from '../../../shared/model/report/gluster.ts';
import { subvolumeSize } from '../../../shared/model/volume/volume.ts';
import type { StateVolume } from '../gluster/parse-get-state.ts';
import type { StoredVolume } from '../gluster/read-store.ts';

/** Null if clients get all bricks and they are saved, or that is unknown. */
export function lookForHalfAdded({ name, id, bricks }: StateVolume, stored?: StoredVolume): Unread | null {
  const count = countComplete(stored);
  if (count >= bricks.length) return null;
  const lack = count === stored?.served.length ? `gives ${count} to clients` : `has saved ${count}`;
  const problem = `glusterd lists ${counted(bricks.length, 'brick')}, but ${lack}`;
  return { kind: 'volume', name, id, problem, listedBrickCount: bricks.length };
}

/** The volume without the half-added subvolumes at its end, so that its free space is that of its clients. */
export function withoutHalfAdded(volume: StateVolume, stored?: StoredVolume): StateVolume {
  const count = countComplete(stored);
  if (count >= volume.bricks.length) return volume;
  const bricks = volume.bricks.slice(0, count);
  const served = stored?.served ?? [];
  const areWhole =
    count % subvolumeSize(volume) === 0 &&
    (served.length === 0 || bricks.every(({ host, path }, index) => served[index] === `${host}:${path}`));
  return areWhole ? { ...volume, bricks } : volume;
}

/** The number of bricks that are both served and saved; infinite if both are unknown. */
function countComplete(stored?: StoredVolume): number {
  return Math.min(stored?.served.length || Infinity, stored?.brickCount || Infinity);
}
