// Findings about the tasks that move the files of a volume: rebalances and removals of bricks.

import { minuteMs } from '../../../lib/time.ts';
import { riskOfMoves, waysToMove } from '../../policy/unattended-moves.ts';
import { restartGlusterd } from '../glusterd-commands.ts';
import { type Advice, byRepair, type FindingKind } from './finding-kind.ts';

function requireApproval({ options }: { readonly options: string }): Advice {
  return {
    cause: 'The policy starts rebalances automatically.',
    remedy: `${riskOfMoves} Require approval before files move. The volume is still expanded automatically.`,
    command: `mortar policy VOLUME ${options}`,
    actions: ['edit-policy'],
  };
}

export const aboutMoves = {
  'moves-unattended': {
    severity: 'warning',
    ...requireApproval(waysToMove.both),
    cases: {
      balance: requireApproval(waysToMove.balance),
      expansion: requireApproval(waysToMove.expansion),
      both: requireApproval(waysToMove.both),
      started: {
        cause: 'A change of the policy does not stop a plan in progress.',
        remedy: `${riskOfMoves} Let the plan finish, or cancel it. Bricks that it has added then need a fix-layout.`,
        command: 'mortar plan cancel PLAN',
        actions: ['cancel-plan'],
      },
    },
  },
  'files-doubtful': {
    severity: 'warning',
    cause:
      'GlusterFS can drop a write or a chmod that comes in the last milliseconds of a move. Most such files are intact.',
    remedy:
      'Check the content, owner and mode of each file, or restore it from a backup. The finding ends after a week.',
  },
  'move-interrupted': {
    severity: 'warning',
    cause: 'A crash has interrupted the move of one file. Clients can miss that file or see it twice.',
    remedy:
      'Start or replace the bricks that are down. Mortar then finishes or undoes the move. Until then, do not change the file.',
  },
  'rebalance-stuck': {
    severity: 'warning',
    // glusterd shows a task as running some seconds before it starts the process.
    graceMs: minuteMs,
    cause:
      'The process of a rebalance or removal has crashed or was killed, and glusterd has not noticed. The task cannot finish, and the volume cannot be expanded.',
    remedy:
      'Check /var/log/glusterfs/VOLUME-rebalance.log on SERVER. If files were being moved, repair the half-moved ones first: follow "Half-moved files" in /usr/share/doc/mortar-cli/guide/recovery.md on the coordinator host. Then restart glusterd on SERVER, which continues the task. The bricks on SERVER stop for a moment, which interrupts volumes without replicas. For the others, make sure that all servers are online and no heals are pending.',
    on: 'SERVER',
    command: restartGlusterd,
  },
  'rebalance-idle': {
    severity: 'warning',
    // Syncing or deleting a very large file can take minutes.
    graceMs: 15 * minuteMs,
    cause:
      'The process of a rebalance or removal waits for a brick or for the lock of a client, or it was suspended. Until it ends, the volume cannot be expanded.',
    remedy:
      'Do not kill the process: that can damage the files that it is moving. Follow the other findings about VOLUME, and check /var/log/glusterfs/VOLUME-rebalance.log on SERVER. To find what it waits for, follow "A rebalance that waits" in /usr/share/doc/mortar-cli/guide/recovery.md on the coordinator host.',
  },
  'rebalance-looping': {
    severity: 'warning',
    cause:
      'GlusterFS loops forever if the copies of a sparse file have different holes, as they do after a heal. Until the loop ends, the volume cannot be expanded.',
    remedy:
      'Do not kill the process: that can damage the files that it is moving. Cancelling its plan does not end the loop. To end it, follow "A rebalance that loops" in /usr/share/doc/mortar-cli/guide/recovery.md on the coordinator host.',
  },
  'rebalance-failed': {
    severity: 'warning',
    cause:
      'A server or a brick went offline during the rebalance, a disk was full or below cluster.min-free-disk, or clients wrote to files while they were moved. Such files stay intact where they are.',
    remedy:
      'Check /var/log/glusterfs/VOLUME-rebalance.log on these servers, and fix the cause. If it names /.trashcan, list that directory with ls -lR through a mount. Repair any half-moved files that Mortar reports. Then start a new rebalance: mortar volume rebalance VOLUME. If no rebalance is needed any more, end this finding with mortar volume rebalance VOLUME --layout-only.',
    actions: ['rebalance', 'fix-layout'],
  },
  'files-half-moved': {
    severity: 'warning',
    cause:
      'The process of a rebalance or removal has crashed, was killed or has lost a brick while it moved these files. They can now be on two subvolumes, and writes may reach only one copy.',
    remedy: 'Repair the files before VOLUME grows again. Until then, Mortar moves no files of VOLUME.',
    ...byRepair,
  },
  'brick-not-searched': {
    severity: 'warning',
    // The agent repeats the search.
    graceMs: minuteMs,
    cause:
      'A rebalance or removal was interrupted, and the agent cannot read the whole brick. Its disk may be missing or damaged. Mortar moves no files of the volume until the search succeeds.',
    remedy:
      'Look for disk errors with journalctl --dmesg on SERVER. Mount or repair the filesystem, and the agent searches it again. If the disk is lost and other bricks have its files, use mortar volume replace-brick VOLUME BRICK instead.',
    actions: ['replace-brick'],
  },
  'files-hidden': {
    severity: 'warning',
    cause:
      'A rebalance or a removal of bricks was started with a gluster command. The option cluster.lookup-optimize was on, which is the default. With this option, clients do not find some of the moved files. Mortar turns it off before moving files; the gluster command leaves it on.',
    remedy:
      'GlusterFS 11 may also have deleted files during the move: compare the volume with a backup. To make the hidden files visible again, turn the option off.',
    ...byRepair,
    cases: {
      'in-directory': {
        cause:
          'A fix-layout ran while cluster.lookup-optimize was on. Clients that mount a directory then look for each file only at its new place.',
        remedy:
          'A client that wrote to such a file has created a second one with the same name: compare the directory with a backup. If cluster.toml declares the option, change it there.',
        ...byRepair,
      },
    },
  },
  'removal-open': {
    severity: 'warning',
    cause: 'A removal of bricks was started by hand, and neither committed nor stopped.',
    remedy:
      'To remove the bricks, wait until every file has moved (gluster volume remove-brick VOLUME BRICK status), then commit the removal (gluster volume remove-brick VOLUME BRICK commit). Otherwise, stop the removal: the bricks then stay. If that fails, start the removal again first (gluster volume remove-brick VOLUME BRICK start).',
    ...byRepair,
    cases: {
      marked: {
        cause: 'A plan has marked a subvolume as leaving, and could not remove that mark when it ended.',
        remedy:
          'The subvolume gets no new files. Remove the mark, and request the shrink again if you still want it.',
        ...byRepair,
      },
      sharded: {
        cause: 'A removal of bricks from a sharded volume was started by hand, and not committed.',
        remedy:
          'If you stop the removal, never rebalance the volume again: this can corrupt files. When every file has moved, commit it instead (gluster volume remove-brick VOLUME BRICK commit). First check its progress.',
        command: 'gluster volume remove-brick VOLUME BRICK status',
      },
    },
  },
} as const satisfies Record<string, FindingKind>;
