// Findings about the speed of disks and the memory of processes.
import type { FindingKind } from './finding-kind.ts';

const slowDisk = 'The disk is failing, is throttled, or is of a slower kind than its partners.';
const checkDisk = 'Check its SMART data, its cable and the kernel log of SERVER.';
const leak =
  'The process leaks memory, or its caches are too large for the host. The kernel kills a process when no memory is left.';

export const aboutLoad = {
  'disk-slow': {
    severity: 'warning',
    cause: `${slowDisk} Each write waits for the slowest brick of its subvolume.`,
    remedy: `${checkDisk} If it is failing, move its bricks to another disk.`,
    command: 'mortar volume replace-brick VOLUME BRICK',
    actions: ['replace-brick'],
    cases: {
      'without-copies': {
        cause: slowDisk,
        remedy: `${checkDisk} If it is failing, back up VOLUME now: its files have no other copy.`,
      },
    },
  },
  'memory-running-out': {
    severity: 'warning',
    cause: leak,
    remedy: 'Add memory, or put SERVER into maintenance and reboot it before the memory runs out.',
    cases: {
      mount: {
        cause: leak,
        remedy:
          'Stop the programs that use MOUNT on SERVER, and mount it again. If it grows again, lower performance.cache-size of the volume or the mount option lru-limit.',
      },
    },
  },
} as const satisfies Record<string, FindingKind>;
