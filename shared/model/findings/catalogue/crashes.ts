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
        remedy:
          'No action is required: Mortar heals the recently changed files from the other bricks, and compares them.',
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
      'not-compared': {
        cause,
        remedy: 'Resolve the obstacle. Mortar then compares the recently changed files.',
      },
      differing: {
        cause,
        remedy: 'Follow the finding copies-differ. Both end when the copies are proved equal.',
      },
      unproved: {
        cause,
        remedy:
          'Remove the cause, such as a program that keeps writing to these files. Mortar compares them again. Or accept the copies without a proof.',
        command: 'mortar volume scrub VOLUME --accept',
      },
      'no-copies': {
        cause,
        remedy:
          'The volume has no second copy. Check the files that were written shortly before the crash, or restore them from a backup. The finding ends after an hour, or when you accept it.',
        command: 'mortar volume scrub VOLUME --accept',
      },
    },
  },
} as const satisfies Record<string, FindingKind>;
