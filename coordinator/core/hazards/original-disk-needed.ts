// At its start, glusterd mounts the bricks of restored and cloned volumes. GlusterFS 11 finds their volume group through the mount of the
// original brick, and gives up without it. That disk belongs to no volume any more, and no report says which one it is.
import { isAtLeast11 } from '../../../shared/model/report/gluster-version.ts';
import { type Cluster, serverNamed } from '../cluster/cluster.ts';
import { hasSnapshots, restoredBricksOf } from '../cluster/volume-snapshots.ts';
import type { Hazard } from './hazard.ts';

export const originalDiskNeeded: Hazard = {
  id: 'original-disk-needed',
  versions: { name: '11', includes: isAtLeast11 },
  appliesTo: ({ volume }) => hasSnapshots(volume) || restoredBricksOf(volume).length > 0,
  trigger: 'The original disk of a restored or cloned volume is not mounted.',
  harm: 'glusterd does not start after a reboot.',
  response: 'Removes no disk of that server.',
  advice: 'Keep the disk mounted.',
  effects: { add: [], layout: [], move: [], remove: [], commit: [], replace: [] },
};

/** Why the server called `name` may need a disk that has no brick; null if it does not. */
export function whyOriginalDiskNeeded(cluster: Cluster, name: string): string | null {
  if (!isAtLeast11(serverNamed(cluster, name)?.gluster?.version ?? '')) return null;
  const restored = cluster.volumes.find((volume) =>
    restoredBricksOf(volume).some(({ server }) => server?.name === name),
  );
  if (restored === undefined) return null;
  return `${restored.volume.name} was restored or cloned from a snapshot that may be of this disk, and glusterd 11 does not start without the original`;
}
