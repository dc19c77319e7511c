// Findings about the declaration and the configuration of servers.
import type { FindingKind } from './finding-kind.ts';

const edited = 'An operator or another program changed the configuration that Mortar wrote.';

export const aboutConfiguration = {
  'not-as-declared': {
    severity: 'warning',
    cause: 'A share or a part of cluster.toml cannot be set up yet, or its setup has failed.',
    remedy:
      'Fix the reason in the finding. To try again after a failure: mortar apply -f cluster.toml, or for a share: mortar share resize NAME SIZE. To see all differences: mortar diff.',
    actions: ['apply-declaration', 'show-differences'],
  },
  'configuration-drift': {
    severity: 'warning',
    cause: edited,
    remedy:
      'To undo the change, revert it on that server. To keep it, add it to cluster.toml, then run: mortar apply -f cluster.toml.',
    actions: ['apply-declaration'],
    cases: {
      'put-back': {
        cause: edited,
        remedy:
          'No action required: the declared state was restored. This finding expires after an hour. To keep the change, add it to cluster.toml, then run: mortar apply -f cluster.toml.',
        actions: ['apply-declaration'],
      },
    },
  },
  'configuration-refused': {
    severity: 'warning',
    cause: 'The new configuration would break something on that server, or a required program is missing.',
    remedy:
      'Fix the problem named in the finding on that server. The configuration is then written within seconds.',
  },
  'configuration-behind': {
    severity: 'warning',
    cause:
      'mortar-privileged is not running on that server, or its agent has another release than the coordinator.',
    remedy:
      'On that server, check: systemctl status mortar-agent mortar-privileged. If both are running, update Mortar on that server. If the finding messages-dropped is shown, too, follow its remedy first.',
  },
  'hosts-conflict': {
    severity: 'warning',
    cause:
      'Another line of /etc/hosts, written by hand or by another program, gives the name another address.',
    remedy: 'Remove the name from that line of /etc/hosts on that server. Mortar only changes its own block.',
  },
  'firewall-drops': {
    severity: 'warning',
    cause: 'A rule of ufw, firewalld or a manually created table blocks the GlusterFS ports.',
    remedy:
      'On that server, remove the rule or allow the GlusterFS ports before it, with the program that created it (ufw, firewalld, nft). Mortar’s own table cannot override it.',
  },
  'firewall-reverted': {
    severity: 'warning',
    cause:
      'With the new rules, the server could not reach the coordinator or was not reachable for others, so it restored the previous ones.',
    remedy:
      'Check that cluster.toml has the address from which each host connects, and that the coordinator and the agent are running. The same rules are not tried again automatically. To try them again, set manage = false under [firewall] and apply cluster.toml. Then undo that edit and apply the file again.',
  },
  'nfs-gateway-unstable': {
    severity: 'warning',
    cause:
      'With GlusterFS, NFS-Ganesha 5 and 6 can crash when they list a file that they have opened before. The listing fails, and all NFS clients pause until Mortar has started the service again.',
    remedy:
      'Use gateways with NFS-Ganesha 4, which Debian 12 has: change gateways under [nfs] in cluster.toml, and apply the file. Or mount the shares with GlusterFS.',
  },
} as const satisfies Record<string, FindingKind>;
