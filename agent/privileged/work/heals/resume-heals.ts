// Starts an index heal. On a dispersed brick, it first removes what keeps directories from healing.
import { counted } from '../../../../shared/lib/counted.ts';
import { MortarError } from '../../../../shared/lib/errors.ts';
import { minuteMs } from '../../../../shared/lib/time.ts';
import { unlessMissing } from '../../../../shared/runtime/files.ts';
import { handleOf } from '../../brick/handles.ts';
import { readHealIndex } from '../../brick/read-heal-index.ts';
import { partnersOf } from '../../gluster/parse-client-graph.ts';
import type { VolumeInfo } from '../../gluster/parse-volume-info.ts';
import { readStore } from '../../gluster/read-store.ts';
import { withMounts } from '../../mount/fresh-mounts.ts';
import { readGraph } from '../../mount/volume-graph.ts';
import { problemOfChange, refused, type StepEdges, type Verb } from '../verb.ts';
import { volumeOfStep } from '../volume-of-step.ts';
import type { Levelled } from './level-times.ts';

/** Those that heal make room for the rest in the next order. */
const mostDirectories = 500;

export const resumeHeals: Verb<'resume-heals'> = {
  isDone: async () => false,

  async apply(step, edges) {
    const found = await volumeOfStep(step, edges);
    if (!found.ok) return refused(found.sentence);
    const { name, status, disperseCount } = found.volume;
    if (status !== 'started') return refused(`${name} is not started`);
    const { count = 0, problems = [] } =
      disperseCount > 0 ? await levelBrick(step.path, found.volume, edges) : {};
    const times = count > 0 ? [`corrected the times of ${counted(count, 'copy', 'copies')}`] : [];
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
  const gfids = await markedDirectories(path, edges);
  if (gfids.length === 0) return { count: 0, problems: [] };
  return withMounts({ ...edges, graph }, async ({ rootOf }) => {
    const roots = await Promise.all([own, ...partnersOf(graph, own)].map(({ client }) => rootOf(client)));
    const set = { roots, gfids, needed: disperseCount - redundancyCount };
    return edges.runTask('level-times', set, { timeoutMs: 5 * minuteMs });
  });
}

/** None while the index is too long to list. */
async function markedDirectories(path: string, edges: StepEdges): Promise<string[]> {
  const directories: string[] = [];
  for (const gfid of (await readHealIndex(path, edges))?.marks ?? []) {
    if (directories.length === mostDirectories) break;
    const status = await unlessMissing(edges.filesystem.lstat(handleOf(path, gfid)));
    // The handle of a user's symbolic link is its second name.
    if (status?.isSymbolicLink() && status.nlink === 1) directories.push(gfid);
  }
  return directories;
}
