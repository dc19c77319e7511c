// The repair of crashed bricks whose heal does not start automatically. Its steps only store the approval with each crash, and the chores of
// chores/heal-crashes.ts do the work.
import { dayMs } from '../../../../shared/lib/time.ts';
import { riskOf } from '../../../../shared/model/plan/risk.ts';
import type { Step } from '../../../../shared/model/plan/step.ts';
import { mayHeal, whyMayOverflow, whyNotMendable } from '../../chores/heal-crashes.ts';
import { bricksOf, type ClusterBrick } from '../../cluster/cluster.ts';
import { listBricks } from '../../cluster/wording.ts';
import {
  awaitsHeal,
  crashedSets,
  crashedSetsOf,
  describeCrashed,
  settleSteps,
} from '../../redundancy/crashed-bricks.ts';
import type { Repair } from './repair.ts';
import { draftForVolume, proofInVolume, whyBricksUnseen } from './volume-parts.ts';

export const healAfterCrash: Repair = {
  summary: 'Repair and start the brick',
  steps: ['approve-heal'],
  passesPlans: true,
  draft: draftForVolume(({ state, cluster, volume }) => {
    const sets = crashedSetsOf(volume).filter((set) => awaitsHeal(set) && !mayHeal(state, set));
    if (sets.length === 0) return { refusal: 'no heal waits for an approval' };
    const steps = sets.flatMap(settleSteps).map((step): Step => ({ ...step, kind: 'approve-heal' }));
    const risks = sets.flatMap((set) => riskOf('heal-fills-disk', whyMayOverflow(set)));
    return { steps, risks, obstacles: sets.flatMap((set) => whyNotMendable(cluster, set) ?? []) };
  }),
  whyNotEnded: proofInVolume((volume, { steps }) => {
    const approved = bricksOf(volume).filter((member) => approvalOf(member, steps) !== undefined);
    return whyBricksUnseen(approved) ?? describeCrashed(approved);
  }),
  whyInVain({ steps }, cluster, state) {
    const later = crashedSets(cluster)
      .filter(
        (set) =>
          awaitsHeal(set) &&
          set.crashed.some(({ member }) => approvalOf(member, steps) !== undefined) &&
          !mayHeal(state, set),
      )
      .flatMap(({ crashed }) =>
        crashed.flatMap(({ member, crash }) => (approvalOf(member, steps) === crash.id ? [] : member)),
      );
    return later.length === 0
      ? null
      : `${listBricks(later)} crashed after the approval (to see what to do: mortar health)`;
  },
  // Other subvolumes may have no survivor.
  isPartial: () => true,
  endsWithinMs: dayMs,
  unattended: () => 'propose',
};

/** The ID of the crash of this brick whose heal `steps` approve. */
function approvalOf({ server, brick }: ClusterBrick, steps: readonly Step[]): string | undefined {
  return steps.flatMap((step) =>
    step.kind === 'approve-heal' && step.server === server?.name && step.path === brick.path
      ? step.crash
      : [],
  )[0];
}
