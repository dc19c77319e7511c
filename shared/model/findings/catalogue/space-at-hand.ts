// Findings about space that a volume can get without new disks.

import { byRepair, type FindingKind } from './finding-kind.ts';

const unallocated =
  'A disk was enlarged, or has unused space, but a layer between it and the filesystem of a brick still has its old size.';

export const aboutSpaceAtHand = {
  'trash-kept': {
    severity: 'info',
    cause: 'With features.trash, GlusterFS keeps deleted and truncated files, and never removes them.',
    remedy: 'Restore the files that are still needed, then empty the trash. That deletes them for good.',
    ...byRepair,
  },
  'space-unallocated': {
    severity: 'info',
    cause: unallocated,
    remedy:
      'Unless the space is meant for something else, enlarge the layers and the filesystems. They stay in use meanwhile.',
    ...byRepair,
    cases: {
      'by-hand': {
        cause: unallocated,
        remedy:
          'Enlarge the layers of each server from the disk upwards, without a reboot in between: with growpart, mdadm --grow, multipathd resize map, cryptsetup resize, pvresize or lvextend. The next expansion then enlarges XFS and ext4. For btrfs, use btrfs filesystem resize, and for ZFS, zpool online -e.',
      },
    },
  },
} as const satisfies Record<string, FindingKind>;
