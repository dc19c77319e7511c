// Findings about space that a volume can get without new disks.

import { byRepair, type FindingKind } from './finding-kind.ts';

export const aboutSpaceAtHand = {
  'trash-kept': {
    severity: 'info',
    cause: 'With features.trash, GlusterFS keeps deleted and truncated files, and never removes them.',
    remedy: 'Restore the files that are still needed, then empty the trash. That deletes them for good.',
    ...byRepair,
  },
} as const satisfies Record<string, FindingKind>;
