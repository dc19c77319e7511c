// Findings about the snapshots of volumes.
import { minuteMs } from '../../../lib/time.ts';
import type { FindingKind } from './finding-kind.ts';

export const aboutSnapshots = {
  'snapshots-overdue': {
    severity: 'warning',
    // The schedule waits for plans and for servers that restart.
    graceMs: 15 * minuteMs,
    cause:
      'The policy asks for snapshots, but one cannot be created or deleted. The newest ones are kept meanwhile.',
    remedy:
      'Remove the obstacle; the schedule then continues. If the volume needs no snapshots, turn it off.',
    command: 'mortar policy VOLUME --set snapshots.intervalSeconds=none',
    actions: ['edit-policy'],
  },
} as const satisfies Record<string, FindingKind>;
