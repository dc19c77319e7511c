// Findings about what an expansion can harm.
import { minuteMs } from '../../../lib/time.ts';
import type { FindingKind } from './finding-kind.ts';

export const aboutExpansions = {
  'deleted-open-files': {
    severity: 'info',
    // Many programs use such files briefly.
    quietMs: 10 * minuteMs,
    cause:
      'A program uses a temporary file, or a log that was deleted. The space is freed when it closes the file.',
    remedy: 'Restart the program to free the space. On the clients of VOLUME, lsof +L1 lists such files.',
  },
  'directories-unprotected': {
    severity: 'warning',
    cause:
      'A server cannot copy the directories to the new bricks, or cannot hold the clients. Mortar adds no bricks until it can, because GlusterFS could change the permissions of directories.',
    remedy:
      'Fix the error shown. For a failed mount or lock, see /var/log/glusterfs/mortar-mount.log on SERVER. Mortar tries again automatically.',
    cases: {
      'after-expansion': {
        cause:
          'The clients were not held while the bricks changed, and Mortar could not keep or restore everything.',
        remedy:
          'Restart the programs that had the named files open. On a mount of VOLUME, find . -type d -perm 000 lists the directories that were reset: repair them with chown and chmod. This finding ends after a day.',
      },
    },
  },
} as const satisfies Record<string, FindingKind>;
