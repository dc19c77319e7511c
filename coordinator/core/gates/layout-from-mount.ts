// Decides where the server that adds bricks also fixes the layout, from the mount with which it visits each directory. Elsewhere GlusterFS
// does that, with a second crawl by all servers.

import type { ServerName } from '../../../shared/model/names.ts';
import { versionNumbers } from '../../../shared/model/report/gluster-version.ts';
import { isOptionOn } from '../../../shared/model/volume/volume.ts';
import { describeVolumeType } from '../../../shared/model/volume/volume-type.ts';
import type { ClusterVolume } from '../cluster/cluster.ts';
import { serversOf } from '../view/view-volumes.ts';
import { brickReadOn } from './outdated-brick.ts';

/** The major versions of GlusterFS on which the labs of expansions have passed with this method. */
const tried: Readonly<Record<string, readonly number[]>> = {
  distribute: [10],
  'replica 3': [10, 11],
};

/** The first two have directories of GlusterFS, which the server does not list. The others place files differently. */
const untriedOptions = ['features.shard', 'features.trash', 'cluster.nufa', 'cluster.switch'];

export function canFixLayoutFromMount(whole: ClusterVolume, server: ServerName | undefined): boolean {
  const { volume, subvolumes } = whole;
  const own = server === undefined ? undefined : brickReadOn(whole, server);
  if (own?.server == null) return false;
  const versions = tried[describeVolumeType(volume)] ?? [];
  return (
    // Later subvolumes lack the older directories if they were added without a fix-layout.
    subvolumes[0]?.bricks.includes(own) === true &&
    !untriedOptions.some((option) => isOptionOn(volume, option, false)) &&
    serversOf(whole).every(({ gluster }) => versions.includes(versionNumbers(gluster?.version ?? '').major))
  );
}
