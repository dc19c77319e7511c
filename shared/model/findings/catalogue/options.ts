// Findings about volume options that make clients fail.
import { byRepair, type FindingKind } from './finding-kind.ts';

const undeclare = 'Remove the option from cluster.toml if it is there.';

export const aboutOptions = {
  'mode-forced': {
    severity: 'warning',
    cause:
      'GlusterFS also applies storage.force-create-mode to its pointers between subvolumes, which then look like empty files.',
    remedy: `${undeclare} Restore its default. Afterwards, if VOLUME has several subvolumes, follow "Files that read as empty" in /usr/share/doc/mortar-cli/guide/recovery.md on the coordinator host.`,
    ...byRepair,
  },
  'options-harmful': {
    severity: 'warning',
    cause:
      'The option was set with gluster, by an option group, or before Mortar refused it. The options about caches do no harm if each file has only one client.',
    remedy: `${undeclare} Restore its default. The preview lists all such options. Afterwards, mount the volume again on clients that may have cached old data.`,
    ...byRepair,
  },
  'sharding-off': {
    severity: 'critical',
    cause:
      'features.shard was turned off, for example by gluster volume reset. The other shards are still on the bricks.',
    remedy: `Stop the programs that write. ${undeclare} Turn sharding on again. A file that was written meanwhile gets its earlier size back: compare it with a backup.`,
    ...byRepair,
  },
  'reserve-off': {
    severity: 'warning',
    cause:
      'Without a reserve, a brick stops checking its free space, and does not notice that files were deleted.',
    remedy: `${undeclare} Restore the default of 1%.`,
    ...byRepair,
  },
  'layout-unweighted': {
    severity: 'warning',
    cause:
      'Each subvolume gets the same share of the files, whatever its size. The estimates in plans assume shares by size.',
    remedy: `${undeclare} Turn it on. Existing directories change with the next rebalance.`,
    ...byRepair,
  },
  'shards-diverted': {
    severity: 'warning',
    cause:
      'GlusterFS creates the shards of that subvolume on others, and such a write can fail with "Stale file handle".',
    remedy:
      'Delete files, or enlarge the disks of that subvolume. A lower limit gains time while more than 1% is free. Set it in cluster.toml if it is there, or else: gluster volume set VOLUME cluster.min-free-disk 1%.',
  },
  'shards-hidden': {
    severity: 'critical',
    cause:
      'A deletion through a mount of a directory creates a second .shard there, which hides the real one from new mounts.',
    remedy:
      'Unmount the directories of VOLUME, and mount only the whole volume. Delete its shares, keeping their files, and remove other directories from auth.allow. This repairs no earlier damage: compare files larger than one shard with a backup, through a new mount.',
  },
} as const satisfies Record<string, FindingKind>;
