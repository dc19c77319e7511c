// Findings about connectivity and host names.
import { restartGlusterd, stopGlusterd } from '../glusterd-commands.ts';
import { byRepair, type FindingKind } from './finding-kind.ts';
import { inMixedPool } from './mixed-versions.ts';
import { inUnreadPool } from './unread-pool.ts';

/** glusterd stores the progress with each peer (state), and does not restart the handshake automatically. */
const acceptPeers = 'sed -i s/^state=.*/state=3/ /var/lib/glusterd/peers/* && systemctl start glusterd';

/** The file that glusterd writes for an accepted peer. */
const writePeer = "printf 'uuid=%s\\nstate=3\\nhostname1=%s\\n' OTHER PEER >/var/lib/glusterd/peers/OTHER";

/** The files that make a glusterd a member of its pool. */
const identity = '/var/lib/glusterd/glusterd.info /var/lib/glusterd/peers /var/lib/glusterd/vols';

const tlsGuide =
  'follow "GlusterFS with TLS" in /usr/share/doc/mortar-cli/guide/access.md on the coordinator host';

export const aboutNetwork = {
  'network-split': {
    severity: 'critical',
    cause:
      'A switch, a cable or a route between two groups of servers has failed, or one group has lost its power.',
    remedy:
      'Check the switch or the link between the two sides, and the power of the smaller side. Do not change any volume until both sides are connected again.',
  },
  'address-changed': {
    severity: 'critical',
    // At a boot, the storage network can come up after the agent.
    graceMs: 10_000,
    cause:
      'The server got another address, from DHCP or by hand, or its storage interface is not configured.',
    remedy:
      'To go back, give SERVER its old address again, and restart glusterd there if its bricks are down. To keep the new address, follow "A changed address" in /usr/share/doc/mortar-cli/guide/recovery.md on the coordinator host.',
  },
  'name-unresolved': {
    severity: 'critical',
    // A busy resolver can miss a few lookups.
    graceMs: 10_000,
    cause: 'The name is neither in /etc/hosts nor in DNS, or the DNS server does not respond.',
    remedy:
      'Add the name to /etc/hosts on these hosts, or repair DNS. Existing connections continue to work, but new ones fail. To check it: getent ahosts, followed by the name.',
  },
  'path-blocked': {
    severity: 'critical',
    // When a server returns, the others notice it one after another.
    graceMs: 10_000,
    cause: 'Traffic to glusterd is lost on one of the two servers, or between them.',
    remedy:
      'Every server must reach port 24007 of every other. If a firewall is named, check its rules (nft list ruleset). Otherwise check the links, routes and packet filters between the servers. To see all connections: mortar server mesh.',
    actions: ['show-mesh'],
  },
  'own-address-blocked': {
    severity: 'critical',
    cause:
      'The firewall blocks the loopback interface (lo), through which GlusterFS reaches the server’s own address.',
    remedy: 'Allow all incoming traffic on lo in the firewall of that server.',
  },
  'brick-port-blocked': {
    severity: 'critical',
    // When a brick stops, some servers notice its closed port before the others.
    graceMs: 10_000,
    cause: 'A firewall allows only some brick ports. A brick can get another port at each start.',
    remedy:
      'Open the whole range of brick ports (base-port to max-port in /etc/glusterfs/glusterd.vol) between all servers and clients.',
  },
  'brick-range-closed': {
    severity: 'warning',
    // A host that is busy can miss one probe.
    graceMs: 20_000,
    cause: 'A firewall allows only some of the ports that a brick can get at its next start.',
    remedy:
      'Open the whole range from base-port to max-port in /etc/glusterfs/glusterd.vol between all servers and clients. Or narrow that range to the open ports, and restart glusterd. Until then, no bricks are added or replaced there.',
  },
  'new-bricks-unreached': {
    severity: 'critical',
    // Clients connect within seconds.
    graceMs: 15_000,
    cause:
      'A firewall blocks the client, or it cannot resolve the name of a server. It can fail to read old directories and to create files.',
    remedy:
      'On the client, check that it resolves the names of these servers, and that firewalls allow port 24007 and all brick ports. It then connects automatically. If not, mount VOLUME again.',
  },
  'no-free-port': {
    severity: 'warning',
    cause: 'The range from base-port to max-port in /etc/glusterfs/glusterd.vol is too small.',
    remedy:
      'Raise max-port in /etc/glusterfs/glusterd.vol by at least twice the number of bricks on SERVER: the old ports stay blocked for a minute after a restart. Open the new ones in your firewalls. Then restart glusterd, on one server at a time: its bricks stop for a moment.',
    on: 'SERVER',
    command: restartGlusterd,
  },
  'tls-expires': {
    severity: 'warning',
    cause: 'GlusterFS does not renew its TLS certificates.',
    remedy: `Check the certificates of the clients too. To renew the one on SERVER, ${tlsGuide}.`,
  },
  'tls-unusable': {
    severity: 'critical',
    // A renewal replaces the files one after another.
    graceMs: 35_000,
    cause: 'A TLS certificate of GlusterFS was not renewed, or its files were not all installed.',
    remedy: `Do not change these volumes or restart a server: mounted clients keep working only until they connect again. To repair the files on SERVER, ${tlsGuide}.`,
  },
  'glusterd-down': {
    severity: 'critical',
    graceMs: 20_000,
    cause:
      'glusterd was stopped, is not enabled at boot (as Debian installs it), or exits because its configuration conflicts with that of its peers.',
    remedy:
      'Start glusterd. If it stops again, check the end of /var/log/glusterfs/glusterd.log on SERVER. No volume can be changed until it runs.',
    ...byRepair,
    cases: {
      'bad-peer-files': {
        cause:
          'A full system disk or a power failure has damaged the files in which glusterd keeps its peers.',
        remedy: 'Restore the files from what the other servers know, and start glusterd.',
        ...byRepair,
      },
    },
  },
  'gluster-versions-differ': {
    severity: 'warning',
    cause:
      'A GlusterFS update is in progress or has skipped a server; peers of different versions may reject each other.',
    remedy:
      'From version 10 to 11, first read /usr/share/doc/mortar-cli/guide/gluster-upgrade.md on the coordinator host. Update the other servers one at a time, and wait until there are no pending heals before the next. Then run gluster volume set all cluster.op-version NUMBER on one server, with the number that gluster volume get all cluster.max-op-version shows.',
  },
  'rebalance-unsafe': {
    severity: 'warning',
    cause: 'This release of GlusterFS may delete files during a rebalance; the next release fixes that.',
    remedy:
      'Update GlusterFS on these servers before you start a full rebalance. Until then, Mortar does not start one.',
  },
  'peer-disconnected': {
    severity: 'critical',
    // A restarting glusterd is offline for some seconds. Its bricks continue to work.
    graceMs: 20_000,
    cause:
      'glusterd is stopped on one of the two servers, or a firewall or a wrong host name blocks the connection.',
    remedy: 'Check glusterd on both servers and port 24007 between them.',
    cases: {
      rejected: {
        cause:
          'The two servers can reach each other, but glusterd rejects the peer: the configuration of a volume or of its quota differs, or their versions of GlusterFS do not accept each other.',
        remedy:
          'If their versions of GlusterFS differ, update the older one. If not, let the server that differs copy the configuration from its peers.',
        ...byRepair,
      },
      'mixed-pool': inMixedPool,
      joining: {
        cause:
          'The two servers can reach each other, but the handshake between their glusterd was interrupted.',
        remedy:
          'Mark the peer as accepted and restart glusterd, on one server after the other. The bricks on it stop for a moment.',
        on: 'SERVER and on PEERS',
        command: `${stopGlusterd} && ${acceptPeers}`,
      },
    },
  },
  'peer-identity-changed': {
    severity: 'critical',
    // A server that leaves the pool reports that before its peers do.
    graceMs: 20_000,
    cause:
      'The server was reinstalled or lost /var/lib/glusterd, so glusterd created a new UUID that its peers do not know.',
    remedy: 'Restore the old UUID and the entry of one peer. glusterd copies everything else from that peer.',
    on: 'SERVER',
    command: `${stopGlusterd} && sed -i s/^UUID=.*/UUID=IDENTITY/ /var/lib/glusterd/glusterd.info && ${writePeer} && systemctl start glusterd`,
    cases: {
      'without-peers': {
        cause: 'A part of /var/lib/glusterd was lost on that server, or was not restored with the rest.',
        remedy:
          'Restore the entry of one peer. glusterd copies everything else from it, and the bricks on SERVER stop for a moment.',
        on: 'SERVER',
        command: `${stopGlusterd} && ${writePeer} && systemctl start glusterd`,
      },
    },
  },
  'peer-outside': {
    severity: 'critical',
    cause: 'The server was detached from the pool, or the pool was created again, while it was offline.',
    remedy:
      'Remove the configuration of its old pool. The files in its old bricks are kept until you remove them.',
    on: 'SERVER',
    command: `${stopGlusterd} && mv /var/lib/glusterd/vols /var/lib/glusterd/peers "$(mktemp -d -p /var/backups)" && systemctl start glusterd`,
    cases: { 'unread-pool': inUnreadPool },
  },
  'cloned-glusterd': {
    severity: 'critical',
    cause: 'A server was cloned after glusterd had run on it, so two servers have the same UUID.',
    remedy:
      'Find out which server was copied from the other. If the copy holds no brick, stop glusterd there, remove /var/lib/glusterd/glusterd.info, and start glusterd. It then gets its own UUID.',
    cases: {
      known: {
        cause: 'A server was cloned after glusterd had run on it. No peer knows the name of the clone.',
        remedy: 'Remove the copied configuration from SERVER, so that it gets its own UUID.',
        on: 'SERVER',
        command: `${stopGlusterd} && mv ${identity} "$(mktemp -d -p /var/backups)" && systemctl start glusterd && gluster system:: uuid get`,
      },
    },
  },
  'name-on-loopback': {
    severity: 'warning',
    cause: 'Debian’s installer writes the host name on the line of 127.0.1.1 in /etc/hosts.',
    remedy:
      'In /etc/hosts on these servers, remove the name from the line that begins with 127. Unless the name is in cluster.toml or DNS, add a line with its storage address. Then mount their GlusterFS volumes again.',
  },
  'name-disagrees': {
    severity: 'warning',
    cause: '/etc/hosts differs between the servers, or DNS returns different addresses on them.',
    remedy:
      'Give the name the same address on every server, in /etc/hosts or in DNS. To see the address that a server uses: getent ahosts, followed by the name.',
  },
  'name-not-as-declared': {
    severity: 'warning',
    cause:
      'Another source takes precedence over /etc/hosts: DNS, systemd-resolved or another line of that file.',
    remedy:
      'On that server, check the order in /etc/nsswitch.conf (hosts: files must come first), and the output of getent ahosts NAME.',
  },
  'address-not-own': {
    severity: 'warning',
    cause: 'The host got another address, from DHCP or by hand, or the address was declared wrongly.',
    remedy:
      'Check the addresses of that host (ip address). Restore the declared address, or correct cluster.toml and apply it.',
  },
} as const satisfies Record<string, FindingKind>;
