// Findings about volumes, their space and their plans.

import { minuteMs } from '../../../lib/time.ts';
import { restartGlusterd, stopGlusterd } from '../glusterd-commands.ts';
import { aboutAccess } from './access.ts';
import { aboutCrashes } from './crashes.ts';
import { aboutExpansions } from './expansions.ts';
import { byRepair, type FindingKind, restarting } from './finding-kind.ts';
import { aboutHeals } from './heals.ts';
import { followUpgradeGuide, inMixedPool } from './mixed-versions.ts';
import { aboutMoves } from './moves.ts';
import { aboutOptions } from './options.ts';
import { aboutPlans } from './plans.ts';
import { aboutRoots } from './roots.ts';
import { aboutScrubs } from './scrubs.ts';
import { aboutSpace } from './space.ts';
import { aboutSpaceAtHand } from './space-at-hand.ts';
import { inUnreadPool } from './unread-pool.ts';

const divergenceCause =
  'A change failed half-way or was made while a server was offline; GlusterFS does not roll back changes.';

const takeFromOthers = {
  remedy:
    'Make sure that all other servers and their bricks are online and no heals are pending, then remove the configuration of the volume on SERVER. glusterd copies the configuration from the other servers again, and the bricks on SERVER stop for a moment. Do not change the volume during the next minute.',
  on: 'SERVER',
  command: `${stopGlusterd} && mv /var/lib/glusterd/vols/VOLUME "$(mktemp -d -p /var/backups)" && sed -i s/^state=.*/state=3/ /var/lib/glusterd/peers/* && systemctl start glusterd`,
} as const;

const startHealDaemon =
  'Start it again. This does not interrupt clients, but it also starts bricks that you have stopped. If the finding stays or returns, end the old process on that server first (pkill -KILL -f "process-name glustershd"), then repeat the repair. If it stops again, check /var/log/glusterfs/glustershd.log.';

const requestHeal = {
  remedy: 'See which files wait and why with mortar volume heals VOLUME. Then request a heal.',
  ...byRepair,
  actions: ['repair', 'show-heals'],
} as const;

