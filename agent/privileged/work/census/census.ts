// Turns the changelog of a volume on and off for the census of a move, and starts the tasks of its bricks.

import type { StepOf } from '../../../../shared/model/plan/step.ts';
import {
  changelogOption,
  hasOwnChangelog,
  ownChangelogValue,
} from '../../../../shared/model/volume/changelog.ts';
import { type Applied, refused, type Verb } from '../verb.ts';
import { volumeOfStep } from '../volume-of-step.ts';
import { setOption } from '../volumes/set-option.ts';
import type { Censuses } from './censuses.ts';

type Own = { censuses: Censuses };

/** A changelog that is on keeps its value. */
export const recordFiles: Verb<'record-files', Own> = {
  isDone: (step, edges) => setOption.isDone(asOption(step, ownChangelogValue), edges),
  apply: (step, edges) => setOption.apply(asOption(step, ownChangelogValue), edges),
};

export const verifyFiles: Verb<'verify-files', Own> = {
  async isDone(step, edges) {
    const found = await volumeOfStep(step, edges);
    return found.ok && !hasOwnChangelog(found.volume);
  },
  apply: (step, edges) => setOption.apply(asOption(step, 'off'), edges),
};

function asOption(
  { server, volume, volumeId }: StepOf<'record-files' | 'verify-files'>,
  value: string,
): StepOf<'set-option'> {
  return { kind: 'set-option', server, volume, volumeId, option: changelogOption, value };
}

export const takeCensus: Verb<'take-census', Own> = {
  async isDone({ census: id, path, task }, { censuses }) {
    const census = censuses.of(path);
    return census?.id === id ? census.running === task || census.done.includes(task) : task === 'close';
  },

  async apply(step, edges): Promise<Applied> {
    const { census, path, task } = step;
    if (task === 'open') {
      const found = await volumeOfStep(step, edges);
      if (!found.ok) return refused(found.sentence);
      if (!found.volume.bricks.some((brick) => brick.path === path))
        return refused(`${path} is not a brick of ${step.volume}`);
      await edges.censuses.take(step, hasOwnChangelog(found.volume));
    } else if (edges.censuses.of(path)?.id === census) await edges.censuses.take(step, false);
    else return refused(`${path} has no lists of ${census}`);
    return {
      kind: 'begun',
      message: `${edges.censuses.of(path)?.running ? 'started' : 'finished'} on ${path}`,
    };
  },
};
