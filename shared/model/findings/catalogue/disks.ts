// Findings about thin pools, the disk provider and the disks that it has created.
import type { FindingKind } from './finding-kind.ts';
import { aboutThinPools } from './thin-pools.ts';

export const aboutDisks = {
  ...aboutThinPools,
  'disk-provider-failed': {
    severity: 'warning',
    cause: 'The program or the service behind it does not work, or its access has expired.',
    remedy:
      'Fix the error shown, or correct [disks] in /etc/mortar/coordinator.toml. Until then, no disks are created.',
  },
  'disk-cost-exceeded': {
    severity: 'warning',
    cause:
      'The provider has created larger disks than requested, its price has risen, or the limit was lowered.',
    remedy:
      'Raise disks.monthly_cost in /etc/mortar/coordinator.toml, or remove unused disks. Until then, no disks are created or enlarged.',
  },
  'disk-not-there': {
    severity: 'warning',
    // Enough to attach a disk, and for udev to announce it.
    graceMs: 300_000,
    cause:
      'The provider has not attached the disk to this server, reports another serial number, or the disk was not blank.',
    remedy:
      'Attach the disk to SERVER. No further disks are created until then. If the disk is not needed, remove it.',
    command: 'mortar disk remove SERVER MOUNT',
    actions: ['remove-disk'],
    cases: {
      needed: {
        cause: 'The disk is detached, not mounted or failing, or it was not blank.',
        remedy:
          'Keep the disk: it may hold a brick or other data. Check that it is attached to SERVER, and fix the problem named in the finding. No further disks are created until then.',
        command: 'mortar servers SERVER',
        actions: ['show-server'],
      },
    },
  },
  'disk-unused': {
    severity: 'info',
    cause: 'An expansion was cancelled or no longer needed after its disks were created.',
    remedy: 'The next expansion uses the disk. If it is not needed, remove it.',
    command: 'mortar disk remove SERVER MOUNT',
    actions: ['remove-disk'],
    cases: {
      unknown: {
        cause: 'The database of the coordinator was restored from a backup that is older than the disk.',
        remedy:
          'The disk may hold a brick, even if it is not mounted. Only if lsblk -f on its server shows it without a filesystem, remove it with the tools of the provider.',
      },
    },
  },
} as const satisfies Record<string, FindingKind>;
