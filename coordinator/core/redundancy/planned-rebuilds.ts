// The bricks whose copies plans are rebuilding. Reports alone show a rebuild late, and not up to its end.
import type { VolumeId } from '../../../shared/model/names.ts';
import type { BrickName } from '../../../shared/model/plan/brick-name.ts';
import { isUnderWay } from '../../../shared/model/plan/plan.ts';
import { openPlans } from '../cluster/plan-index.ts';
import type { State } from '../cluster/state.ts';

export interface PlannedRebuild {
  readonly volumeId: VolumeId;
  /** A new brick until it is healed, or an old one that the plan has given up. It need not be in the volume. */
  readonly brick: BrickName;
  /** Whether the plan may have stopped it, or taken its disk away. */
  readonly mayBeDown: boolean;
}

/** A replacement or a restart of a heal, and the reports about it, take less. */
const restartMs = 30_000;

export function plannedRebuilds(state: Pick<State, 'plans'>, now: number): PlannedRebuild[] {
  return openPlans(state).flatMap(({ status, plan, steps }) => {
    if (!isUnderWay(status)) return [];
    const isRecent = steps.some(
      ({ orderedAt }) => orderedAt !== null && Math.abs(now - orderedAt) < restartMs,
    );
    const hasReleased = plan.steps[0]?.kind === 'release-disk' && steps[0]?.status !== 'waiting';
    return plan.steps.flatMap((step, at) => {
      if (steps[at]?.status === 'done') return [];
      if (step.kind === 'heal') return { volumeId: step.volumeId, brick: step.brick, mayBeDown: isRecent };
      return step.kind === 'replace-brick' && (hasReleased || steps[at]?.status === 'ordered')
        ? { volumeId: step.volumeId, brick: step.old, mayBeDown: isRecent || hasReleased }
        : [];
    });
  });
}
