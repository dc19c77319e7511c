// GlusterFS 11 takes the end of an IPv6 address for a port. pool/brick-host.ts therefore gives new bricks a name.
import { isAtLeast11 } from '../../../shared/model/report/gluster-version.ts';
import { usesIpv6 } from '../../../shared/model/volume/ipv6.ts';
import { brickSpec, bricksOf } from '../cluster/cluster.ts';
import { listed } from '../cluster/wording.ts';
import { needsHostName } from '../pool/ipv6.ts';
import type { Hazard, Situation, Symptom } from './hazard.ts';

export const bricksNeedNames: Hazard = {
  id: 'bricks-need-names',
  versions: { name: '11', includes: isAtLeast11 },
  appliesTo: ({ volume }) => usesIpv6(volume.volume),
  trigger: 'A brick is named by an IPv6 address.',
  harm: 'It does not start.',
  response: 'Reports it.',
  advice: 'Use host names.',
  guide: { page: 'declared-cluster.md', heading: 'IPv6' },
  effects: { add: [], layout: [], move: [], remove: [], commit: [], replace: [] },
  findings: findUnnamedBricks,
};

function findUnnamedBricks({ volume }: Situation): Symptom[] {
  const { name } = volume.volume;
  const failing = bricksOf(volume).filter(
    ({ brick, server, isUp }) => !isUp && needsHostName(brick.host, server),
  );
  if (failing.length === 0) return [];
  const bricks = listed(failing.map(({ brick }) => brickSpec(brick)));
  const sentence = `GlusterFS 11 cannot start the bricks of ${name} that are named by IPv6 addresses: ${bricks}`;
  return [{ code: 'bricks-need-names', subject: name, sentence }];
}
