// The rule of the proof that ends an expansion. It waits for the clients, because the new mount shows only what a server can do.
import { whyNewBricksMissed } from '../../reach/missed-new-bricks.ts';
import { ownServer, type StepRule, volumeOfStep } from '../step-rule.ts';

export const proveExpansionRule: StepRule<'prove-expansion'> = {
  outcomeDone: 'finishes',
  keepsOutcome: true,
  isWholeAtAnyTime: true,
  observe: () => ({ kind: 'absent' }),
  witnesses: ownServer,
  whyNotYet(step, cluster) {
    const volume = volumeOfStep(step, cluster);
    if (volume === undefined) return `no server knows ${step.volume}`;
    return whyNewBricksMissed(cluster, volume, step.brickCountBefore);
  },
};
