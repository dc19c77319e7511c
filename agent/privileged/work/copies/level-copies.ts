// Carries out one stage of the repair of differing copies. Each stage reads the copies again, so it can be repeated.
import type { LevelCopies } from '../../../../shared/model/plan/level-copies.ts';
import { expectBrick } from '../../brick/read-brick-attributes.ts';
import { withMounts } from '../../mount/fresh-mounts.ts';
import { readGraph } from '../../mount/volume-graph.ts';
import { type Applied, refused, type Verb } from '../verb.ts';
import { volumeToRearrange } from '../volume-of-step.ts';
import { discardLosers, saveLosers } from './discard-losers.ts';
import { withinLimit } from './file-work.ts';
import { healNames } from './heal-names.ts';
import type { LevelWork } from './level-work.ts';

const stages: Record<LevelCopies['stage'], (work: LevelWork) => Promise<Applied>> = {
  save: saveLosers,
  discard: discardLosers,
  heal: healNames,
};

export const levelCopies: Verb<'level-copies'> = {
  isDone: () => Promise.resolve(false),

  async apply(step, edges) {
    const runCommand = withinLimit(edges);
    const found = await volumeToRearrange(step, edges);
    if (!found.ok) return refused(found.sentence);
    const { volume } = found;
    if (volume.bricks[step.position]?.path !== step.path)
      return refused(`the bricks of ${volume.name} have changed`);
    await expectBrick(step, runCommand);
    const unmounted = { ...edges, runCommand, graph: await readGraph(volume.name, edges, volume) };
    const isDispersed = volume.disperseCount > 0;
    const needed = isDispersed ? volume.disperseCount - volume.redundancyCount : 1;
    const reserve = volume.options['storage.reserve'];
    return withMounts(unmounted, ({ rootOf }) =>
      stages[step.stage]({ ...unmounted, rootOf, unmounted, step, isDispersed, needed, reserve }),
    );
  },
};
