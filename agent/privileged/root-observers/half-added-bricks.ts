// Finds bricks that glusterd lists, but does not give to clients. An add-brick that fails in its commit leaves them in the memory of the
// servers that it has reached. A `volume start force` then stores them, and only the volfile of the clients still differs.
import { counted } from '../../../shared/lib/counted.ts';
import type { Unread } from '../../../shared/model/report/gluster.ts';
import { subvolumeSize } from '../../../shared/model/volume/volume.ts';
import type { StateVolume } from '../gluster/parse-get-state.ts';
import type { StoredVolume } from '../read-store.ts';

/** Null if clients get all bricks, or that is unknown. */
export function lookForHalfAdded({ name, id, bricks }: StateVolume, stored?: StoredVolume): Unread | null {
  const served = stored?.served ?? [];
  if (served.length === 0 || served.length >= bricks.length) return null;
  const problem = `glusterd lists ${counted(bricks.length, 'brick')}, but gives ${served.length} to clients`;
  return { kind: 'volume', name, id, problem, listedBrickCount: bricks.length };
}

/** The volume without the subvolumes at its end that clients do not get, so that its free space is theirs. */
export function withoutHalfAdded(volume: StateVolume, stored?: StoredVolume): StateVolume {
  const served = stored?.served ?? [];
  if (served.length === 0 || served.length >= volume.bricks.length) return volume;
  const bricks = volume.bricks.slice(0, served.length);
  const areWhole =
    served.length % subvolumeSize(volume) === 0 &&
    bricks.every(({ host, path }, index) => served[index] === `${host}:${path}`);
  return areWhole ? { ...volume, bricks } : volume;
}
