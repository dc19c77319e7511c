// Everything that Mortar changes on servers without a request. Chores take their rests and stops from here, plans their consent, and the guide its
// list. test/coordinator/core/chores/law-15.test.ts demands a trial of each row.
import { dayMs, hourMs, minuteMs } from '../../../shared/lib/time.ts';
import type { RiskCode } from '../../../shared/model/plan/risk.ts';
import type { Policy } from '../../../shared/model/policy/policy.ts';
import { type ChoreStep, usualRestMs } from '../cluster/chore.ts';

export type Stop = 'freeze' | 'maintenance' | 'mode=off' | 'mode=plan';

/** The least times between two runs for one subject, in ms. */
export interface Rests {
  readonly usual?: number;
  readonly nearlyFull?: number;
  readonly busy?: number;
  readonly unfinished?: number;
  readonly failed?: number;
}

/** The texts are cells of the guide. */
export interface Unasked {
  /** `chore`: an order without a plan. `plan`: a plan without an approval. `agent`: work of an agent without an order. */
  readonly by: 'chore' | 'plan' | 'agent';
  readonly what: string;
  readonly when: string;
  /** A text if the policy sets them, or the process that does the work. */
  readonly rests: Rests | string;
  /** For plans, the gates enforce the freeze and the maintenance. */
  readonly stoppedBy: readonly Stop[];
  /** The setting without which it does not happen. None of them is a default. */
  readonly needs?: { readonly setting: string; isSet(policy: Policy): boolean };
  /** A plan with one of these is only proposed. */
  readonly needsApproval?: readonly RiskCode[];
  /** Whether a chore passes gates, and so waits until no server is quiet. */
  readonly isGated?: true;
  /** Why it keeps law 15. */
  readonly harmless: string;
}

const unlessOff = ['freeze', 'maintenance', 'mode=off'] as const;
const unlessAuto = [...unlessOff, 'mode=plan'] as const;
const schedule = {
  setting: 'snapshots.intervalSeconds',
  isSet: ({ snapshots }: Policy) => snapshots.intervalSeconds !== null,
};
/** After a success, only the report is missing. */
const snapshotRests = { usual: usualRestMs, busy: minuteMs };

