// Findings about slots, the disks behind them, and bricks.

import { minuteMs } from '../../../lib/time.ts';
import { restartGlusterd } from '../glusterd-commands.ts';
import { aboutDeadDisks, onDeadDisk } from './dead-disks.ts';
import { byRepair, type FindingKind, restarting } from './finding-kind.ts';
import { aboutSystemDisk } from './system-disk.ts';

const diskWasFull =
  'Writes have outrun storage.reserve. GlusterFS stops a brick whose disk has no room for its health check.';

/** Disks in fstab also have such a unit. */
const mountAndStart =
  'systemctl start "$(systemd-escape --path --suffix=mount MOUNT)" && gluster volume start VOLUME force';

const healEachFile = {
  remedy:
    'A full heal (gluster volume heal VOLUME full) runs in the background, but can miss all files. This command heals each file through a mount, and ends when that is done.',
  on: 'SERVER',
  command:
    '(m=$(mktemp -d) && mount -t glusterfs localhost:/VOLUME $m && trap "umount $m && rmdir $m" 0 && find $m -exec getfattr --absolute-names -h -n trusted.ec.heal {} + >/dev/null)',
} as const;
const indexLost =
  'The heal index of the brick was deleted, or its disk is failing or overloaded. Without the index, GlusterFS does not heal the files that other bricks have missed.';
const restoreIndex =
  'Check dmesg on SERVER. If SOURCE/.glusterfs/indices lacks the directory xattrop, dirty or entry-changes, create it with mkdir -p. Then heal all files, even if this finding has ended.';

