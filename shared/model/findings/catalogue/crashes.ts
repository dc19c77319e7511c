// The finding about bricks that may have lost confirmed changes.
import { byRepair, type FindingKind } from './finding-kind.ts';

const cause =
  'Its server lost power, its filesystem failed, or an older state of it was restored. GlusterFS does not notice which changes it lacks, so clients could read old data.';

export const aboutCrashes = {
  'brick-crashed': {
    severity: 'warning',
    cause,
    remedy: 'Repair the brick from the others, and start it. What is overwritten is saved first.',
    ...byRepair,
    cases: {
      healing: {
        cause,
        remedy:
          'No action is required: Mortar repairs the brick from the others, starts it, and compares the copies.',
        isAutomatic: true,
      },
      waiting: {
        cause,
        remedy:
          'Resolve the obstacle. Mortar then repairs the brick and starts it. If the volume cannot wait, run mortar-agent unfence on SERVER: clients can then read old data, and make it permanent by writing.',
      },
      'no-survivor': {
        cause,
        remedy:
          'The brick serves unrepaired, because the others could not do without it. Mortar compares the recently changed files, and reports those that differ.',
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
