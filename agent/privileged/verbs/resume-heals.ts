// Removes what keeps the directories of a dispersed set from healing, and starts an index heal.
import { counted } from '../../../shared/lib/counted.ts';
import { readGraph } from '../file-repair/volume-graph.ts';
import { partnersOf } from '../gluster/parse-client-graph.ts';
import { levelTimes } from '../heals/level-times.ts';
import { readStore } from '../read-store.ts';
import { problemOfChange, refused, type Verb } from './verb.ts';
import { volumeOfStep } from './volume-of-step.ts';

export const resumeHeals: Verb<'resume-heals'> = {
  isDone: async () => false,

  async apply(step, edges) {
    const found = await volumeOfStep(step, edges);
    if (!found.ok) return refused(found.sentence);
    const { volume } = found;
    const { name, status, bricks, disperseCount, redundancyCount } = volume;
    const { uuid } = await readStore(edges, edges.storeDirectory);
    const graph = await readGraph(name, edges, volume);
    const own =
      graph.bricks[bricks.findIndex(({ hostUuid, path }) => hostUuid === uuid && path === step.path)];
    if (own === undefined || disperseCount === 0 || status !== 'started')
      return refused(`${step.path} is no brick of a started dispersed volume ${name}`);
    const set = {
      path: step.path,
      bricks: [own, ...partnersOf(graph, own)],
      needed: disperseCount - redundancyCount,
    };
    const levelled = await levelTimes(set, { ...edges, graph });
    const message = `corrected the times of ${counted(levelled, 'copy', 'copies')}, and started an index heal of ${name}`;
    return (await problemOfChange(['volume', 'heal', name], edges)) ?? { kind: 'applied', message };
  },
};