export const aboutBricks = {
  'slot-unmounted': {
    severity: 'critical',
    cause:
      'The disk was missing at boot, its filesystem needs a repair, or it has neither an fstab entry nor a mount unit.',
    remedy:
      'Mount the disk (systemctl status of its mount unit shows the error), or remove the slot from /etc/mortar/agent.toml or cluster.toml. The slot is not used until then.',
    cases: {
      ...onDeadDisk,
      'bricks-unknown': {
        cause: 'The disk was missing at boot, or its filesystem needs a repair.',
        remedy:
          'Mount the disk (systemctl status of its mount unit shows the error). Keep the slot: the bricks of SERVER are unknown.',
      },
      'with-bricks': {
        cause: 'The disk was missing at boot, or its filesystem needs a repair.',
        remedy:
          'If the disk is lost: mortar volume replace-brick VOLUME BRICK. Otherwise, mount it and start its bricks.',
        ...byRepair,
        actions: ['repair', 'replace-brick'],
      },
    },
  },
  'slot-refused': {
    severity: 'warning',
    cause:
      'The slot is on the root filesystem without root_slot, at a path that Gluster cannot handle, or on a declared disk that cannot be formatted because it is not blank.',
    remedy:
      'Correct the slot in /etc/mortar/agent.toml or cluster.toml. Mortar formats only blank disks. The slot is not used until then.',
    cases: {
      ...onDeadDisk,
      unreadable: {
        cause: 'The disk is failing or does not respond, or the agent cannot check it.',
        remedy:
          'Fix the problem named in the finding, and check dmesg on SERVER. Keep the disk: its content is unknown. The slot is not used until then.',
      },
      'with-bricks': {
        cause: 'The disk of a brick is failing, missing or not as declared, or the agent cannot check it.',
        remedy:
          'Keep the disk: a brick of VOLUME belongs on it. Fix the problem named in the finding, and check dmesg on SERVER. If the disk is lost and other bricks have its files: mortar volume replace-brick VOLUME BRICK.',
        actions: ['replace-brick'],
      },
      'read-only': {
        cause: 'The kernel has found errors on the filesystem, or it was mounted read-only.',
        remedy:
          'Check dmesg on SERVER. Repair the filesystem if it has errors, then mount it read-write. The slot is not used until then.',
      },
    },
  },
  'brick-down': {
    severity: 'critical',
    // A brick is down for some seconds while it is started, stopped, replaced or removed.
    quietMs: 10_000,
    cause: 'The brick process crashed, was killed, or stopped because its disk did not respond.',
    remedy:
      'Start the brick again. If it does not stay up, check its disk, its log under /var/log/glusterfs/bricks, and whether glusterd.log reports exhausted ports. If the disk is lost and other bricks have its files: mortar volume replace-brick VOLUME BRICK.',
    ...byRepair,
    actions: ['repair', 'replace-brick'],
    cases: {
      ...onDeadDisk,
      restarting,
      'disk-full': {
        cause: diskWasFull,
        remedy:
          'Approve the expansion of VOLUME, which also starts the brick. Or only start it, and then delete files through a mount.',
        ...byRepair,
      },
      'disk-full-restarting': { ...restarting, cause: diskWasFull },
      misplaced: {
        cause:
          'Disks have changed places. Clients would write to the wrong files, so Mortar keeps the brick down.',
        remedy:
          'On SERVER, unmount each of these disks with umount -R, mount it in its own place, and name it by its UUID in /etc/fstab. Then start the bricks: mortar repair. If its own disk is lost and other bricks have its files: mortar volume replace-brick VOLUME BRICK.',
        actions: ['replace-brick'],
      },
      offline: {
        cause: 'Its server is offline, or cut off from the network.',
        remedy: 'Bring SERVER back online. The brick starts with it.',
      },
      'no-quorum': {
        cause:
          'The volume has cluster.server-quorum-type=server, so a glusterd stops its bricks while it is connected to too few servers.',
        remedy:
          'Reconnect the servers that gluster peer status on SERVER shows as disconnected or rejected. The brick then starts automatically. If they will not return, see "Server quorum" in /usr/share/doc/mortar-cli/guide/servers.md on the coordinator host.',
      },
      missing: {
        cause:
          'glusterd on its server does not know the brick: its configuration was lost, or a change of the volume failed half-way.',
        remedy:
          'Restart glusterd, which copies the configuration of the volume from its peers. The bricks on SERVER stop for a moment.',
        on: 'SERVER',
        command: restartGlusterd,
      },
    },
  },
  'brick-not-healed': {
    severity: 'warning',
    // Between two steps of a heal, the index can be empty for a minute.
    graceMs: 5 * minuteMs,
    cause:
      'The brick was replaced, wiped, or added to a stopped volume, and nothing marks it for a heal. Its subvolume has one copy less than it seems to have.',
    remedy:
      'With brick-crashed, the fuller brick may be the outdated one: wait until that finding has ended. Otherwise, restart the heal. If a plan is healing this brick, pause that plan first. The brick stops for a few seconds, which can interrupt the clients of a volume with two copies.',
    on: 'SERVER',
    command:
      'gluster volume reset-brick VOLUME BRICK start && gluster volume reset-brick VOLUME BRICK BRICK commit force && sleep 10 && gluster volume heal VOLUME',
    cases: {
      dispersed: {
        cause: 'The brick was replaced or wiped, and its files are not in the heal index.',
        ...healEachFile,
      },
      'on-root': {
        cause: 'The brick has no known disk of its own, so a heal could fill the root filesystem.',
        remedy: 'Mount its disk, or move the brick with: mortar volume replace-brick VOLUME BRICK.',
        actions: ['replace-brick'],
      },
      'disk-unknown': {
        cause: 'The brick was replaced, or its disk is not mounted. Its filesystem is unknown.',
        remedy: 'Check that its disk is mounted and responds.',
        command: 'mortar servers SERVER',
        actions: ['show-server'],
      },
      'no-source': {
        cause: 'Too many bricks of the subvolume were replaced or wiped before they were healed.',
        remedy: 'Keep the old disks. Copy the files from them, or from a backup, into a mount of VOLUME.',
      },
    },
  },
  'heals-unknown': {
    severity: 'warning',
    // A busy disk can miss the time limit of a few reads.
    graceMs: 5 * minuteMs,
    cause: indexLost,
    remedy: `If a server has crashed or lost power, first replace its brick: a full heal can then overwrite good copies. ${restoreIndex} The command turns off granular heals, which would miss new files. When /var/log/glusterfs/glustershd.log shows the end of the full sweep, turn them on again: gluster volume heal VOLUME granular-entry-heal enable.`,
    command: 'gluster volume heal VOLUME granular-entry-heal disable && gluster volume heal VOLUME full',
    cases: {
      dispersed: { cause: indexLost, ...healEachFile, remedy: `${restoreIndex} ${healEachFile.remedy}` },
    },
  },
  'brick-unknown': {
    severity: 'warning',
    // Covers one late result of a check. The next report arrives within 30 s.
    graceMs: 45_000,
    cause:
      'The brick process hangs, usually on a disk that does not respond, or its file under /run/gluster/vols cannot be read.',
    remedy:
      'On that server, check the kernel log (dmesg) and whether the process hangs (state D or T in: ps -C glusterfsd -o pid,stat,args). kill -CONT resumes a process in state T. Otherwise, if the disk works, kill the process, which stops all bricks that it serves, and follow the finding brick-down. VOLUME is not changed until the state of the brick is known.',
  },
  'brick-unmounted': {
    severity: 'critical',
    cause:
      'The disk of the brick is not mounted, so the brick directory is missing or on another filesystem, usually the root filesystem.',
    remedy: 'Mount the disk and start the brick. Do not create its directory by hand on the root filesystem.',
    ...byRepair,
    cases: {
      'shut-down': {
        cause:
          'Writes to a thin volume have failed although its disks can be read, usually because its pool was full.',
        remedy:
          'If dmesg shows errors of a disk: mortar volume replace-brick VOLUME BRICK. Otherwise give the pool room, then mount the filesystem again and start its bricks.',
        ...byRepair,
        actions: ['repair', 'replace-brick'],
      },
      running: {
        cause: 'The brick runs on the root filesystem, but a slot or /etc/fstab expects a disk on MOUNT.',
        remedy:
          'Mounting the disk now would hide the newest files of the brick. Remove that slot or line of fstab, then keep or move the brick.',
      },
    },
  },
  'disk-replaced': {
    severity: 'critical',
    cause:
      'A new disk is mounted where the disk of the brick was, or the directory of the brick was deleted.',
    remedy:
      'If the old disk is still good, mount it again. Otherwise replace the brick: its files are healed from the other bricks of its subvolume.',
    command: 'mortar volume replace-brick VOLUME BRICK',
    actions: ['replace-brick'],
    cases: {
      'without-copies': {
        cause:
          'A new disk is mounted where the disk of the brick was, or the directory of the brick was deleted.',
        remedy:
          'Mount the old disk again. No other brick of VOLUME has its files: if the disk is lost, restore them from a backup.',
      },
    },
  },
  'brick-metadata-missing': {
    severity: 'critical',
    cause: 'The directory .glusterfs was deleted, or the brick was copied without its extended attributes.',
    remedy: 'Replace the brick: its files are healed from the other bricks. Keep its directory until then.',
    command: 'mortar volume replace-brick VOLUME BRICK',
    actions: ['replace-brick'],
    cases: {
      links: {
        cause: 'The directory .glusterfs was deleted. It is no cache: it has a link to each file.',
        remedy:
          'Do not wipe the brick. Create the directory again for each such brick, which then starts. GlusterFS restores the link of each file that a client looks up, so afterwards run ls -lR in a new mount.',
        on: 'SERVER',
        command: 'mkdir -p DIRECTORY/.glusterfs/indices && gluster volume start VOLUME force',
      },
      attributes: {
        cause: 'The brick was copied or restored without its extended attributes.',
        remedy:
          'Do not wipe the brick. If its original still exists, copy that again as root with rsync -aHAXS. Otherwise follow "Bricks with whole files" in /usr/share/doc/mortar-cli/guide/recovery.md on the coordinator host, with a new volume as the target.',
      },
    },
  },
  'brick-tampered': {
    severity: 'warning',
    cause:
      'A user, a backup or another program wrote directly to the brick directory instead of through a mount. A write that failed on a full disk, or was interrupted by a crash of the brick, can leave the same signs.',
    remedy:
      'Always write through a mount. The repair saves these copies and replaces them with those of the other bricks. It brings files that only this brick has into the volume, and frees the space of those that were deleted on all bricks.',
    ...byRepair,
  },
  'files-corrupt': {
    severity: 'critical',
    cause:
      'The bit rot detection of GlusterFS has found files that no longer match their checksums: the disk is failing, or a program wrote directly to the brick. GlusterFS does not heal them. Clients use other copies, or get input/output errors.',
    remedy:
      'Check the disk on SERVER (dmesg, smartctl -a). Do not disable the detection: clients would read the corrupt copies. The repair saves them, and heals the files from the other bricks.',
    ...byRepair,
  },
  ...aboutDeadDisks,
  ...aboutSystemDisk,
  'df-too-small': {
    severity: 'warning',
    // After a removal of bricks, the number and the volume are reported at different times.
    graceMs: 40_000,
    cause:
      'glusterd has copied the volume from a peer, for example after its server was reinstalled. It then assumes that all its bricks of the volume share one filesystem. Clients can still write to all the space.',
    remedy: 'Let glusterd count the bricks again. This restarts glusterd on SERVER.',
    ...byRepair,
  },
  'disk-read-only': {
    severity: 'critical',
    cause: 'The kernel made the filesystem read-only after a disk error, or it is mounted with ro.',
    remedy:
      'Check the kernel log: dmesg. If the disk is healthy, wait until GlusterFS has stopped its bricks. Then unmount it, repair its filesystem (XFS: xfs_repair DEVICE, ext4: fsck DEVICE), and mount it again. Otherwise replace its bricks: mortar volume replace-brick VOLUME BRICK.',
    actions: ['replace-brick'],
    cases: {
      xfs: {
        cause: 'The kernel made the filesystem read-only after a disk error, or it is mounted with ro.',
        remedy:
          'Check the kernel log: dmesg. If the disk is failing, replace its bricks: mortar volume replace-brick VOLUME BRICK. If it is healthy, repair its filesystem, mount it and start its bricks.',
        on: 'SERVER',
        command: `umount MOUNT && xfs_repair DEVICE && ${mountAndStart}`,
        actions: ['replace-brick'],
      },
    },
  },
  'disk-not-answering': {
    severity: 'critical',
    graceMs: 35_000,
    cause: 'The disk, its cable or its controller is failing, or its network storage is unreachable.',
    remedy: 'Check the kernel log (dmesg) and the disk (smartctl -a), and prepare to replace the disk.',
    cases: {
      writes: {
        cause:
          'A backup or snapshot has left the filesystem frozen, or its disk or network storage is overloaded or does not respond. The bricks stay connected, so clients wait without a time limit.',
        remedy:
          'Check the kernel log on SERVER: dmesg. If the disk has failed, follow "A disk whose writes hang" in /usr/share/doc/mortar-cli/guide/recovery.md on the coordinator host to stop the processes of its bricks (PID NUMBER). If the disk is healthy and no snapshot is being taken, thaw the filesystem.',
        on: 'SERVER',
        command: 'fsfreeze --unfreeze MOUNT',
      },
      stopped: {
        cause: 'The bricks on the disk were stopped, and it still does not respond.',
        remedy:
          'Do not start these bricks or restart glusterd on SERVER until the disk responds. To replace them, follow "A disk whose writes hang" in /usr/share/doc/mortar-cli/guide/recovery.md on the coordinator host.',
      },
    },
  },
  'store-full': {
    severity: 'critical',
    cause: 'Logs, bricks or other files have filled the filesystem of /var, or it is read-only.',
    remedy:
      'Free space on that server (du -xh --max-depth=3 / /var | sort -h lists the largest directories), or repair /var if it is read-only. Until then, Mortar changes no volume: the change would fail on that server and succeed on the others.',
  },
} as const satisfies Record<string, FindingKind>;
