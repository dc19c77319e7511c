// The findings about thin pools that explain those about bricks and volumes.
import type { FindingName } from '../../../shared/model/findings/finding.ts';
import { isLimitedByPool } from '../../../shared/model/report/thin-space.ts';
import { type Cluster, type ClusterBrick, volumeByName } from '../cluster/cluster.ts';
import { poolOfBrick } from '../cluster/pools-in-use.ts';
import type { Suspects } from './server-suspects.ts';

const outages = ['thin-pool-damaged', 'thin-pool-stopped'] as const;

export function troublesOfPool(
  member: ClusterBrick | undefined,
  codes: readonly FindingName['code'][] = outages,
): FindingName[] {
  const subject = member && poolOfBrick(member)?.subject;
  return subject === undefined ? [] : codes.map((code) => ({ code, subject }));
}

export function limitingPools(volume: string, cluster: Cluster): Suspects {
  return (volumeByName(cluster, volume)?.fullest?.bricks ?? [])
    .filter(({ brick, filesystem }) => !brick.isArbiter && filesystem !== null && isLimitedByPool(filesystem))
    .map((member) => troublesOfPool(member, [...outages, 'thin-pool-full', 'thin-pool-low']));
}
