// One finding for each dead disk with bricks. What its slot and its bricks report are consequences (suspects.ts).

import type { Finding } from '../../../../shared/model/findings/finding.ts';
import { describeDevice } from '../../../../shared/model/report/lost-disk.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import { isStillAttached } from '../../cluster/disks/former-disks.ts';
import { type DiskWithBricks, lostDisks } from '../../cluster/disks/lost-disks.ts';
import { listed } from '../../cluster/wording.ts';
import { makeFinding } from '../make-finding.ts';

export function deadDiskFindings(cluster: Cluster): Finding[] {
  return [...lostDisks(cluster).values()].filter(({ isDead }) => isDead).map(describeDead);
}

const superseded = 'is not mounted, and a blank disk is declared in its place';
const stateWords = {
  failed: 'has failed',
  missing: 'is missing',
  'shut-down': superseded,
  unmounted: superseded,
} as const;

function describeDead(dead: DiskWithBricks): Finding {
  const { subject, server, lost, bricks } = dead;
  const state = isStillAttached(dead)
    ? 'is attached, but its filesystem is damaged or locked'
    : stateWords[lost?.state ?? 'unmounted'];
  const volumes = [...new Set(bricks.map(({ volume }) => volume.volume))];
  const single = volumes.filter(({ kind }) => kind === 'distribute').map(({ name }) => name);
  const disk = lost === undefined ? 'the disk' : `the disk ${describeDevice(lost)}`;
  const sentence = [
    `${disk} of ${subject} ${state}`,
    `Affected volumes: ${listed(volumes.map(({ name }) => name))}`,
    ...(single.length === 0 ? [] : [`It has the only copy of files of ${listed(single)}`]),
  ].join('. ');
  const as = single.length === volumes.length ? 'without-copies' : undefined;
  return makeFinding('disk-failed', subject, sentence, { as, SERVER: server.name });
}
