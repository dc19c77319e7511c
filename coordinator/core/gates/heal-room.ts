// Whether the heals of a set fit on its disks. A heal ignores the reserve, and one that fills a dispersed brick is the hazard `fragments-torn`.
import type { Volume } from '../../../shared/model/volume/volume.ts';
import type { ClusterBrick, Subvolume } from '../cluster/cluster.ts';

/** Includes the bricks whose space is unknown. */
export function bricksWithoutRoom({ redundancyCount }: Volume, { bricks }: Subvolume): ClusterBrick[] {
  // At most `redundancyCount` bricks lack data, so the next one holds all of it. Replicas need only some free space.
  const completeBytes =
    bricks.map(({ heldBytes }) => heldBytes ?? 0).sort((a, b) => a - b)[redundancyCount] ?? 0;
  return bricks.filter(
    ({ freeBytes, heldBytes }) => (freeBytes ?? 0) <= Math.max(0, completeBytes - (heldBytes ?? 0)),
  );
}
