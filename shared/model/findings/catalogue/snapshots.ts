// Findings about the snapshots of volumes.
import { dayMs, minuteMs } from '../../../lib/time.ts';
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
  'snapshot-still-active': {
    severity: 'warning',
    // A restore of files from the oldest snapshot may take that long.
    graceMs: dayMs,
    cause:
      'The schedule deletes no active snapshot, because it may be mounted. It keeps taking space in its thin pools.',
    remedy:
      'If GlusterFS activates all new snapshots, run "gluster snapshot config activate-on-create disable". Unmount the snapshot and deactivate it; the schedule then deletes it.',
    command: 'gluster snapshot deactivate NAME',
  },
} as const satisfies Record<string, FindingKind>;
