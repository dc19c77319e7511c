// Findings about volumes that need space.

import { riskOfMoves } from '../../policy/unattended-moves.ts';
import { type Advice, byRepair, type FindingKind } from './finding-kind.ts';
import { aboutQuotas } from './quotas.ts';
import { aboutSnapshots } from './snapshots.ts';

const unbalanced: Advice = {
  cause: 'Most files are still on the old bricks: subvolumes that were added later only receive new files.',
  remedy: 'Create a plan to rebalance the volume, then approve it.',
  command: 'mortar volume rebalance VOLUME',
  actions: ['rebalance'],
};

const cancelled: Advice = {
  cause: 'Some subvolumes are fuller than others, and an operator has cancelled the rebalance of the volume.',
  remedy:
    'Create a new plan to rebalance the volume, then approve it. To see when Mortar plans it without a request: mortar volume show VOLUME.',
  command: 'mortar volume rebalance VOLUME',
  actions: ['rebalance', 'show-volume'],
};

const settled: Advice = {
  cause:
    'The last rebalance could not relieve the full subvolume, because the layout assigns its files to it.',
  remedy:
    'Delete files, or enlarge the disks of the full subvolume. Otherwise expand the volume, and then rebalance it: only new bricks change the layout.',
  command: 'mortar volume grow VOLUME',
  actions: ['grow'],
};

const withoutMoving =
  'delete files, or enlarge the disks of the full subvolume. Mortar then starts or offers the expansion of their filesystems. New bricks do not relieve that subvolume. A fix-layout helps only if bricks were added by hand without one.';

const staying =
  'Some subvolumes are fuller than others, and a rebalance could damage or hide files of this volume.';

/** Cases of a full subvolume whose files cannot be moved. */
const unmoved = {
  unmovable: {
    cause: staying,
    remedy: `Remove the obstacle named in the finding, if possible. Otherwise ${withoutMoving}`,
  },
  sharded: {
    cause:
      'Some subvolumes are fuller than others, and a rebalance could damage sharded files. Below cluster.min-free-disk (10% by default), GlusterFS can also fail writes with "Stale file handle", and their data is lost.',
    remedy: `Writes can fail once a subvolume has less than 10% free, so ${withoutMoving}`,
  },
  enlarged: {
    cause: staying,
    remedy:
      'The disks of the full subvolume have grown. Create a plan to expand their filesystems, then approve it.',
    command: 'mortar volume grow VOLUME',
    actions: ['grow'],
  },
  'without-layout': {
    cause: 'Bricks were added without a fix-layout, so existing directories do not use them.',
    remedy: 'Create a plan to fix the layout, then approve it. That spreads new files, but frees no space.',
    command: 'mortar volume rebalance VOLUME --layout-only',
    actions: ['fix-layout'],
  },
} as const satisfies Record<string, Advice>;

const unsupported: Advice = {
  cause:
    'Clients have filled the volume, and Mortar does not change it, because it has an unsupported feature.',
  remedy: 'Delete files, or follow the finding volume-unsupported.',
  command: 'mortar findings volume-unsupported VOLUME',
};

