// Findings about the thin pools of LVM under bricks. NAME is the pool, and SOURCE its volume group.
import { type Advice, byRepair, type FindingKind } from './finding-kind.ts';

/** The advice for a pool that needs space, by what can be done about it. `first` precedes each remedy. */
function shortage(cause: string, first = ''): Omit<FindingKind, 'severity'> {
  const advise = (remedy: string): Advice => ({ cause, remedy: `${first}${remedy}` });
  return {
    ...advise(
      'Extend the pool from its volume group. With mode=auto, Mortar does that for the pools that thinPools.allow names.',
    ),
    ...byRepair,
    cases: {
      automatic: advise('Mortar is extending the pool.'),
      'no-room': {
        ...advise(
          'Add a disk to the volume group with vgextend, or as many as its RAID needs, raise the limit if one is named, or delete snapshots and files. Until then, write less.',
        ),
        command: 'lvs SOURCE',
        on: 'SERVER',
      },
    },
  };
}

const ofData =
  'Files and snapshots are filling the pool. Its filesystems may still show free space, but writes to a full pool are lost.';
const ofMetadata =
  'The pool has more blocks or snapshots than its metadata was sized for. When that is full, writes are lost.';

export const aboutThinPools = {
  // Enough for a trim and an automatic extension.
  'thin-pool-low': { severity: 'warning', quietMs: 60_000, ...shortage(ofData) },
  'thin-pool-full': { severity: 'critical', ...shortage(ofData) },
  'thin-metadata-low': { severity: 'warning', quietMs: 60_000, ...shortage(ofMetadata) },
  'thin-metadata-full': { severity: 'critical', ...shortage(ofMetadata) },
  'thin-pool-stopped': {
    severity: 'critical',
    ...shortage(
      'The data or the metadata of the pool is full, so it takes no more writes. Clients may see no error.',
      'Stop the writers, and later write their latest files again: these may contain only zeros. ',
    ),
  },
  'thin-pool-damaged': {
    severity: 'critical',
    cause: 'The kernel could not read or write the metadata of the pool.',
    remedy:
      'Check the disks of SERVER. Then replace the bricks in the pool, or repair it offline as man lvmthin describes.',
  },
  'thin-pool-unknown': {
    severity: 'warning',
    // The privileged process may be restarting.
    graceMs: 30_000,
    cause: 'The agent could not get the status of the pool from the kernel.',
    remedy:
      'Fix the error shown. Until then, the free space of its bricks is unknown, so check the pool yourself.',
    command: 'lvs NAME',
    on: 'SERVER',
  },
} as const satisfies Record<string, FindingKind>;
