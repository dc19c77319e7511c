// Findings about plans that have failed or cannot continue.
import { minuteMs } from '../../../lib/time.ts';
import type { FindingKind } from './finding-kind.ts';

export const aboutPlans = {
  'plan-failed': {
    severity: 'critical',
    cause: 'glusterd refused a step, a server went offline, or a step timed out.',
    remedy:
      'Check which step failed, and why. Fix the cause, then request the change again. If the policy still requires an expansion or a rebalance, Mortar plans it again after the cooldown. This finding ends when a plan for VOLUME succeeds, or after a day. If an automatic expansion added no bricks, it also ends when VOLUME has enough space again.',
    command: 'mortar plan show PLAN',
    actions: ['show-plan'],
    cases: {
      'after-removal': {
        cause: 'The bricks were removed, but files were left on them, or they could not be searched.',
        remedy:
          'Do not shrink the volume again, and do not wipe the removed bricks. Follow "Files on removed bricks" in /usr/share/doc/mortar-cli/guide/recovery.md on the coordinator host. This finding ends when a plan for VOLUME succeeds, or after a day.',
        command: 'mortar plan show PLAN',
        actions: ['show-plan'],
      },
    },
  },
  'plan-stuck': {
    severity: 'warning',
    // As for `heals-waiting`, which is often its cause.
    graceMs: 15 * minuteMs,
    cause:
      'The next step needs a change that Mortar does not make itself. The plan waits without a time limit, and can delay an expansion of the volume.',
    remedy:
      'Remove the obstacle, and the plan continues. To give up: mortar plan cancel PLAN. Check the waiting step.',
    command: 'mortar plan show PLAN',
    actions: ['show-plan', 'cancel-plan'],
    cases: {
      directory: {
        cause:
          'The filesystem of the slot is frozen, its disk does not respond, or the order has not reached the server. Plans of other volumes wait too.',
        remedy:
          'On SERVER, check dmesg and journalctl -u mortar-privileged. If a snapshot has left the filesystem frozen, thaw it with fsfreeze --unfreeze and its mount point. The plan then continues.',
      },
      heal: {
        cause:
          'Some files are in split-brain or cannot be read or written, or the self-heal daemon does not work. The new brick is incomplete, and the plan can delay an expansion of the volume.',
        remedy:
          'Keep the old brick if it still exists, and follow the other findings about VOLUME. The plan continues when the files are healed. If you end it with mortar plan cancel PLAN, the new brick stays and GlusterFS keeps trying. List the files.',
        command: 'mortar volume heals VOLUME',
        actions: ['show-heals', 'cancel-plan'],
      },
    },
  },
  'changes-frozen': {
    severity: 'info',
    cause: 'An operator has frozen the cluster.',
    remedy: 'Thaw the cluster to allow changes again.',
    command: 'mortar thaw',
  },
} as const satisfies Record<string, FindingKind>;
