// The finding about bricks that may have lost confirmed changes.
import { byRepair, type FindingKind } from './finding-kind.ts';

const cause =
  'Its server lost power, or its filesystem failed. GlusterFS does not notice which changes were lost, so clients can read old data.';

export const aboutCrashes = {
  'brick-crashed': {
    severity: 'warning',
    cause,
    remedy:
      'Heal the recently changed files from the other bricks. Do not start a full heal: it can spread the old data.',
    ...byRepair,
    cases: {
      healing: {
        cause,
        remedy: 'No action is required: Mortar heals the recently changed files from the other bricks.',
        isAutomatic: true,
      },
      waiting: {
        cause,
        remedy: 'Resolve the obstacle. Mortar then heals the recently changed files from the other bricks.',
      },
      'no-survivor': {
        cause,
        remedy:
          'No complete copy is free of a crash. Mortar compares the recently changed files, and reports those that differ.',
        isAutomatic: true,
      },
      'no-copies': {
        cause,
        remedy: 'The volume has no second copy. Check the files that were written shortly before the crash.',
      },
    },
  },
} as const satisfies Record<string, FindingKind>;
