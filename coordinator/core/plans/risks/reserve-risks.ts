// The risk of a higher storage.reserve. It applies to all bricks of a volume, so the existing ones refuse writes sooner.
import { formatBytes } from '../../../../shared/lib/bytes.ts';
import { type Risk, riskOf } from '../../../../shared/model/plan/risk.ts';
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import { brickSpec, bricksOf, type Cluster, type ClusterVolume, volumeById } from '../../cluster/cluster.ts';
import { brickSpace } from '../../cluster/space/brick-space.ts';
import { reserveOption } from '../../cluster/space/root-reserve.ts';

type ReservingStep = StepOf<'add-brick' | 'add-copies' | 'replace-brick' | 'set-option'>;

export function reserveRisks(steps: readonly ReservingStep[], cluster: Cluster): Risk[] {
  return steps.flatMap((step) => {
    const value = reserveSetBy(step);
    // A volume that the plan creates has no bricks yet.
    const volume = step.volumeId === null ? undefined : volumeById(cluster, step.volumeId);
    return value === null || volume === undefined
      ? []
      : riskOf('reserve-raised', describeLoss(volume, value));
  });
}

function reserveSetBy(step: ReservingStep): string | null {
  if (step.kind === 'set-option') return step.option === reserveOption ? step.value : null;
  return step.reservePercent === undefined ? null : `${step.reservePercent}%`;
}

/** Null if no brick loses space. One whose space is unknown counts as a loss, unless others show that the reserve does not rise. */
function describeLoss(whole: ClusterVolume, value: string): string | null {
  const { name, options } = whole.volume;
  const reserving = { options: { [reserveOption]: value } };
  const known = bricksOf(whole).flatMap(({ brick, filesystem, sharedBy }) => {
    if (filesystem === null || brick.isArbiter) return [];
    // A brick that is full now loses the space when files are deleted.
    const empty = { sizeBytes: filesystem.sizeBytes, freeBytes: filesystem.sizeBytes };
    const isLosing = freeOn(reserving, empty, 1) < freeOn({ options }, empty, 1);
    const [before, after] = [
      freeOn({ options }, filesystem, sharedBy),
      freeOn(reserving, filesystem, sharedBy),
    ];
    return { brick, isLosing, before, after };
  });
  const [fullest] = known.filter(({ isLosing }) => isLosing).sort((a, b) => a.after - b.after);
  if (fullest === undefined && known.length > 0) return null;
  const effect =
    fullest === undefined
      ? 'Their free space is unknown.'
      : `The free space of ${brickSpec(fullest.brick)} falls from ${formatBytes(fullest.before)} to ${formatBytes(fullest.after)}.`;
  return `A ${reserveOption} of ${value} takes space from the existing bricks of ${name}, so writes to their files fail sooner. ${effect}`;
}

function freeOn(...brick: Parameters<typeof brickSpace>): number {
  return brickSpace(...brick)?.freeBytes ?? 0;
}
