// Sets an option of a volume unless it has the value already. Gluster validates the name and value.
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import { isSameValue } from '../../../../shared/model/volume/volume-options.ts';
import type { Verb } from '../verb.ts';
import { changeVolume } from '../volume-of-step.ts';

export const setOption: Verb<'set-option'> = {
  async isDone({ volume, volumeId, option, value }, { gluster }) {
    const found = await gluster.readVolume(volume);
    return found?.id === volumeId && isSameValue(option, found.options[option] ?? '', value);
  },

  apply(step, edges) {
    const { volume, option, value } = step;
    const message = `set ${option} of ${volume} to ${value}`;
    return changeVolume(step, ['volume', 'set', volume, option, value], message, edges);
  },
};

export const resetOption: Verb<'reset-option'> = {
  async isDone({ volume, volumeId, option }, { gluster }) {
    const found = await gluster.readVolume(volume);
    return found?.id === volumeId && found.options[option] === undefined;
  },

  apply(step, edges) {
    const { volume, option } = step;
    return changeVolume(step, ['volume', 'reset', volume, option], `reset ${option} of ${volume}`, edges);
  },
};

/** Sets how many files a rebalance or removal moves at a time. This is a persistent option of the volume. */
export const setThrottle: Verb<'set-throttle'> = {
  isDone: (step, edges) => setOption.isDone(asOption(step), edges),
  apply: (step, edges) => setOption.apply(asOption(step), edges),
};

function asOption({ throttle, ...step }: StepOf<'set-throttle'>): StepOf<'set-option'> {
  return { ...step, kind: 'set-option', option: 'cluster.rebal-throttle', value: throttle };
}
