// Findings about the way from clients to the gateways for NFS and S3.
import type { FindingKind } from './finding-kind.ts';

export const aboutGateways = {
  'gateway-blocked': {
    severity: 'warning',
    cause: 'A rule of ufw, firewalld or a manually created table blocks NFS, S3 or VRRP.',
    remedy:
      'On that gateway, allow the traffic with the program that created the rule (ufw, firewalld, nft). Mortar’s own table cannot override it.',
  },
  'nfs-address-missing': {
    severity: 'critical',
    // A takeover takes up to 25 s if NFS-Ganesha hangs.
    graceMs: 30_000,
    cause: 'A gateway takes the floating address only while keepalived runs and NFS-Ganesha responds.',
    remedy: 'NFS clients wait until a gateway has the address. Find out why the services fail.',
    on: 'SERVER',
    command: 'journalctl -n 50 -u keepalived -u nfs-ganesha',
  },
  'nfs-address-duplicate': {
    severity: 'critical',
    // During a takeover, the reports of two gateways can overlap.
    graceMs: 10_000,
    cause:
      'The gateways do not receive each other’s VRRP packets, or the address was added by hand. NFS clients can lose their connections and locks.',
    remedy:
      'Allow VRRP (IP protocol 112) between the gateways in all firewalls and security groups. Remove the address from hosts that did not get it from keepalived.',
  },
} as const satisfies Record<string, FindingKind>;