export const aboutVolumes = {
  'subvolume-down': {
    severity: 'critical',
    quietMs: 10_000,
    cause: 'More bricks of the subvolume are down than its redundancy allows.',
    remedy:
      'Bring one of these bricks up first: start its server, mount its disk or start its process. Until then, files on that subvolume cannot be written, and some cannot be read.',
    cases: {
      'only-copy': {
        cause: 'A brick failed before the others were healed from it.',
        remedy:
          'Bring the brick that is down up again: only it has the newest files. Do not replace it, or retire its server, while its disk can be read.',
      },
    },
  },
  'heals-waiting': {
    severity: 'warning',
    // Enough to heal what a server missed during a restart.
    graceMs: 15 * minuteMs,
    cause: 'A brick was down for a long time, its server lost power, or the self-heal daemon does not work.',
    ...requestHeal,
    cases: {
      dispersed: {
        cause:
          'A brick of a dispersed volume was down or did not respond, or the self-heal daemon does not work.',
        ...requestHeal,
        remedy: `If files do not heal after an upgrade to GlusterFS 11, ${followUpgradeGuide}. ${requestHeal.remedy}`,
      },
      disabled: {
        cause: 'The self-heal daemon is turned off for this volume.',
        remedy: 'Self-heal is turned off. Turn it on.',
        ...byRepair,
      },
    },
  },
  'heal-daemon-down': {
    severity: 'warning',
    // glusterd restarts it when the bricks of a volume are changed.
    graceMs: minuteMs,
    cause:
      'The self-heal daemon has crashed, hangs or was killed, and GlusterFS does not restart it. Bricks that miss changes can stay incomplete.',
    remedy: startHealDaemon,
    ...byRepair,
    cases: {
      restarting,
      several: {
        cause:
          'One self-heal daemon serves all volumes of a server. It has crashed or was killed, and GlusterFS does not restart it. Bricks that miss changes can stay incomplete.',
        remedy: startHealDaemon,
        ...byRepair,
      },
    },
  },
  'copies-together': {
    severity: 'warning',
    cause:
      'The volume was created with force, and the order of its bricks puts several copies of the same files on one server.',
    remedy: 'Move one of these bricks to another server.',
    command: 'mortar volume replace-brick VOLUME BRICK',
    actions: ['replace-brick'],
  },
  'arbiter-full': {
    severity: 'warning',
    cause: 'Its disk is full, or storage.reserve is a size that only suits the larger data bricks.',
    remedy:
      'Keep both data bricks online. Free space on the disk of the arbiter, or set a smaller reserve, also in cluster.toml if it is there: gluster volume set VOLUME storage.reserve 1. Then request a heal: gluster volume heal VOLUME. Or move the arbiter: mortar volume replace-brick VOLUME BRICK.',
    actions: ['replace-brick'],
  },
  'brick-versions-differ': {
    severity: 'warning',
    cause:
      'The two versions answer some operations differently, and clients take the bricks of one version for damaged.',
    remedy: `Stop the programs that write to VOLUME until all its servers run version 11. To finish the upgrade, ${followUpgradeGuide}.`,
  },
  'two-copies': {
    severity: 'info',
    cause: 'The volume was created with replica 2 and without an arbiter.',
    remedy:
      'Without an arbiter, a network failure between the two bricks can cause a split-brain. Add an arbiter, or a third copy with --add copy. Each subvolume needs a free slot on a third server.',
    ...byRepair,
  },
  'quorum-fragile': {
    severity: 'warning',
    cause:
      'A quorum prevents split-brain only with three servers. The option group virt sets one on two servers, too.',
    remedy:
      'Add a third server to the pool, and an arbiter to a volume with two copies. To bring the volume back after a failure, follow "Server quorum" in /usr/share/doc/mortar-cli/guide/servers.md on the coordinator host.',
  },
  'volume-unsupported': {
    severity: 'info',
    cause: 'The volume uses a feature that Mortar does not support, such as a thin arbiter.',
    remedy:
      'Mortar shows the volume, but never changes it. If it has a thin arbiter, do not add, remove or replace bricks: GlusterFS does not support that, and add-brick crashes glusterd. For more space, create another volume and copy the files.',
  },
  ...aboutOptions,
  ...aboutAccess,
  ...aboutCrashes,
  ...aboutHeals,
  ...aboutMoves,
  ...aboutScrubs,
  ...aboutRoots,
  ...aboutExpansions,
  'volume-diverged': {
    severity: 'critical',
    // After a manual change, the last server reports it within this time.
    graceMs: 35_000,
    cause: divergenceCause,
    remedy:
      'Do not change the volume until the servers agree. Decide which configuration is right, and follow "Servers that disagree" in /usr/share/doc/mortar-cli/guide/recovery.md on the coordinator host.',
    cases: {
      'mixed-pool': inMixedPool,
      'unread-pool': inUnreadPool,
      'one-differs': {
        cause: divergenceCause,
        remedy:
          'Do not change the volume until the servers agree. Let SERVER copy the configuration from its peers.',
        ...byRepair,
      },
      'two-servers': {
        cause: divergenceCause,
        remedy:
          'Do not change the volume until the servers agree. Compare their configurations, and name the server with the right one in --keep.',
        ...byRepair,
      },
    },
  },
  'allow-lists-differ': {
    severity: 'critical',
    cause:
      'A brick was replaced while auth.allow did not list all servers. GlusterFS then changed the list differently on each server.',
    remedy:
      'Run the command in the finding before any glusterd restarts; it sets the same value on all servers. A declared volume is repaired automatically.',
  },
  'allow-list-incomplete': {
    severity: 'warning',
    // Mortar completes the list of a volume with shares after a server has joined.
    graceMs: 60_000,
    cause:
      'Before it adds or replaces a brick, GlusterFS appends the missing servers to auth.allow, in a form that is invalid beside directories.',
    remedy:
      'Run the command in the finding; it lets the servers mount the whole volume. Until then, Mortar does not add or replace its bricks.',
  },
  'bricks-half-added': {
    severity: 'critical',
    // glusterd may be starting many bricks.
    graceMs: 60_000,
    cause: 'An add-brick failed half-way; GlusterFS does not roll back changes.',
    remedy:
      'Do not change the volume. The repair depends on which servers list the new bricks, so bring all servers, their glusterd and their agents online. If that is not possible, follow "Half-added bricks" in /usr/share/doc/mortar-cli/guide/recovery.md on the coordinator host.',
    cases: {
      'on-all': {
        cause: 'An add-brick failed half-way, after it had reached all servers.',
        remedy:
          'Make sure that all servers are connected, and that gluster volume status VOLUME shows every brick online. If one is offline, fix the cause in the glusterd.log of its server, and start it with gluster volume start VOLUME force. Then set any option, so that glusterd gives all bricks to the clients. If the bricks form new subvolumes and no plan is waiting, rebalance the volume afterwards.',
        command: 'gluster volume set VOLUME user.rewritten yes',
      },
      'stored-on-some': {
        cause: 'The volume was started or changed after an add-brick had failed half-way.',
        remedy:
          'Do not change the volume: clients could get different bricks, and lose writes. Follow "Half-added bricks" in /usr/share/doc/mortar-cli/guide/recovery.md on the coordinator host.',
      },
      'on-some': {
        cause: 'An add-brick failed half-way, and only some servers have the new bricks in memory.',
        remedy:
          'Do not change or start the volume: that would split its configuration. Fix the cause of the failed add-brick, which is in glusterd.log; if it is an option, set it only after the restart. Make sure that all other servers are online, that their bricks run unless the add-brick has crashed them, and that no heals are pending. Then restart glusterd on SERVER: it forgets the new bricks. Its other bricks stop for a moment.',
        on: 'SERVER',
        command: restartGlusterd,
      },
    },
  },
  'volume-unreadable': {
    severity: 'warning',
    // glusterd is still writing a change.
    graceMs: 15_000,
    cause:
      'GlusterFS is newer than this version of Mortar supports, or a file below /var/lib/glusterd/vols is damaged on that server.',
    remedy:
      'The volume is not changed until it can be read. Compare the output of gluster volume info VOLUME between the servers, and also the files in /var/lib/glusterd/vols/VOLUME. If all servers have the same, update Mortar.',
    cases: {
      'mixed-pool': inMixedPool,
      'on-one': {
        cause:
          'A file below /var/lib/glusterd/vols is missing or damaged on that server; the others have it.',
        ...takeFromOthers,
        remedy: `The volume is not changed until it can be read. ${takeFromOthers.remedy}`,
      },
    },
  },
  'get-state-fails': {
    severity: 'info',
    cause:
      'GlusterFS 10 and 11 cannot print the state of a volume that was rebalanced before one of its bricks was replaced or reset.',
    remedy:
      'Run a fix-layout. The volume must be started and have at least two subvolumes. Until the fix-layout has run, Mortar cannot show the progress of a rebalance, and other programs that use gluster get-state fail.',
    ...byRepair,
    cases: {
      'no-reset': {
        cause:
          'The filesystem of /var is full on that server, or GlusterFS is newer than this version of Mortar supports.',
        remedy:
          'Free space in /var if it is full. Otherwise update Mortar. Until then, Mortar cannot show the progress of a rebalance.',
      },
    },
  },
  ...aboutSpace,
  ...aboutSpaceAtHand,
  ...aboutPlans,
} as const satisfies Record<string, FindingKind>;
