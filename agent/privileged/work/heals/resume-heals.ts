// Starts an index heal. On a dispersed brick, it first removes what keeps directories from healing.
import { counted } from '../../../../shared/lib/counted.ts';
import { MortarError } from '../../../../shared/lib/errors.ts';
import { partnersOf } from '../../gluster/parse-client-graph.ts';
import type { VolumeInfo } from '../../gluster/parse-volume-info.ts';
import { readStore } from '../../gluster/read-store.ts';
import { readGraph } from '../../mount/volume-graph.ts';
import { problemOfChange, refused, type StepEdges, type Verb } from '../verb.ts';
import { volumeOfStep } from '../volume-of-step.ts';
import { type Levelled, levelTimes } from './level-times.ts';

export const resumeHeals: Verb<'resume-heals'> = {
  isDone: async () => false,

  async apply(step, edges) {
    const found = await volumeOfStep(step, edges);
    if (!found.ok) return refused(found.sentence);
    const { name, status, disperseCount } = found.volume;
    if (status !== 'started') return refused(`${name} is not started`);
    const { results = [], problems = [] } =
      disperseCount > 0 ? await levelBrick(step.path, found.volume, edges) : {};
    const times =
      results.length > 0 ? [`corrected the times of ${counted(results.length, 'copy', 'copies')}`] : [];
    const message = [`started an index heal of ${name}`, ...times, ...problems.slice(0, 1)].join('; ');
    return (await problemOfChange(['volume', 'heal', name], edges)) ?? { kind: 'begun', message };
  },
};

async function levelBrick(path: string, volume: VolumeInfo, edges: StepEdges): Promise<Levelled> {
  const { name, bricks, disperseCount, redundancyCount } = volume;
  const { uuid } = await readStore(edges, edges.storeDirectory);
  const graph = await readGraph(name, edges, volume);
  const own = graph.bricks[bricks.findIndex((each) => each.hostUuid === uuid && each.path === path)];
  if (own === undefined) throw new MortarError('order-refused', `${path} is no brick of ${name}`);
  const set = { path, bricks: [own, ...partnersOf(graph, own)], needed: disperseCount - redundancyCount };
  return levelTimes(set, { ...edges, graph });
}
