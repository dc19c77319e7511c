// The findings about dead and dying disks.
import { byRepair, type FindingKind } from './finding-kind.ts';

const cause =
  'The disk, its cable or its controller has failed, its filesystem is damaged or locked, or it was removed or is not attached yet.';

const predicted = 'The disk is damaged or worn out, and predicts its own failure.';

/** The case of its consequences. */
export const onDeadDisk = {
  'dead-disk': { cause, remedy: 'Keep the disk, and follow the finding disk-failed.' },
} as const;

export const aboutDeadDisks = {
  'disk-failed': {
    severity: 'critical',
    cause,
    remedy:
      'Check dmesg on SERVER. If the disk is healthy, unlock it or repair its filesystem (xfs_repair, e2fsck), and mount it again. Do not format it, even if it looks blank. Otherwise replace it, and keep the old disk until the heal is done. To put a new disk in its place: mortar disk replace SUBJECT DEVICE. The repair moves its bricks to a spare slot instead.',
    ...byRepair,
    cases: {
      'without-copies': {
        cause,
        remedy:
          'Keep the disk: no other brick has its files. Check dmesg on SERVER, and reconnect the disk or copy it with ddrescue. Then repair the filesystem (xfs_repair, e2fsck) and mount it again. If that fails, restore the files from a backup.',
      },
    },
  },
  'disk-failing': {
    severity: 'warning',
    cause: predicted,
    remedy:
      'Add a new disk, and move each brick there with mortar volume replace-brick while the old disk still works. First back up volumes without copies. To find a blank disk: mortar disks.',
    actions: ['show-disks'],
    cases: {
      'without-bricks': {
        cause: predicted,
        remedy:
          'Replace the disk. If it is a slot, remove that first, so that it gets no brick. Its full report has the details.',
        command: 'smartctl -x DEVICE',
        on: 'SERVER',
      },
    },
  },
  'disk-hot': {
    severity: 'warning',
    cause:
      'The disk is hotter, or rarely colder, than its vendor allows. Heat slows it down and shortens its life.',
    remedy:
      'Check the fans and the airflow of SERVER, and the temperature of the room. The disk is checked again every hour.',
    command: 'smartctl -x DEVICE',
    on: 'SERVER',
  },
} as const satisfies Record<string, FindingKind>;
