// Checks the new bricks of a step that are on root filesystems: `force` is used only for them, and the system keeps its space.
import { placeOf, slotPathOf } from '../../../../shared/model/plan/brick-name.ts';
import { isAdding, newBricksOf, type Step, type StepWith } from '../../../../shared/model/plan/step.ts';
import { isRootSlot } from '../../../../shared/model/report/slot.ts';
import { brickSpec, bricksOf, type Cluster, type ClusterVolume } from '../../cluster/cluster.ts';
import { slotAt } from '../../cluster/cluster-index.ts';
import { missingReserve, postponesReserve, whyNoReserve } from '../../cluster/space/root-reserve.ts';
import { findBrick } from '../../redundancy/brick-in-set.ts';
import { broken, brokenIf, type Violation } from './violation.ts';

/** A volume that is being created has the options of its plan. */
export function checkRoot(step: Step, volume: ClusterVolume, cluster: Cluster): Violation[] {
  if (!isAdding(step)) return [];
  const places = newBricksOf(step).map(placeOf);
  const onRoot = places.flatMap((place, at) => {
    const slot = slotAt(cluster, place.host, slotPathOf(place.path));
    return slot && isRootSlot(slot.slot) ? { spec: brickSpec(place), slot, at } : [];
  });
  const planned = 'reservePercent' in step ? step.reservePercent : 0;
  const unprotected = onRoot.flatMap(({ spec, slot, at }) => {
    const needed = missingReserve(volume.volume, slot);
    if (needed === null || isArbiterAt(at, step, volume)) return [];
    if (
      step.kind === 'add-brick' &&
      planned < needed &&
      postponesReserve(volume.volume, bricksOf(volume), slot)
    )
      return [];
    const why =
      whyNoReserve(volume.volume, bricksOf(volume), slot) ??
      (planned >= needed ? null : `the plan does not keep ${needed}% free for the system`);
    return why === null ? [] : broken('placement', `the slot of ${spec} cannot be used: ${why}`);
  });
  const isMisforced = step.kind !== 'replace-brick' && (step.isForced ?? false) !== onRoot.length > 0;
  return [
    ...brokenIf(isMisforced, 'form', 'force is used for bricks in a root slot, and only for them'),
    ...unprotected,
  ];
}

function isArbiterAt(at: number, step: StepWith<'isAdding'>, volume: ClusterVolume): boolean {
  if (step.kind === 'replace-brick') return findBrick(volume, step.old)?.member.brick.isArbiter === true;
  if (step.kind === 'add-copies') return step.isArbiter;
  const { replicaCount, arbiterCount } = volume.volume;
  return arbiterCount > 0 && at % replicaCount >= replicaCount - arbiterCount;
}
