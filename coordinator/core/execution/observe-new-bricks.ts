// Checks the servers and filesystems of new bricks right before they join a volume. A plan can be paused or wait for days, and a brick that an operator replaces
// meanwhile does not change the number of bricks.

import { placeOf, slotPathOf } from '../../../shared/model/plan/brick-name.ts';
import type { StepOf } from '../../../shared/model/plan/step.ts';
import { isSameDisk } from '../../../shared/model/report/zfs-pool.ts';
import { isArbiterAt } from '../../../shared/model/volume/volume.ts';
import { brickSpec, bricksOf, type Cluster, type ClusterVolume } from '../cluster/cluster.ts';
import { slotAt } from '../cluster/cluster-index.ts';
import { findBrick } from '../redundancy/brick-in-set.ts';
import { byOthers, observeAbsent } from './observe-change.ts';
import { failed, type StepObservation } from './step-rule.ts';

type AddingStep = StepOf<'add-brick' | 'replace-brick'>;

/** What `volume` shows while it lacks the bricks of `step`: a failure if they no longer fit. */
export function observeBeforeAdding(
  step: AddingStep,
  volume: ClusterVolume,
  cluster: Cluster,
): StepObservation {
  const observed = observeAbsent(volume, step.kind === 'add-brick' ? step.brickCountBefore : step.brickCount);
  const why = observed.kind === 'absent' ? whyPlaceTaken(step, volume, cluster) : null;
  return why === null ? observed : failed(`${why}: ${byOthers}`);
}

function whyPlaceTaken(step: AddingStep, volume: ClusterVolume, cluster: Cluster): string | null {
  const isAdding = step.kind === 'add-brick';
  const replaced = isAdding ? undefined : findBrick(volume, step.old);
  const staying = bricksOf(volume).filter((member) => member !== replaced?.member);
  const byServer = Map.groupBy(staying, ({ server }) => server?.name);
  for (const [at, place] of (isAdding ? step.bricks : [step.new]).map(placeOf).entries()) {
    const isArbiter = isAdding ? isArbiterAt(volume.volume, at) : replaced?.member.brick.isArbiter === true;
    const filesystem = slotAt(cluster, place.host, slotPathOf(place.path))?.filesystem;
    for (const member of byServer.get(place.host) ?? []) {
      const isOfSet = replaced?.others.includes(member) === true;
      const mayShare = isArbiter && member.brick.isArbiter;
      if (!isOfSet && (mayShare || !isSameDisk(member.filesystem, filesystem))) continue;
      const where = `on the ${isOfSet ? 'server' : 'filesystem'} of the planned ${brickSpec(place)}`;
      return `${step.volume} now has ${brickSpec(member.brick)} ${where}`;
    }
  }
  return null;
}
