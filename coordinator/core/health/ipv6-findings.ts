// Findings about pools on IPv6: a glusterd that is not set up for it, and bricks whose addresses it cannot read.
import type { Finding } from '../../../shared/model/findings/finding.ts';
import { whyIpv6Missing } from '../../../shared/model/report/missing-ipv6.ts';
import type { Report } from '../../../shared/model/report/report.ts';
import { usesIpv6 } from '../../../shared/model/volume/ipv6.ts';
import { brickSpec, bricksOf, type ClusterVolume } from '../cluster/cluster.ts';
import type { Role } from '../cluster/role.ts';
import { listed } from '../cluster/wording.ts';
import { needsHostName } from '../pool/ipv6.ts';
import { makeFinding } from './make-finding.ts';

export function findMissingIpv6({ server, sections }: Report, role: Role): Finding[] {
  const sentence = role === 'server' ? whyIpv6Missing(server, sections) : null;
  return sentence === null
    ? []
    : [makeFinding('glusterd-without-ipv6', server, sentence, { SERVER: server })];
}

export function findUnnamedBricks(whole: ClusterVolume): Finding[] {
  const { volume } = whole;
  if (!usesIpv6(volume)) return [];
  const failing = bricksOf(whole).filter(
    ({ brick, server, isUp }) => !isUp && needsHostName(brick.host, server),
  );
  if (failing.length === 0) return [];
  const bricks = listed(failing.map(({ brick }) => brickSpec(brick)));
  const sentence = `GlusterFS 11 cannot start the bricks of ${volume.name} that are named by IPv6 addresses: ${bricks}`;
  return [makeFinding('bricks-need-names', volume.name, sentence)];
}
