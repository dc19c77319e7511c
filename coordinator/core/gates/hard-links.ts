// GlusterFS 11 can delete names of files with hard links during a removal, without an error. Operators must list the names first.
import { isAtLeast11 } from '../../../shared/model/report/gluster.ts';
import { isOptionOn } from '../../../shared/model/volume/volume.ts';
import { bricksOf, type ClusterBrick, type ClusterVolume } from '../cluster/cluster.ts';

/** Operators turn it off once they have their list. */
const checkOption = 'user.mortar-check-links';

export const linkWarning =
  'GlusterFS 11 can delete names of files with hard links during a removal: to list them first, follow /usr/share/doc/mortar-cli/guide/hard-links.md on the coordinator host';

export function mayLoseLinks(volume: ClusterVolume): boolean {
  return bricksOf(volume).some(({ server }) => isAtLeast11(server?.gluster?.version ?? ''));
}

/** Why no subvolume may be removed; null if no hard links are known. All bricks count, because files also move between those that stay. */
export function whyLinksAtRisk(volume: ClusterVolume): string | null {
  if (!areLinksChecked(volume)) return null;
  const hasLinks = bricksOf(volume).some(({ seen }) => seen?.walk?.hasHardLinks);
  return hasLinks ? `${volume.volume.name} has hard links, and ${linkWarning}` : null;
}

/** The same while the first scan may still find some. */
export function whyLinksUnknown(volume: ClusterVolume): string | null {
  if (!areLinksChecked(volume) || !bricksOf(volume).some(isInFirstScan)) return null;
  return `the first scan of ${volume.volume.name} for hard links has not ended, and ${linkWarning}`;
}

function areLinksChecked(volume: ClusterVolume): boolean {
  return mayLoseLinks(volume) && isOptionOn(volume.volume, checkOption, true);
}

/** One complete scan per subvolume is not enough: a new brick may have been scanned before its heal. */
function isInFirstScan({ seen }: ClusterBrick): boolean {
  return seen?.walk?.passedFrom === null;
}
