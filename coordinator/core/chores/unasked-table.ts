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
    when: 'It crashed or is outdated',
    rests: { usual: minuteMs, unfinished: 20_000, failed: minuteMs },
    stoppedBy: ['freeze', 'mode=off'],
    isGated: true,
    harmless: 'Saves what it overwrites',
  },
  'settle-crash': {
    by: 'chore',
    what: 'End `brick-crashed`',
    when: 'Its copies are proved',
    rests: { unfinished: 20_000 },
    stoppedBy: ['freeze'],
    isGated: true,
    harmless: 'Changes no file',
  },
  'resume-heals': {
    by: 'chore',
    what: 'Resume heals',
    when: 'Dispersed or requested ones wait',
    // After `usualRestMs`, the quick repetitions would begin again.
    rests: { usual: 4 * minuteMs, unfinished: minuteMs },
    stoppedBy: ['freeze', 'mode=off'],
    harmless: 'Only with room; sets times',
  },
  'reclaim-space': {
    by: 'chore',
    what: 'Free preallocated space',
    when: 'An XFS brick is low',
    // Preallocation prevents fragmentation, so it is not freed more often than needed.
    rests: { usual: usualRestMs, nearlyFull: 10_000, failed: hourMs },
    stoppedBy: ['freeze', 'mode=off'],
    harmless: 'Frees only unwritten blocks',
  },
  'trim-thin-pool': {
    by: 'chore',
    what: 'Trim filesystems',
    when: 'Their thin pool is low',
    rests: { usual: hourMs, nearlyFull: usualRestMs },
    stoppedBy: ['freeze', 'mode=off'],
    harmless: 'Discards only unused blocks',
  },
  'extend-thin-pool': {
    by: 'chore',
    what: 'Extend a thin pool',
    when: 'It is low',
    rests: { unfinished: 5_000 },
    stoppedBy: ['freeze', 'mode=off', 'mode=plan'],
    needs: { setting: 'thinPools.allow', isSet: ({ thinPools }) => thinPools.allow.length > 0 },
    harmless: 'Only adds space',
  },
  'create-snapshot': {
    by: 'chore',
    what: 'Create snapshots',
    when: 'An interval begins',
    rests: snapshotRests,
    stoppedBy: unlessOff,
    needs: schedule,
    isGated: true,
    harmless: 'Never in low pools',
  },
  'delete-snapshot': {
    by: 'chore',
    what: 'Delete scheduled snapshots',
    when: 'Enough newer ones exist',
    rests: snapshotRests,
    stoppedBy: unlessOff,
    needs: schedule,
    isGated: true,
    harmless: 'Never active ones',
  },
  'stop-moves': {
    by: 'chore',
    what: 'Stop moving files',
    when: 'Its plan is paused, frozen or over',
    rests: { unfinished: 5_000 },
    stoppedBy: [],
    harmless: 'Its file stays whole',
  },
  'count-waste': {
    by: 'chore',
    what: 'Count waste',
    when: 'Low space, or orphans',
    rests: { usual: usualRestMs, unfinished: minuteMs, failed: hourMs },
    stoppedBy: ['freeze'],
    harmless: 'Only reads',
  },
  'scrub-brick': {
    by: 'chore',
    what: 'Scrub',
    when: 'Scheduled, or after crashes and heals',
    rests: { unfinished: 30_000, failed: hourMs },
    stoppedBy: ['freeze'],
    harmless: 'Only reads',
  },

  expand: {
    by: 'plan',
    what: 'Expand a volume',
    when: 'It is low',
    rests: '`cooldownSeconds`',
    stoppedBy: unlessAuto,
    needsApproval: ['reserve-raised', 'deleted-open-files', 'clients-unheld'],
    harmless: 'Moves files only [if you allow it](#moves-without-approval)',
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
    when: 'A spare exists',
    rests: { failed: dayMs },
    stoppedBy: unlessOff,
    needs: { setting: 'replace.auto=on', isSet: ({ replace }) => replace.auto === 'on' },
    harmless: 'Only from complete copies',
  },
  'restart-crashed': {
    by: 'plan',
    what: 'Restart bricks, self-heal daemons',
    when: 'They crashed, or a [disk was full](#full-disks)',
    rests: '3 a day',
    stoppedBy: unlessAuto,
    harmless: 'Never stopped bricks',
  },
  'repair-heals': {
    by: 'plan',
    what: 'Rebuild fragments',
    when: 'A heal left them wrong',
    rests: { failed: dayMs },
    stoppedBy: unlessOff,
    harmless: 'Only if the others agree',
  },
  'renew-task': {
    by: 'plan',
    what: 'Fix the layout',
    when: 'That caused `get-state-fails`',
    rests: { failed: dayMs },
    stoppedBy: ['freeze', 'maintenance'],
    harmless: 'Only without risks',
  },
  'restore-option': {
    by: 'plan',
    what: 'Restore an option',
    when: 'A repair has suspended the health check',
    rests: { failed: dayMs },
    stoppedBy: ['freeze', 'maintenance'],
    harmless: 'That plan announced it',
  },
  'keep-declared': {
    by: 'plan',
    what: 'Restore what is declared',
    when: 'Differences that `drift` forbids',
    rests: 'until `mortar apply` if failed',
    stoppedBy: ['freeze', 'maintenance'],
    harmless: 'Asks before clients lose access or space',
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
    when: 'Edits that `drift` forbids',
    rests: '1m',
    stoppedBy: [],
    harmless: 'Only its own entries',
  },
  remount: {
    by: 'agent',
    what: 'Remount',
    when: 'A client ended, or hung for 150s',
    rests: '5s to 5m',
    stoppedBy: [],
    harmless: 'Only its own dead mounts',
  },
  'lock-mount-point': {
    by: 'agent',
    what: 'Lock mount points',
    when: 'They are mounted',
    rests: '1h',
    stoppedBy: [],
    harmless: 'Only empty ones',
  },
  'restart-gateway': {
    by: 'agent',
    what: 'Restart NFS or S3',
    when: 'It ended, or lacks a layout',
    rests: '5s or more',
    stoppedBy: [],
    harmless: 'Clients get errors already',
  },
  'mount-late-disk': {
    by: 'agent',
    what: 'Mount a disk, start its bricks',
    when: 'It appears up to 1h late',
    rests: '5s to 5m',
    stoppedBy: [],
    harmless: 'Not what you stopped',
  },
  'settle-move': {
    by: 'agent',
    what: 'Finish or undo a move',
    when: 'A crash has interrupted a rebalance',
    rests: '5s to 1m',
    stoppedBy: [],
    harmless: 'Keeps each copy that a client has changed',
  },
  'restore-directories': {
    by: 'agent',
    what: 'Restore permissions',
    when: 'An expansion could not hold the clients',
    rests: '10s',
    stoppedBy: [],
    harmless: '[Keeps the changes of clients](risks.md#clients-during-an-expansion)',
  },
} as const satisfies Record<string, Unasked> & Record<ChoreStep['kind'], Unasked & { by: 'chore' }>;

export type UnaskedId = keyof typeof rows;

export const unaskedTable: { readonly [K in UnaskedId]: (typeof rows)[K] & Unasked } = rows;
