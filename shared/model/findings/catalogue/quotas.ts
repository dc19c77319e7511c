// Findings about the quotas of volumes and shares.
import { minuteMs } from '../../../lib/time.ts';
import { byRepair, type FindingKind } from './finding-kind.ts';

export const aboutQuotas = {
  'quota-full': {
    severity: 'critical',
    cause: 'Clients have written as much as the quota on the root of the volume allows.',
    remedy: 'Delete files or raise the quota; more bricks do not help.',
    ...byRepair,
    command: `${byRepair.command} --size SIZE`,
  },
  'quota-low': {
    severity: 'warning',
    cause:
      'The space left in the root quota of the volume is below the policy threshold. The bricks still have space.',
    remedy: 'Raise the quota before it is used up; more bricks do not help.',
    ...byRepair,
    command: `${byRepair.command} --size SIZE`,
  },
  'quota-daemon-down': {
    severity: 'warning',
    // glusterd restarts it when the quota of a volume is changed.
    graceMs: minuteMs,
    cause:
      'The quota daemon (quotad) has crashed or was killed. Without it, clients can write more than their quota or share allows, and df can hang or show wrong sizes.',
    remedy:
      'Start it again. This does not interrupt the volume, but also starts its stopped bricks. If the daemon stops again, check /var/log/glusterfs/quotad.log on SERVER.',
    ...byRepair,
  },
  'share-full': {
    severity: 'warning',
    cause: 'The clients of the share have written as much as its size allows.',
    remedy: 'Delete files in it, or enlarge it; more bricks do not help.',
    command: 'mortar share resize NAME SIZE',
  },
  'directory-quota-full': {
    severity: 'warning',
    cause: 'Clients have written as much as the quota of the directory (limit-usage) allows.',
    remedy: 'Delete files in it, or raise its quota; more bricks do not help.',
    ...byRepair,
    command: `${byRepair.command} --size SIZE`,
  },
  'file-quota-full': {
    severity: 'warning',
    cause:
      'Clients have created as many files and directories as the quota of the directory (limit-objects) allows.',
    remedy: 'Delete files in it, or raise its quota; more bricks do not help.',
    ...byRepair,
    command: `${byRepair.command} --files NUMBER`,
  },
  'quotas-unwatched': {
    severity: 'info',
    cause: 'Mortar reads up to 1,000 quotas of a volume, in directories less than 40 levels deep.',
    remedy: 'Watch the others yourself, or remove quotas that are no longer needed.',
  },
  'quotas-unsafe': {
    severity: 'warning',
    cause:
      'The quota daemon of GlusterFS 11 crashes or hangs if several volumes have quotas or shares. Starting it again does not help.',
    remedy:
      'Keep the quotas of one volume per pool, and turn off the others: follow "Quotas on several volumes" in /usr/share/doc/mortar-cli/guide/recovery.md on the coordinator host.',
  },
} as const satisfies Record<string, FindingKind>;
