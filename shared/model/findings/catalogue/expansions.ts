// Findings about what an expansion can harm.
import { minuteMs } from '../../../lib/time.ts';
import type { FindingKind } from './finding-kind.ts';

export const aboutExpansions = {
  'deleted-open-files': {
    severity: 'info',
    // Many programs use such files briefly.
    quietMs: 10 * minuteMs,
    cause:
      'A program uses a temporary file, or a log that was deleted. The space is freed when it closes the file. New bricks destroy such files, so an automatic expansion waits for them until an emergency.',
    remedy: 'Restart the program to free the space. On the clients of VOLUME, lsof +L1 lists such files.',
  },
  'directories-unprotected': {
    severity: 'warning',
    cause:
      'The server cannot read its brick, mount the volume, or write to /var/lib/mortar. Mortar adds no bricks until it can, because GlusterFS could reset the owner and mode of directories.',
    remedy:
      'Fix the error shown. For a failed mount, see /var/log/glusterfs/mortar-mount.log on SERVER. Mortar tries again automatically.',
    cases: {
      'after-expansion': {
        cause:
          'Directories may have lost their owner, mode or setgid bit when bricks were added, and Mortar could not restore them.',
        remedy:
          'On a mount of VOLUME, list the directories that were reset with find . -type d -perm 000, and repair them with chown and chmod. This finding ends after a day.',
      },
    },
  },
} as const satisfies Record<string, FindingKind>;
