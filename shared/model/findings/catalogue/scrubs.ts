// Findings about what a scrub has found.
import { hourMs } from '../../../lib/time.ts';
import { byRepair, type FindingKind } from './finding-kind.ts';

export const aboutScrubs = {
  'copies-differ': {
    severity: 'critical',
    cause:
      'A crash lost unsynced changes, a disk has damaged a copy, or a brick was written to directly. GlusterFS has no marks for these differences.',
    remedy:
      'Clients can read either copy. Run no full heal, which can spread the wrong one. Repair the copies; the finding ends when Mortar has compared them again.',
    ...byRepair,
    cases: {
      crashed: {
        cause: 'A crash lost unsynced changes, and other bricks of the subvolume have not crashed.',
        remedy:
          'Clients can read old data. Follow the finding brick-crashed first: its heal takes the copies of the bricks that have not crashed. To choose the copies yourself, add --keep to mortar repair CODE SUBJECT.',
        actions: ['repair'],
      },
      fragments: {
        cause:
          'A crash lost unsynced changes, a disk has damaged a fragment, or a brick was written to directly. A scrub names a fragment with another size, version or owner. It detects wrong content, but names that fragment only with a redundancy of 2 or more.',
        remedy:
          'Clients can read wrong content. The repair rebuilds the fragments that are named, and lets you choose for the other files. The finding ends when Mortar has compared them again.',
        ...byRepair,
      },
    },
  },
  'heal-unchecked': {
    severity: 'warning',
    // It follows each reboot under writers.
    quietMs: hourMs,
    cause:
      'A brick of a dispersed volume has missed writes. Its heal can leave wrong fragments without a mark.',
    remedy:
      'No action is required: Mortar scrubs what has changed, once the heal has ended. Keep all bricks of the subvolume up until then. To follow it: mortar volume scrub VOLUME --show.',
    isAutomatic: true,
  },
  'scrub-incomplete': {
    severity: 'warning',
    cause:
      'A disk has read errors, a brick has no room for its list, or the servers cannot reach the bricks.',
    remedy:
      'Check dmesg and the free space on the servers of the volume. Then scrub it again, with --content if the last scrub read content.',
    command: 'mortar volume scrub VOLUME',
    cases: {
      paused: {
        cause:
          'A scrub waits for bricks, heals, moves and a freeze, so the copies are not compared meanwhile.',
        remedy: 'Remove the reason of the pause. The scrub then goes on automatically.',
        command: 'mortar volume scrub VOLUME --show',
      },
    },
  },
} as const satisfies Record<string, FindingKind>;
