// Findings about pools on IPv6.
import { restartGlusterd } from '../glusterd-commands.ts';
import type { FindingKind } from './finding-kind.ts';

export const aboutIpv6 = {
  'glusterd-without-ipv6': {
    severity: 'warning',
    cause:
      'glusterd uses only IPv4, unless /etc/glusterfs/glusterd.vol sets transport.address-family to inet6.',
    remedy:
      'If the pool uses IPv4, give its names IPv4 addresses. Otherwise, switch glusterd to IPv6. The restart stops its bricks for a moment.',
    on: 'SERVER',
    command: `sed -i -e /transport.address-family/d -e '/^end-volume/i option transport.address-family inet6' /etc/glusterfs/glusterd.vol; ${restartGlusterd}`,
  },
  'bricks-need-names': {
    severity: 'critical',
    cause:
      'GlusterFS 11 takes the end of an IPv6 address for a port, so such a brick cannot reach its glusterd.',
    remedy:
      'If the volume is new, delete it and create it with host names. After an upgrade, install GlusterFS 10 again, and copy the files to a volume with host names. Do not rename the bricks with reset-brick: it can fail halfway.',
  },
} as const satisfies Record<string, FindingKind>;
