// The rule of the step that gives each subvolume a third brick. repeat-checks.ts judges their places again before the order.
import { thirdBricks, typeWithCopies } from '../../../../shared/model/plan/add-copies.ts';
import { describeVolumeType } from '../../../../shared/model/volume/volume-type.ts';
import { closedCopyGates } from '../../gates/copy-gates.ts';
import { observeAbsent, observeChange } from '../observe-change.ts';
import { changeByCommand, poolServers, type StepRule, volumeOfStep } from '../step-rule.ts';
import { areBricks } from './brick-rules.ts';
import { whySessionRuns } from './session-rules.ts';

export const addCopiesRule: StepRule<'add-copies'> = {
  ...changeByCommand,

  observe: (step, cluster) =>
    observeChange(step, cluster, {
      what: 'the new bricks',
      isIn: (volume) =>
        describeVolumeType(volume) === typeWithCopies(step) &&
        areBricks(thirdBricks(volume.bricks), step.bricks),
      lookBefore: (volume) => observeAbsent(volume, step.brickCountBefore),
    }),

  witnesses: poolServers,

  whyNotYet(step, cluster) {
    const volume = volumeOfStep(step, cluster);
    if (volume === undefined) return `no server knows ${step.volume}`;
    return closedCopyGates({ cluster, volume, adding: step.bricks })[0] ?? null;
  },

  // The heals begin with a reset-brick, which GlusterFS refuses during a geo-replication.
  awaitsOperator: (step, cluster) => whySessionRuns(step, cluster, false),
};
