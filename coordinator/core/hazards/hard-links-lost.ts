// GlusterFS 11 can delete names of files with hard links during a removal, without an error. Operators must list the names first.

import { isAtLeast11 } from '../../../shared/model/report/gluster-version.ts';
import { isOptionOn } from '../../../shared/model/volume/volume.ts';
import { bricksOf } from '../cluster/cluster.ts';
import { type Hazard, refuse, type Situation, warn } from './hazard.ts';

const linkWarning =
  'GlusterFS 11 can delete names of files with hard links during a removal: to list them first, follow "Hard links" in /usr/share/doc/mortar-cli/guide/repairs.md on the coordinator host';

const onRemoval = [refuse(whyLinksAtRisk), warn('hard-links-lost', linkWarning)];

export const hardLinksLost: Hazard = {
  id: 'hard-links-lost',
  versions: { name: '11 and later', includes: isAtLeast11 },
  trigger: 'A subvolume is removed.',
  harm: 'Files with hard links can silently lose names.',
  response: 'Warns. Refuses during its first scan, or if it finds hard links.',
  advice: 'List the names first, and restore them afterwards.',
  guide: { page: 'repairs.md', heading: 'Hard links' },
  effects: { add: [], layout: [], move: [], remove: onRemoval, commit: [], replace: [] },
};

/** All bricks count: files also move between those that stay, and a new brick may have been scanned before its heal. */
function whyLinksAtRisk({ volume, isOrdering }: Situation): string | null {
  // Operators turn the check off once they have their list.
  if (!isOptionOn(volume.volume, 'user.mortar-check-links', true)) return null;
  const { name } = volume.volume;
  const scans = bricksOf(volume).flatMap(({ seen }) => seen?.walk ?? []);
  if (scans.some(({ hasHardLinks }) => hasHardLinks)) return `${name} has hard links, and ${linkWarning}`;
  // An order does not wait for the scan, because its plan may have just added bricks.
  return !isOrdering && scans.some(({ passedFrom }) => passedFrom === null)
    ? `the first scan of ${name} for hard links has not ended, and ${linkWarning}`
    : null;
}
