// Findings about the coordinator itself.
import type { FindingKind } from './finding-kind.ts';

const otherVersion =
  'Another version of Mortar wrote this data, before an update or before a return to an earlier version.';

export const aboutCoordinator = {
  'bus-away': {
    severity: 'critical',
    // nats-server restarts within a second unless it crashes repeatedly.
    graceMs: 10_000,
    cause: 'nats-server is being restarted or has hung, or your own NATS, set as url under [nats], is down.',
    remedy:
      'Check the log on the coordinator host: journalctl -u mortar-coordinator. If you run your own NATS, check that it is up. Volumes keep working, but Mortar changes nothing until NATS responds again.',
  },
  'no-majority': {
    severity: 'critical',
    // Three times as long as a takeover.
    graceMs: 30_000,
    cause: 'Most coordinators or their etcd are down, or this coordinator is cut off from the others.',
    remedy:
      'Start the other coordinators, or repair the network between them. Volumes keep working, and Mortar continues automatically as soon as a majority is back. If most are lost for good, continue on a survivor: mortar coordinator restore /var/lib/mortar-coordinator --alone.',
    on: 'each coordinator host',
    command: 'systemctl status mortar-etcd mortar-coordinator',
    cases: {
      'no-space': {
        cause: 'The database of etcd has reached its quota, and Mortar could not shrink it.',
        remedy:
          'Free 2 GiB in /var/lib/mortar-coordinator on each coordinator host, and start those that are down: Mortar then ends the alarm automatically. If it stays, stop the coordinators and continue on the last leader: mortar coordinator restore /var/lib/mortar-coordinator --alone.',
        on: 'each coordinator host',
        command: 'journalctl -u mortar-etcd -u mortar-coordinator',
      },
      'no-leader': {
        cause: 'No running coordinator has all changes in its database, or etcd refuses writes.',
        remedy: 'Start the other coordinators, and check the logs and the free space of all.',
        on: 'each coordinator host',
        command: 'journalctl -u mortar-etcd -u mortar-coordinator',
      },
    },
  },
  'servers-unconfirmed': {
    severity: 'warning',
    cause: 'A restored backup cannot know which servers were forgotten since, so their agents stay out.',
    remedy: 'Forget those that were removed, and admit the others. To list them: mortar server confirm.',
  },
  'second-leader': {
    severity: 'critical',
    cause: 'This host has returned to a state from before its group, and the other members are running.',
    remedy:
      'Stop one side now. To keep the group, start this host with an empty /var/lib/mortar-coordinator, remove it from the group, and add it again. To keep this host, run here: mortar coordinator restore /var/lib/mortar-coordinator --alone.',
  },
  'standby-missing': {
    severity: 'warning',
    // An upgrade restarts each coordinator.
    graceMs: 60_000,
    cause: 'Its host is down or cut off, or its coordinator or etcd is stopped.',
    remedy:
      'Start it again; it catches up automatically. Until then, another failure can stop Mortar. If the host is lost for good, run mortar coordinator remove SUBJECT, and add another.',
    on: 'SUBJECT',
    command: 'systemctl status mortar-etcd mortar-coordinator',
    cases: {
      'too-few': {
        cause: 'Changes need a majority, so two coordinators are less available than one.',
        remedy: 'Add coordinators until there are three: run the printed command on the new host.',
        command: 'mortar coordinator token',
      },
      settings: {
        cause: 'After a takeover, it would notify other targets, or use another disk provider or bus.',
        remedy: 'Give all coordinators the same settings, and restart those that you have changed.',
      },
      warning: {
        cause: 'It can take over, but would have this problem as the leader.',
        remedy:
          'Fix the problem on that host. For NATS, open port 7485 (group.route_port) between all coordinators.',
        on: 'SUBJECT',
        command: 'journalctl -u mortar-nats -u mortar-coordinator',
      },
      stuck: {
        cause:
          'Its disk is full or fails, its version is too old, or it needs a copy of the leader’s database.',
        remedy: 'Fix the problem shown in the finding. It catches up automatically.',
        on: 'SUBJECT',
        command: 'journalctl -u mortar-coordinator',
      },
    },
  },
  'coordinator-cannot-save': {
    severity: 'critical',
    cause: 'The filesystem of /var/lib/mortar-coordinator is full or read-only, or its disk fails.',
    remedy:
      'Free space there or repair the disk. Until then nothing is changed and every request for a change is refused; afterwards the coordinator continues automatically.',
  },
  'coordinator-disk-low': {
    severity: 'warning',
    cause: 'Logs, backups or other files fill the filesystem of /var/lib/mortar-coordinator.',
    remedy:
      'Free space on the coordinator host: du -xh /var | sort -h lists the largest directories. When it is full, Mortar cannot change anything.',
  },
  'coordinator-disk-slow': {
    severity: 'warning',
    // A backup or a RAID check can briefly overload a disk.
    graceMs: 60_000,
    cause: 'The disk under /var/lib/mortar-coordinator is overloaded or about to fail.',
    remedy:
      'Check the load (iostat -x 5) and the disk (dmesg, smartctl -a). While the disk is slow, Mortar responds and acts late.',
  },
  'coordinator-without-cache': {
    severity: 'warning',
    cause:
      'cache.db in the state directory was written by a newer version, belongs to another user, is in use by another program, or its disk is full or fails.',
    remedy:
      'Fix the problem shown in the finding, then restart the coordinator. Until then, forecasts only use data since its last start.',
    on: 'the coordinator host',
    command: 'systemctl restart mortar-coordinator',
  },
  'api-certificate': {
    severity: 'warning',
    cause:
      'The program that renews the certificate of [http.tls] has failed, or has left files that the user mortar-coordinator cannot read.',
    remedy:
      'Renew the files named under [http.tls] in coordinator.toml. Other hosts refuse an expired certificate. The coordinator uses the new files within a minute. If it cannot read them, its log shows why.',
    on: 'the coordinator host',
    command: 'journalctl -u mortar-coordinator',
  },
  'token-expires': {
    severity: 'warning',
    cause:
      'API tokens have a limited lifetime, 90 days by default. Requests with an expired one are refused.',
    remedy:
      'If the token is no longer used: mortar token revoke TOKEN. Otherwise create a new one with the same name, and give it to the person or program that uses it.',
    command: 'mortar token create SUBJECT --role ROLE',
  },
  'auto-without-target': {
    severity: 'info',
    cause:
      'Without a notification target, Mortar cannot tell you that an expansion is needed but impossible, or has failed.',
    remedy:
      'Add a webhook or an email target with mortar notify add. If you get alerts through Prometheus or Nagios, no action is required.',
  },
  'stored-row-unknown': {
    severity: 'warning',
    cause: otherVersion,
    remedy:
      'Install the version that wrote it, or enter the data again: the default policy with mortar policy --set KEY=VALUE, that of a volume with mortar policy VOLUME --set KEY=VALUE, the declared cluster with mortar apply -f cluster.toml. The old data is kept for the version that wrote it; journalctl -u mortar-coordinator shows it.',
    actions: ['edit-policy', 'apply-declaration'],
    cases: {
      'kept-row': {
        cause: otherVersion,
        remedy:
          'If you still need the mute or the plan, create it again. This finding does not end, because the old data is kept for the version that wrote it: mute the finding.',
        command: 'mortar finding mute stored-row-unknown NAME --for 90d',
      },
    },
  },
} as const satisfies Record<string, FindingKind>;
