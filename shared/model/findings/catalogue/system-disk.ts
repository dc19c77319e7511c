// Findings about the root filesystem of a server.
import { byRepair, type FindingKind } from './finding-kind.ts';

const unreserved =
  'The brick was created by hand, or storage.reserve was lowered. A full volume then also fills the root filesystem, which stops glusterd.';
const tooFull = 'The volume is too full for a larger storage.reserve.';

export const aboutSystemDisk = {
  'saved-copies-large': {
    severity: 'warning',
    cause: 'Repairs save what they discard, and Mortar never deletes these copies automatically.',
    remedy:
      'Delete those that you no longer need with mortar saved delete, or move /var/backups/mortar to a larger disk and leave a link. List them.',
    command: 'mortar saved',
  },
  'brick-on-root': {
    severity: 'warning',
    cause: unreserved,
    remedy:
      'Reserve NUMBER% for the system with storage.reserve. Clients lose that share of every brick of the volume. If cluster.toml declares the option, change it there.',
    ...byRepair,
    cases: {
      'beside-disks': {
        cause: unreserved,
        remedy:
          'Move the brick to a disk, like the others of its subvolume, or set storage.reserve of the volume to NUMBER.',
        command: 'mortar volume replace-brick VOLUME BRICK',
        actions: ['replace-brick'],
      },
      full: {
        cause: `${unreserved} ${tooFull}`,
        remedy: 'Delete files, expand and rebalance the volume, or move the brick to a disk.',
        command: 'mortar volume replace-brick VOLUME BRICK',
        actions: ['replace-brick'],
      },
      'full-and-needed': {
        cause: `${unreserved} ${tooFull}`,
        remedy:
          'Delete files, or expand the volume onto a disk or a root slot and rebalance it. Then set storage.reserve to NUMBER.',
        command: 'mortar volume grow VOLUME',
        actions: ['grow'],
      },
    },
  },
  'root-low-on-space': {
    severity: 'warning',
    cause: 'Files are filling the root filesystem. When it is full, glusterd stops.',
    remedy:
      'Delete files, or move them to a volume. Never delete files in a brick directly. List the largest directories.',
    on: 'SERVER',
    command: 'du -xh --max-depth=3 / | sort -h | tail -20',
    cases: {
      bricks: {
        cause: 'Bricks take more of the root filesystem than anything else.',
        remedy: 'Delete files through a mount, enlarge the disk, or expand and rebalance the volume.',
        command: 'mortar volume show VOLUME',
        actions: ['show-volume'],
      },
      inodes: {
        cause:
          'Many small files are using up the inodes of the root filesystem. Without inodes, glusterd stops.',
        remedy:
          'Delete files, or enlarge the disk. Delete the files of a brick only through a mount. List the directories with the most files.',
        on: 'SERVER',
        command: 'du -x --inodes --max-depth=3 / | sort -n | tail -20',
      },
      logs: {
        cause: 'Logs are filling the root filesystem. GlusterFS can repeat one error many times a second.',
        remedy:
          'Fix the error that the largest log repeats, then empty it with truncate -s 0: a deleted log keeps its space while it is open. List the largest logs.',
        on: 'SERVER',
        command: 'du -axh /var/log | sort -h | tail -20',
      },
    },
  },
} as const satisfies Record<string, FindingKind>;
