// The rules of the steps that end a split-brain or clear stuck heals. Each can be repeated, and its outcome finishes it.
import { whyCopiesNeeded, whyKeptIsLost } from '../../redundancy/heals/copies-needed.ts';
import { volumeOfStep } from '../step-rule.ts';
import { serverRule } from './server-rules.ts';

export const discardCopiesRule = serverRule<'discard-copies'>({
  whyNotYet(step, cluster) {
    const volume = volumeOfStep(step, cluster);
    return volume === undefined ? `no server knows ${step.volume}` : whyCopiesNeeded(volume, step);
  },

  whyAbandoned(step, cluster) {
    const volume = volumeOfStep(step, cluster);
    return volume === undefined ? null : whyKeptIsLost(volume, step);
  },

  /** What was discarded is healed even if the plan fails or is cancelled. One request is enough for all bricks. */
  stop(step, _, done) {
    if ((done.find(({ kind }) => kind === step.kind) ?? step) !== step) return null;
    const { server, volume, volumeId } = step;
    return { kind: 'heal-entries', server, volume, volumeId, paths: [] };
  },
});