const rows = {
  'mend-brick': {
    by: 'chore',
    what: 'Repair and start a fenced brick',
    when: 'The brick has crashed or is outdated',
    rests: { usual: minuteMs, unfinished: 20_000, failed: minuteMs },
    stoppedBy: ['freeze', 'mode=off'],
    isGated: true,
    harmless: 'It saves what it overwrites',
  },
  'settle-crash': {
    by: 'chore',
    what: 'End the finding `brick-crashed`',
    when: 'A scrub has proved the brick',
    rests: { unfinished: 20_000 },
    stoppedBy: ['freeze'],
    isGated: true,
    harmless: 'It changes no file',
  },
  'resume-heals': {
    by: 'chore',
    what: 'Resume heals',
    when: 'Heals of a dispersed volume, or heals that a repair has requested, are pending',
    // After `usualRestMs`, the quick repetitions would begin again.
    rests: { usual: 4 * minuteMs, unfinished: minuteMs },
    stoppedBy: ['freeze', 'mode=off'],
    harmless:
      'It starts only heals that fit on the disk. If differing timestamps block the heal of a directory, it changes only those',
  },
  'reclaim-space': {
    by: 'chore',
    what: 'Free preallocated space',
    when: 'An XFS brick is low',
    // Preallocation prevents fragmentation, so it is not freed more often than needed.
    rests: { usual: usualRestMs, nearlyFull: 10_000, failed: hourMs },
    stoppedBy: ['freeze', 'mode=off'],
    harmless: 'It frees only unwritten blocks',
  },
  'trim-thin-pool': {
    by: 'chore',
    what: 'Trim filesystems',
    when: 'Their thin pool is low',
    rests: { usual: hourMs, nearlyFull: usualRestMs },
    stoppedBy: ['freeze', 'mode=off'],
    harmless: 'It discards only unused blocks',
  },
  'extend-thin-pool': {
    by: 'chore',
    what: 'Extend a thin pool',
    when: 'It is low',
    rests: { unfinished: 5_000 },
    stoppedBy: ['freeze', 'mode=off', 'mode=plan'],
    needs: { setting: 'thinPools.allow', isSet: ({ thinPools }) => thinPools.allow.length > 0 },
    harmless: 'It only adds space',
  },
  'create-snapshot': {
    by: 'chore',
    what: 'Create snapshots',
    when: 'An interval begins',
    rests: snapshotRests,
    stoppedBy: unlessOff,
    needs: schedule,
    isGated: true,
    harmless: 'It takes none while a thin pool is low',
  },
  'delete-snapshot': {
    by: 'chore',
    what: 'Delete scheduled snapshots',
    when: 'Enough newer ones exist',
    rests: snapshotRests,
    stoppedBy: unlessOff,
    needs: schedule,
    isGated: true,
    harmless: 'It keeps activated snapshots, which may be mounted',
  },
  'stop-moves': {
    by: 'chore',
    what: 'Stop moving files',
    when: 'Their plan is paused, frozen or over',
    rests: { unfinished: 5_000 },
    stoppedBy: [],
    harmless: 'The file that is moving stays whole',
  },
  'count-waste': {
    by: 'chore',
    what: 'Count waste',
    when: 'The volume is low, or the scan has found remains of deleted files',
    rests: { usual: usualRestMs, unfinished: minuteMs, failed: hourMs },
    stoppedBy: ['freeze'],
    harmless: 'It only reads',
  },
  'scrub-brick': {
    by: 'chore',
    what: 'Scrub',
    when: 'A scrub is scheduled, or a brick has crashed or was healed',
    rests: { unfinished: 30_000, failed: hourMs },
    stoppedBy: ['freeze'],
    harmless: 'It only reads',
  },

  expand: {
    by: 'plan',
    what: 'Expand a volume',
    when: 'It is low',
    rests: '`cooldownSeconds`',
    stoppedBy: unlessAuto,
    needsApproval: ['reserve-raised', 'deleted-open-files', 'clients-unheld'],
    harmless: 'It moves files only [if you allow it](#moves-without-approval)',
  },
  rebalance: {
    by: 'plan',
    what: 'Rebalance',
    when: 'A subvolume is low',
    rests: '`balance.intervalSeconds`',
    stoppedBy: unlessAuto,
    needs: { setting: 'balance.mode=auto', isSet: ({ balance }) => balance.mode === 'auto' },
    harmless: '**It [can lose a change](#rebalance)**',
  },
  'replace-disk': {
    by: 'plan',
    what: 'Replace dead disks',
    when: 'A spare slot exists',
    rests: { failed: dayMs },
    stoppedBy: unlessOff,
    needs: { setting: 'replace.auto=on', isSet: ({ replace }) => replace.auto === 'on' },
    harmless: 'It starts only if the remaining copies are complete',
  },
  'restart-crashed': {
    by: 'plan',
    what: 'Restart bricks and self-heal daemons',
    when: 'They crashed, or a [disk was full](#full-disks)',
    rests: 'at most 3 times a day',
    stoppedBy: unlessAuto,
    harmless: 'It never starts a brick that you have stopped',
  },
  'repair-heals': {
    by: 'plan',
    what: 'Rebuild fragments',
    when: 'A heal has left wrong fragments',
    rests: { failed: dayMs },
    stoppedBy: unlessOff,
    harmless: 'It acts only if the other fragments agree',
  },
  'renew-task': {
    by: 'plan',
    what: 'Fix the layout',
    when: 'The record of an earlier task makes `gluster get-state` fail',
    rests: { failed: dayMs },
    stoppedBy: ['freeze', 'maintenance'],
    harmless: 'It starts only if the plan has no risks',
  },
  'restore-option': {
    by: 'plan',
    what: 'Resume the health check of GlusterFS',
    when: 'A repair has suspended it, and the disks have room again',
    rests: { failed: dayMs },
    stoppedBy: ['freeze', 'maintenance'],
    harmless: 'It only undoes a change of that repair',
  },
  'keep-declared': {
    by: 'plan',
    what: 'Restore what is declared',
    when: 'The cluster differs from the declaration, unless `drift` is `report`',
    rests: 'until `mortar apply` if failed',
    stoppedBy: ['freeze', 'maintenance'],
    harmless: 'It asks before clients lose access or space',
  },
  'keep-access': {
    by: 'plan',
    what: 'Update `auth.allow`',
    when: 'A server or a declared mount comes or goes',
    rests: { failed: 5 * minuteMs },
    stoppedBy: ['freeze', 'maintenance'],
    harmless: 'A host leaves the list only after it has unmounted',
  },

  'keep-configuration': {
    by: 'agent',
    what: 'Restore hosts, firewall and mounts',
    when: 'They were edited by hand, unless `drift` is `report`',
    rests: '1m',
    stoppedBy: [],
    harmless: 'It changes only the entries of Mortar',
  },
  remount: {
    by: 'agent',
    what: 'Remount',
    when: 'The process of a mount has ended, or has hung for 150s',
    rests: '5s to 5m',
    stoppedBy: [],
    harmless: 'It renews only declared mounts that no longer work',
  },
  'lock-mount-point': {
    by: 'agent',
    what: 'Lock mount points',
    when: 'A volume is mounted on them',
    rests: '1h',
    stoppedBy: [],
    harmless: 'It locks only empty directories',
  },
  'restart-gateway': {
    by: 'agent',
    what: 'Restart NFS or S3',
    when: 'The gateway has ended, or has missed a subvolume that was offline',
    rests: '5s or more',
    stoppedBy: [],
    harmless: 'Its clients already get errors',
  },
  'mount-late-disk': {
    by: 'agent',
    what: 'Mount a disk, and start its bricks',
    when: 'The disk appears up to 1h after the boot',
    rests: '5s to 5m',
    stoppedBy: [],
    harmless: 'It starts no brick that you have stopped',
  },
  'settle-move': {
    by: 'agent',
    what: 'Finish or undo a move, and request the heal of its file',
    when: 'A crash has interrupted a rebalance or shrink',
    rests: '5s to 1m',
    stoppedBy: [],
    harmless: 'It keeps each copy that a client has changed',
  },
  'restore-directories': {
    by: 'agent',
    what: 'Restore permissions',
    when: 'An expansion could not make the clients wait',
    rests: '10s',
    stoppedBy: [],
    harmless: 'It [keeps the changes of clients](risks.md#clients-during-an-expansion)',
  },
} as const satisfies Record<string, Unasked> & Record<ChoreStep['kind'], Unasked & { by: 'chore' }>;

export type UnaskedId = keyof typeof rows;

export const unaskedTable: { readonly [K in UnaskedId]: (typeof rows)[K] & Unasked } = rows;
