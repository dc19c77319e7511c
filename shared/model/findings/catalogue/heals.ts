// Findings about rebuilds, and pending heals that waiting does not end.
import { byRepair, type FindingKind } from './finding-kind.ts';

export const aboutHeals = {
  'subvolume-rebuilding': {
    severity: 'warning',
    cause: 'A brick was replaced, added or wiped. It is no copy until GlusterFS has healed all files to it.',
    remedy:
      'Keep the other bricks of the subvolume up until this finding ends. If the progress stops, see which files wait.',
    command: 'mortar volume heals VOLUME',
    actions: ['show-heals'],
  },
  'split-brain': {
    severity: 'critical',
    cause: 'Clients changed the same entries on different bricks while these could not reach each other.',
    remedy:
      'Clients get I/O errors for these entries. Compare their copies and choose which to keep. Mortar saves the other copies first.',
    ...byRepair,
  },
  'heals-stuck': {
    severity: 'warning',
    cause:
      'A brick failed while these files were created or deleted, or they were deleted directly on a brick.',
    remedy:
      'These entries block maintenance and most changes. Mortar creates the missing copies, and saves and deletes the remains of files without a name.',
    ...byRepair,
  },
} as const satisfies Record<string, FindingKind>;
