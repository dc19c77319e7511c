// Findings about geo-replication.
import { minuteMs } from '../../../lib/time.ts';
import { byRepair, type FindingKind } from './finding-kind.ts';

const commands = 'gluster volume geo-replication VOLUME TARGET';
/** A worker that starts copies all changes before. In some versions of GlusterFS, a running one may not notice them. */
const restart = `${commands} stop && ${commands} start`;
/** Lists all files that differ in size or time, and lets GlusterFS note them as changed. A missing directory is listed before its files. */
const noteDiffering = `rsync -rn8 --info=nonreg0 --exclude=/.trashcan --out-format=%n here/ there/ | (cd here && xargs -rd '\\n' setfattr -n glusterfs.geo-rep.trigger-sync -v 1)`;

export const aboutReplication = {
  'replication-broken': {
    severity: 'warning',
    // A worker needs a minute after each start, and more after a restart of its server.
    graceMs: 5 * minuteMs,
    cause:
      'The servers of the other cluster are offline or unreachable with SSH, or one of the volumes is stopped.',
    remedy:
      'Check the other cluster first: GlusterFS tries again every few seconds and then copies what is missing. The reason is in gsyncd.log below /var/log/glusterfs/geo-replication on SERVER.',
    cases: {
      stopped: {
        cause: 'An operator has stopped the session, or has not started it yet.',
        remedy: 'Start the session. GlusterFS then copies what has changed meanwhile.',
        ...byRepair,
      },
      paused: {
        cause: 'An operator has paused the session.',
        remedy: 'Resume the session. GlusterFS then copies what has changed meanwhile.',
        ...byRepair,
      },
      missing: {
        cause: 'Bricks were added on a server that the session does not know.',
        remedy:
          'If the volume is being expanded, wait: the last steps of that plan add the server to the session. If not, create a plan that adds it, then approve it.',
        command: 'mortar volume geo-replicate VOLUME TARGET',
        actions: ['geo-replicate'],
      },
    },
  },
  'replication-behind': {
    severity: 'warning',
    // Large files take some time.
    graceMs: 15 * minuteMs,
    cause:
      'The other volume is full, the connection between the clusters is too slow, or a worker has stopped copying although GlusterFS shows it as active.',
    remedy:
      'Check the other cluster, then restart the session, which copies everything that is missing. If it falls behind again, the bricks must be restarted too: see "Sessions that stop copying" in /usr/share/doc/mortar-cli/guide/geo-replication.md on the coordinator host.',
    ...byRepair,
  },
  'replica-differs': {
    severity: 'critical',
    cause:
      'The other cluster lost power before the copies were on its disks, GlusterFS gave up copying them, or they were changed there. With sync-method rsync, some versions of rsync leave copies empty.',
    remedy: `Copy all files again that differ in size or time, not only those named in the finding. If copies are empty because of rsync, first stop the session, and run: ${commands} config sync-method tarssh. The next command needs rsync.`,
    on: 'SERVER',
    command: `cd "$(mktemp -d)" && mkdir here there && mount -t glusterfs localhost:/VOLUME here && mount -t glusterfs -o OPTIONS SOURCE there && ${noteDiffering}; umount here there && ${restart}`,
  },
  'replica-unchecked': {
    severity: 'info',
    graceMs: 30 * minuteMs,
    cause: 'SERVER cannot mount one of the two volumes, which is needed to compare their files.',
    remedy:
      'Allow SERVER as a client of the other volume: check auth.allow there, and whether its firewall allows port 24007 and the ports of the bricks.',
  },
} as const satisfies Record<string, FindingKind>;