/** Cases of low space for which a plan exists, by its status. */
const planned = {
  proposed: {
    cause: 'Clients have filled the volume. A plan that gives it space is pending approval.',
    remedy: 'Approve the plan. To check it first: mortar plan show PLAN.',
    command: 'mortar plan approve PLAN',
    actions: ['approve-plan', 'show-plan'],
  },
  'move-proposed': {
    cause: `One subvolume needs space, and a rebalance is pending approval. ${riskOfMoves}`,
    remedy: 'Delete files, or enlarge the disks of that subvolume. Otherwise read the plan, and approve it.',
    command: 'mortar plan show PLAN',
    actions: ['show-plan'],
  },
  'risk-proposed': {
    cause: 'Clients have filled the volume. A plan that gives it space has risks, and is pending approval.',
    remedy: 'Read the risks of the plan, then approve it.',
    command: 'mortar plan show PLAN',
    actions: ['show-plan'],
  },
  running: {
    isAutomatic: true,
    cause: 'Clients have filled the volume. A plan that gives it space is in progress.',
    remedy: 'No action required, unless the plan fails. To see its progress: mortar plan show PLAN.',
    actions: ['show-plan'],
  },
  outdated: {
    cause:
      'The volume needs space, but its plan waits for servers with another release than the coordinator.',
    remedy: 'Upgrade the servers that the plan names. It then continues automatically.',
    command: 'mortar plan show PLAN',
    actions: ['show-plan'],
  },
  stalled: {
    cause: 'Clients have filled the volume. A plan that gives it space cannot continue.',
    remedy:
      'Fix what the plan waits for, or cancel it. It fails after 30 minutes, or when GlusterFS has refused a step 12 times.',
    command: 'mortar plan show PLAN',
    actions: ['show-plan'],
  },
  'ports-closed': {
    cause: 'Clients have filled the volume. A firewall closes ports that its new bricks may get.',
    remedy: 'Open the ports that the plan names. It then continues automatically.',
    command: 'mortar plan show PLAN',
    actions: ['show-plan'],
  },
  paused: {
    cause: 'Clients have filled the volume. A plan that gives it space is paused.',
    remedy: 'Resume the plan.',
    command: 'mortar plan resume PLAN',
    actions: ['resume-plan'],
  },
} as const satisfies Record<string, Advice>;

/** Cases of mode auto before its plan starts. */
const automatic = {
  automatic: {
    isAutomatic: true,
    cause:
      'Clients have filled the volume. Its plan starts after the hold time of the policy, or within minutes.',
    remedy:
      'No action required. Mortar reports it if the expansion is not possible. To see what it waits for: mortar volume show VOLUME.',
    actions: ['show-volume'],
  },
  'after-plan': {
    cause: 'Clients have filled the volume. Its expansion waits for another plan, which is in progress.',
    remedy:
      'If the space may not last, delete files. To see the progress of that plan: mortar plan show PLAN.',
    actions: ['show-plan'],
  },
  postponed: {
    cause:
      'Clients have filled the volume. A cooldown, a maintenance window or a cancelled plan postpones its automatic expansion.',
    remedy: 'If the space may not last, delete files, or create a plan to expand the volume and approve it.',
    command: 'mortar volume grow VOLUME',
    actions: ['grow'],
  },
} as const satisfies Record<string, Advice>;

const heldBack: Advice = {
  cause: 'The volume needs space, but GlusterFS could damage files if it was expanded or rebalanced now.',
  remedy:
    'Fix the problem that blocks the expansion. Mortar then starts or proposes the expansion automatically. If it does not, list the remaining problems.',
  command: 'mortar volume show VOLUME',
  actions: ['show-volume'],
};

/** By the code of the finding that names the obstacle and what to do. */
const stuck = {
  'no-room-to-grow': {
    cause: 'The volume needs space, but there are not enough free slots to expand it.',
    remedy: 'Delete files, or add slots as the finding no-room-to-grow says.',
    command: 'mortar findings no-room-to-grow VOLUME',
  },
  'limit-reached': {
    cause: 'The volume needs space, but its policy does not allow another expansion.',
    remedy:
      'Delete files, or raise the limit as the finding limit-reached says. To see all limits: mortar policy VOLUME.',
    command: 'mortar findings limit-reached VOLUME',
    actions: ['edit-policy'],
  },
} as const satisfies Record<string, Advice>;

const wasted: Advice = {
  cause:
    'GlusterFS keeps the remains of files that were deleted directly on the bricks, or whose deletion was interrupted. It also never removes its empty directories.',
  remedy:
    'Free this space. The repair deletes for good what no brick has a name for, except files that it finds open. Clients without an agent must unmount first.',
  ...byRepair,
};

const casesOfLowSpace: Readonly<Record<string, Advice>> = {
  wasted,
  'wasted-nearby': {
    cause: 'Another volume on the same disks keeps space that no file holds.',
    remedy: 'Free it as the finding space-wasted says.',
    command: 'mortar findings space-wasted NAME',
  },
  unbalanced,
  cancelled,
  settled,
  ...unmoved,
  unsupported,
  ...planned,
  ...automatic,
  ...stuck,
  'held-back': heldBack,
};

