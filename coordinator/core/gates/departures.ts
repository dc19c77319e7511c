// The bricks that a step takes away from their subvolumes, so that they forget their locks.
import type { Step } from '../../../shared/model/plan/step.ts';
import { type Cluster, type ClusterServer, serverNamed, volumeById } from '../cluster/cluster.ts';
import { departuresBy } from '../hazards/locks-lost.ts';
import type { Departure } from '../redundancy/endangered-locks.ts';
import type { SharedSet } from './lost-access.ts';
import { interruptedSets } from './restart-gates.ts';

export function departuresOfStep(step: Step, cluster: Cluster): Departure[] {
  if (step.kind === 'restart-glusterd') {
    const server = serverNamed(cluster, step.server);
    return server ? departuresFrom(interruptedSets(step, cluster, server), server) : [];
  }
  const volume = step.kind === 'replace-brick' ? volumeById(cluster, step.volumeId) : undefined;
  return volume ? departuresBy([step], volume) : [];
}

export function departuresFrom(sets: readonly SharedSet[], { name }: ClusterServer): Departure[] {
  return sets.map(({ volume: { volume }, set: { bricks } }) => ({
    ...{ volume, bricks },
    leaving: bricks.filter(({ server }) => server?.name === name),
  }));
}
