// Extends a thin pool once. The approval of the plan is the permission, so the policy need not name the pool.

import { isExtended } from '../../../../shared/model/report/thin-pool.ts';
import { poolsInUse } from '../../cluster/pools-in-use.ts';
import { firstExtension, wishesOf } from '../../growth/pool-extension.ts';
import type { Repair } from './repair.ts';

export const extendPool: Repair = {
  summary: 'Extend the thin pool',
  steps: ['extend-thin-pool'],
  passesPlans: true,

  draft({ state, cluster, finding: { subject } }) {
    const use = poolsInUse(cluster).get(subject);
    const step = use === undefined ? 'its state is unknown' : firstExtension(use, wishesOf(state, use));
    if (typeof step === 'string') return { refusal: `${subject} cannot be extended: ${step}` };
    return { steps: [step], reasons: ['LVM cannot make a thin pool smaller again'] };
  },

  // While the pool fills, a new draft is larger. The approved sizes still help.
  holds: ({ steps: [step] }, { cluster, finding }) =>
    step?.kind === 'extend-thin-pool' &&
    !isExtended(poolsInUse(cluster).get(finding.subject)?.pool.fill ?? null, step),

  whyNotEnded({ goal }, cluster) {
    const mode = poolsInUse(cluster).get(goal.subject)?.pool.mode;
    return mode === 'writable' ? null : `${goal.subject} is not reported as writable`;
  },
};