const withoutSlots: Advice = {
  cause: 'The volume should be expanded, but there are not enough free slots on different servers.',
  remedy:
    'If the finding names a fault, repair it. Otherwise attach new disks; mortar health shows how many servers need one. Once enough of them are blank, this finding offers to add them. To list them: mortar disks. For a disk that is already mounted, add its mount point to the slots of its server in cluster.toml or agent.toml. A new server must also be in the pool: gluster peer probe NEW-SERVER. Or let a disk provider create the disks: see [disks] in man mortar-coordinator.toml. To see why each slot was rejected: mortar volume grow VOLUME --dry-run -o wide.',
  actions: ['show-slots', 'show-disks'],
};

const withBlankDisks: Advice = {
  cause: 'The volume should be expanded. There are not enough free slots, but there are blank disks.',
  remedy: 'Add these blank disks, which formats them. Mortar then starts or proposes the expansion.',
  command: 'mortar disk add DISKS',
  actions: ['add-disks'],
};

const atLimit: Advice = {
  cause:
    'The volume should be expanded, but has reached the size or the number of expansions that its policy allows.',
  remedy:
    'If the volume may be expanded further, raise the limit named in the finding: mortar policy VOLUME --set LIMIT=VALUE.',
  actions: ['edit-policy'],
};

/** For volumes that cannot be expanded, but have emptier subvolumes. */
function withRebalance({ cause, remedy, actions = [] }: Advice): Advice {
  return {
    cause,
    remedy: `${remedy} Until the volume can be expanded, use the space of its emptier subvolumes: create a plan to rebalance the volume, then approve it.`,
    command: 'mortar volume rebalance VOLUME',
    actions: ['rebalance', ...actions],
  };
}

export const aboutSpace = {
  'volume-full': {
    severity: 'critical',
    cause: 'The volume filled faster than it could be expanded, or its policy prevents an expansion.',
    remedy:
      'Delete files, or create a plan to expand the volume and approve it. To check its policy: mortar policy VOLUME.',
    command: 'mortar volume grow VOLUME',
    actions: ['grow', 'edit-policy'],
    cases: casesOfLowSpace,
  },
  'volume-low-on-space': {
    severity: 'warning',
    cause: 'Clients have filled the volume, or one of its subvolumes, faster than it was expanded.',
    remedy:
      'Create a plan to expand the volume, then approve it. If no expansion is possible, the reasons are shown. To check its policy: mortar policy VOLUME.',
    command: 'mortar volume grow VOLUME',
    actions: ['grow', 'edit-policy'],
    cases: casesOfLowSpace,
  },
  'subvolume-filled': {
    severity: 'info',
    cause:
      'An expansion leaves existing files where they are. Below cluster.min-free-disk (10% by default), GlusterFS places new files on the other subvolumes.',
    remedy:
      'No action required. If the files of the subvolume are about to fill it, the finding volume-low-on-space follows. To see all subvolumes: mortar volume show VOLUME.',
    actions: ['show-volume'],
  },
  'space-wasted': { severity: 'info', ...wasted },
  ...aboutQuotas,
  ...aboutSnapshots,
  'no-room-to-grow': {
    severity: 'critical',
    ...withoutSlots,
    cases: { unbalanced: withRebalance(withoutSlots), 'blank-disks': withBlankDisks },
  },
  'auto-without-slots': {
    severity: 'info',
    cause: 'An expansion adds a whole subvolume, whose bricks each need a free slot on another server.',
    remedy:
      'Attach blank disks and add them as slots before the volume fills up. To list the disks: mortar disks.',
    actions: ['show-disks'],
  },
  'limit-reached': {
    severity: 'warning',
    ...atLimit,
    cases: { unbalanced: withRebalance(atLimit) },
  },
} as const satisfies Record<string, FindingKind>;
