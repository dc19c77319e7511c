// Withdraws the policy's own proposals for a volume that needs nothing. The goals do that only above the threshold, to which an old
// subvolume never returns.

import type { PlanRecord } from '../../../shared/model/plan/plan.ts';
import { openPlansFor } from '../cluster/plan-index.ts';
import { endPlan } from '../execution/cancel-plan.ts';
import { fillRateOf, lastsForLeadTime } from '../growth/fill-rate.ts';
import { hasTarget } from '../growth/size-growth.ts';
import { isAtRest } from '../growth/weigh-levels.ts';
import { directoryMsOf } from '../plans/directory-time.ts';
import type { VolumeQuestion } from './question.ts';

/** The records of the proposals that end now. */
export function withdrawProposals(question: VolumeQuestion): PlanRecord[] {
  const { state, policy, crossings, whyIncomplete, now } = question;
  const { volume, space } = question.volume;
  if (!isAtRest(question) || crossings.crossedSince !== null || whyIncomplete !== null || space === null)
    return [];
  const isNeedless = ({ plan: { goal } }: PlanRecord): boolean => {
    if (goal.kind === 'rebalance') return !goal.isLayoutOnly;
    if (goal.kind !== 'grow' && goal.kind !== 'add-disks') return false;
    // Without these margins, a volume at a threshold would get a new proposal again and again.
    return (
      hasTarget(space, policy) &&
      lastsForLeadTime(space, policy, 2 * (fillRateOf(question) ?? 0), directoryMsOf(question))
    );
  };
  return openPlansFor(state, volume)
    .filter((record) => record.status === 'proposed' && record.askedBy == null && isNeedless(record))
    .map((record) =>
      endPlan(record, `${volume.name} and the files of each subvolume have room to grow`, now),
    );
}
