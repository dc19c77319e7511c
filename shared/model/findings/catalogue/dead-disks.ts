// The finding about a dead disk with bricks.
import { byRepair, type FindingKind } from './finding-kind.ts';

const cause =
  'The disk, its cable or its controller has failed, its filesystem is damaged, or it was removed or is not attached yet.';

/** The case of its consequences. */
export const onDeadDisk = {
  'dead-disk': { cause, remedy: 'Keep the disk, and follow the finding disk-failed.' },
} as const;

export const aboutDeadDisks = {
  'disk-failed': {
    severity: 'critical',
    cause,
    remedy:
      'Check dmesg on SERVER. If the disk is healthy, repair its filesystem and mount it again. Otherwise replace it with a spare slot, or with a new disk in its place: declare that disk for the same mount point, or name it with --device. Keep the old disk until the heal is done.',
    ...byRepair,
    cases: {
      'without-copies': {
        cause,
        remedy:
          'Keep the disk: no other brick has its files. Check dmesg on SERVER, and reconnect the disk or copy it with ddrescue. Then repair the filesystem and mount it again. If that fails, restore the files from a backup.',
      },
    },
  },
} as const satisfies Record<string, FindingKind>;
