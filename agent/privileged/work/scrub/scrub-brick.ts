// Starts, pauses and ends the tasks of a scrub on a brick.

import { type Applied, refused, type Verb } from '../verb.ts';
import { volumeOfStep } from '../volume-of-step.ts';
import type { Scrubs } from './scrubs.ts';

type Own = { scrubs: Scrubs };

export const scrubBrick: Verb<'scrub-brick', Own> = {
  async isDone({ scrub, path, task, scope }, { scrubs }) {
    const part = scrubs.of(path);
    if (part?.id !== scrub) return task === 'close' || task === 'pause';
    if (task === 'pause') return part.running === null;
    if (part.running === task) return true;
    return task !== 'close' && (task === 'list' ? part.listed : (part.result?.round ?? 0)) === scope?.round;
  },

  async apply(step, edges): Promise<Applied> {
    const { scrub, path, task, scope } = step;
    const part = edges.scrubs.of(path);
    if ((task === 'list' || task === 'compare') && scope?.bricks[scope.position]?.path !== path)
      return refused(`the order does not name the subvolume of ${path}`);
    if (task === 'compare' && (part?.id !== scrub || part.listed !== scope?.round))
      return refused(`${path} has no list for round ${scope?.round} of ${scrub}`);
    if (part?.id !== scrub) {
      const found = await volumeOfStep(step, edges);
      if (!found.ok) return refused(found.sentence);
      if (!found.volume.bricks.some((brick) => brick.path === path))
        return refused(`${path} is not a brick of ${step.volume}`);
    }
    await edges.scrubs.take(step);
    return { kind: 'begun', message: `${edges.scrubs.of(path)?.running ? 'started' : 'ended'} on ${path}` };
  },
};
