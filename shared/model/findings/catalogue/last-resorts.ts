// What helps when Mortar's own remedy has not ended a finding. These texts have no placeholders.
import type { FindingCode } from '../finding.ts';

const guide = (page: string): string => `/usr/share/doc/mortar-cli/guide/${page}.md on the coordinator host`;

const table: readonly (readonly [readonly FindingCode[], string])[] = [
  [
    ['volume-full', 'volume-low-on-space', 'no-room-to-grow', 'limit-reached'],
    'Delete files, or enlarge the disks of the fullest subvolume.',
  ],
  [['server-dead'], "Check the server's power, console and network cable."],
  [['space-wasted'], 'Close the programs that keep deleted files open: lsof +L1 on the clients lists them.'],
  [
    ['brick-down'],
    'Find the cause in the log of the brick under /var/log/glusterfs/bricks, and in glusterd.log: usually a full or failing disk, or exhausted ports.',
  ],
  [
    ['brick-unmounted', 'slot-unmounted', 'disk-failed', 'disk-read-only', 'disk-replaced', 'disk-slow'],
    'Check dmesg on the server. Repair the filesystem with xfs_repair or e2fsck and mount it, or attach a new disk. Do not format the old one, even if it looks blank.',
  ],
  [['brick-metadata-missing'], 'Do not wipe the brick. Copy its files to a safe place, or restore a backup.'],
  [
    ['glusterd-down', 'df-too-small', 'get-state-fails'],
    'Fix the error at the end of /var/log/glusterfs/glusterd.log on the server.',
  ],
  [
    ['peer-disconnected', 'volume-diverged'],
    'Do not change any volume. Give all servers the same version of GlusterFS. Their /var/log/glusterfs/glusterd.log names the volume whose configuration differs.',
  ],
  [
    ['heal-daemon-down'],
    'Check /var/log/glusterfs/glustershd.log on the server, and end any old glustershd process there.',
  ],
  [['quota-daemon-down'], 'Fix the error at the end of /var/log/glusterfs/quotad.log on the server.'],
  [
    ['heals-waiting', 'heals-stuck', 'brick-crashed', 'brick-not-healed'],
    'Bring all bricks up with free space, and check /var/log/glusterfs/glustershd.log on their servers for the files that fail. Do not start a full heal: it can spread old data.',
  ],
  [
    ['split-brain', 'copies-differ', 'files-corrupt', 'files-half-moved', 'brick-tampered'],
    `Restore the files from a backup through a mount, or follow ${guide('recovery')}.`,
  ],
  [
    [
      'layout-unweighted',
      'files-hidden',
      'mode-forced',
      'options-harmful',
      'sharding-off',
      'reserve-off',
      'volume-open',
      'allow-list-behind',
    ],
    'Check whether cluster.toml or another program sets the option, and change it there.',
  ],
  [
    ['quota-full', 'quota-low', 'directory-quota-full', 'file-quota-full', 'root-quota-missing'],
    'Delete files, or check the limits with gluster volume quota and /var/log/glusterfs/quotad.log.',
  ],
  [
    ['thin-pool-low', 'thin-pool-full', 'thin-pool-stopped', 'thin-metadata-low', 'thin-metadata-full'],
    'Delete snapshots, or add a disk to the volume group with vgextend. If the pool has stopped, stop the writers, and later write their latest files again.',
  ],
  [
    ['rebalance-failed', 'removal-open'],
    'Fix the errors in the rebalance log of the volume under /var/log/glusterfs on its servers.',
  ],
  [
    ['replication-broken', 'replication-behind'],
    `Check the other cluster and the logs under /var/log/glusterfs/geo-replication, and see ${guide('geo-replication')}.`,
  ],
  [
    ['acls-differ'],
    'Check journalctl -u mortar-privileged on the servers, or set both ACLs of the directories again with setfacl on a mount.',
  ],
  [['two-copies', 'copies-together', 'arbiter-full'], 'Offer a free slot on another server.'],
];

/** Undefined for a code whose plans name the cause themselves. */
export function lastResortOf(code: FindingCode): string | undefined {
  return table.find(([codes]) => codes.includes(code))?.[1];
}
