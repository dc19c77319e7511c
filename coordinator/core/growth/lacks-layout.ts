// New files in existing directories only reach new bricks after a fix-layout. Until then, an empty subvolume does not relieve a full one.
import { renewsLayout, type Step } from '../../../shared/model/plan/step.ts';
import type { Volume } from '../../../shared/model/volume/volume.ts';
import { plansFor } from '../cluster/plan-index.ts';
import type { State } from '../cluster/state.ts';

export function changesLayout(step: Step): boolean {
  return renewsLayout(step) || step.kind === 'add-brick' || step.kind === 'remove-brick-commit';
}

/** Whether an ended plan has added bricks to the volume, and no plan has completed a new layout since. Changes by hand are not known. */
export function lacksLayout(state: Pick<State, 'plans'>, volume: Volume): boolean {
  const last = plansFor(state, volume)
    .filter(({ endedAt }) => endedAt !== null)
    .sort((a, b) => (a.endedAt ?? 0) - (b.endedAt ?? 0))
    .flatMap(({ plan, steps }) => plan.steps.filter((_, index) => steps[index]?.status === 'done'))
    .findLast((step) => changesLayout(step) && 'volumeId' in step && step.volumeId === volume.id);
  return last?.kind === 'add-brick';
}
