// The steps that change copies. The root process checks their volume, and the reader does all work on files.
import { minuteMs } from '../../../../shared/lib/time.ts';
import { isOptionOn } from '../../../../shared/model/volume/volume.ts';
import { readGraph } from '../../mount/volume-graph.ts';
import { type Applied, refused, type StepEdges, type Verb } from '../verb.ts';
import { volumeOfStep, volumeToRearrange } from '../volume-of-step.ts';
import type { CopyStep } from './run-repair.ts';

/** An order has eleven minutes, and the programs of the task end within ten. */
const timeoutMs = 10.1 * minuteMs;
/** A disk that hangs must not hold back the orders that replace it. */
const lookMs = 20_000;

export const copyVerbs: { [K in CopyStep['kind']]: Verb<K> } = {
  'save-copies': copyVerb(volumeOfStep),
  'discard-copies': copyVerb(volumeOfStep),
  'heal-entries': copyVerb(volumeOfStep),
  'repair-files': copyVerb(volumeToRearrange),
  'level-copies': copyVerb(volumeToRearrange),
};

function copyVerb(findVolume: typeof volumeOfStep) {
  async function apply(step: CopyStep, edges: StepEdges): Promise<Applied> {
    const found = await findVolume(step, edges);
    if (!found.ok) return refused(found.sentence);
    const { volume } = found;
    for (const { position, path } of bricksOf(step)) {
      if (position === undefined) return refused('the step does not name the position of its brick');
      if (volume.bricks[position]?.path !== path)
        return refused(
          `the bricks of ${volume.name} have changed since the preview: run mortar repair again`,
        );
    }
    const brick = bricksOf(step)[0]?.path;
    if (brick !== undefined)
      await edges.runTask('describe', { brick, volumeId: step.volumeId, places: [] }, { timeoutMs: lookMs });
    const isDispersed = volume.disperseCount > 0;
    const facts = {
      volume: volume.name,
      isDispersed,
      needed: isDispersed ? volume.disperseCount - volume.redundancyCount : 1,
      hasTimes: isOptionOn(volume, 'features.ctime', true),
      reserve: volume.options['storage.reserve'],
    };
    const graph = await readGraph(volume.name, edges, volume);
    return edges.runTask('repair', { step, facts, graph, brick }, { timeoutMs });
  }
  return { isDone: () => Promise.resolve(false), apply };
}

/** Its own is the first. */
function bricksOf(step: CopyStep): { readonly path: string; readonly position?: number }[] {
  if (step.kind === 'heal-entries') return [];
  return step.kind === 'repair-files' && step.partner ? [step, step.partner] : [step];
}
