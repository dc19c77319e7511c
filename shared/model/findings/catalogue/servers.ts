// Findings about hosts and their agents.
import { minuteMs } from '../../../lib/time.ts';
import type { FindingKind } from './finding-kind.ts';

export const aboutServers = {
  'server-silent': {
    severity: 'critical',
    // After a start, the coordinator receives beats of all servers within this time.
    graceMs: 5_000,
    cause: 'The server is down, or mortar-agent there is not running or cannot connect to the coordinator.',
    remedy: 'Check that the server is up. If it is, the status of mortar-agent shows the problem.',
    on: 'SERVER',
    command: 'systemctl status mortar-agent',
  },
  'client-silent': {
    severity: 'warning',
    graceMs: 5_000,
    cause: 'The client is down, or mortar-agent there is not running or cannot connect to the coordinator.',
    remedy: 'Check that the client is up. If it is, the status of mortar-agent shows the problem.',
    on: 'SERVER',
    command: 'systemctl status mortar-agent',
  },
  'server-dead': {
    severity: 'critical',
    cause: 'The server is powered off, has crashed, or has lost its network connection.',
    remedy:
      'Check the power, console and network cable of the server. If it is lost, move its bricks to other servers: mortar server retire SERVER.',
    actions: ['retire'],
  },
  'retired-blocked': {
    severity: 'info',
    // An online server stops within seconds.
    graceMs: 30_000,
    cause:
      'The server was offline when it was retired, or its agent does not reach the coordinator. It could serve old files if it returns.',
    remedy:
      'This ends when its agent has stopped GlusterFS there, or a new server joins at its address. If the server is wiped or destroyed, unblock it.',
    command: 'mortar server unblock SERVER',
  },
  'server-off-bus': {
    severity: 'critical',
    cause:
      'mortar-agent is stopped or has failed, or a firewall or a wrong address blocks its connection to the coordinator.',
    remedy:
      'The volumes keep working. Start the agent. If it is already running, its status shows the problem: systemctl status mortar-agent.',
    on: 'SERVER',
    command: 'systemctl start mortar-agent',
  },
  'section-failed': {
    severity: 'warning',
    // Covers one late result of a check. The next report arrives within 30 s.
    graceMs: 45_000,
    cause:
      'A program that the agent needs has failed or did not respond: glusterd is stopped, a disk hangs, or mortar-privileged is not running.',
    remedy: 'Fix the error shown in the finding. Changes that need this data are suspended until then.',
    cases: {
      'without-root': {
        cause:
          'mortar-privileged, which collects the data that only root can read, is stopped or has failed.',
        remedy:
          'Start mortar-privileged. If it stops again, check journalctl -u mortar-privileged. Mortar changes nothing on that server until it runs.',
        on: 'SERVER',
        command: 'systemctl start mortar-privileged',
      },
    },
  },
  'peer-without-agent': {
    severity: 'warning',
    // All agents report within this time after the coordinator has started without its cache.
    graceMs: 35_000,
    cause: 'mortar-agent was never installed on that server, or has not joined this coordinator.',
    remedy:
      'No volume of the pool is changed until that server has joined. On the coordinator host, mortar server install does that over SSH. Or install mortar-agent there, create a join token, and run the printed command.',
    command: 'mortar join-token create',
    actions: ['create-join-token'],
  },
  'peer-unreadable': {
    severity: 'warning',
    // A reachable server becomes a peer within seconds. A probe without a response hangs for two minutes.
    graceMs: 20_000,
    cause:
      'gluster peer probe was run for a server that does not respond, or GlusterFS is newer than this version of Mortar supports.',
    remedy:
      'Check that the other servers can reach port 24007 of the peer. If GlusterFS was updated, update Mortar. The pool is not changed until the state of the peer is known. To see the peers: gluster peer status.',
  },
  'cloned-agent': {
    severity: 'critical',
    cause: 'A server was cloned with its /var/lib/mortar, so two agents have the same key and name.',
    remedy:
      'First the clone: stop its agent (systemctl stop mortar-agent), and give the host its own name, also in /etc/mortar/agent.toml if that sets one. Then run mortar join-token create on the coordinator host, and the printed command on the clone. Finally the original: run mortar join-token create --server NAME, and the printed command on the original. This revokes the old key.',
    actions: ['create-join-token'],
  },
  'credential-expires': {
    severity: 'warning',
    cause:
      'The server cannot reach the join port of the coordinator, which renews credentials: a firewall blocks it, or the port has changed.',
    remedy:
      'Allow TCP from that server to the join port of the coordinator, 7481 unless changed. If the credential expires, the server stays offline until it can renew it. To check the connection: mortar-agent doctor on that server.',
  },
  'versions-differ': {
    severity: 'warning',
    cause: 'An upgrade of Mortar has not reached every host.',
    remedy:
      'Upgrade the agent on each of these hosts. Until then they get no orders and no configuration, and plans wait in the pools of those that are storage servers.',
    on: 'the coordinator host',
    command: 'mortar server install',
    cases: {
      newer: {
        cause: 'Agents were upgraded before the coordinator.',
        remedy:
          'Upgrade the coordinator. Until then these hosts get no orders, and plans wait in their pools.',
        on: 'the coordinator host',
        command: 'apt update && apt install mortar-coordinator mortar-cli',
      },
    },
  },
  'messages-dropped': {
    severity: 'warning',
    cause: 'The sender runs another version of Mortar, or is not an agent.',
    remedy:
      'Update Mortar where it is older: the coordinator first, then the agents. If the sender is not an agent, disconnect it from NATS. This finding expires after an hour.',
  },
  'partly-seen': {
    severity: 'warning',
    cause:
      'The cluster has more servers, or one server has more bricks, mounts or other objects, than Mortar can monitor.',
    remedy:
      'Remove what is no longer needed. Objects beyond the limit in the finding are not monitored. Mortar supports pools of up to 2,000 servers.',
  },
  'limit-hit': {
    severity: 'warning',
    cause: 'A program sends far more messages or requests than Mortar itself does.',
    remedy:
      'If this finding stays, stop the program that sends so much. The finding names the source. Dropped data is sent again.',
    cases: {
      proposals: {
        cause: 'Plans were requested, but neither approved nor cancelled.',
        remedy: 'Approve or cancel some of them. To list them: mortar plans --status proposed.',
      },
    },
  },
  'notifications-stuck': {
    severity: 'warning',
    // Notifications are retried, and most receivers are occasionally offline for a moment.
    graceMs: 15 * minuteMs,
    cause:
      'The receiver or the mail server is down, its address or password is wrong, or a firewall blocks the connection.',
    remedy:
      'Fix the error shown in the finding, or correct the target on the dashboard or with mortar notify add --replace. If it is under [notify] in /etc/mortar/coordinator.toml, correct it there and run systemctl reload mortar-coordinator. To test it: mortar notify test.',
  },
  'clock-differs': {
    severity: 'warning',
    // A single late message does not mean that the clock is wrong.
    graceMs: 60_000,
    cause:
      'The clock of that host is not synchronized: chrony or systemd-timesyncd is missing, or cannot reach a time server.',
    remedy:
      'Synchronize all hosts with the same time server; timedatectl shows the status. With wrong clocks, GlusterFS may heal from the older copy of a file.',
  },
} as const satisfies Record<string, FindingKind>;
