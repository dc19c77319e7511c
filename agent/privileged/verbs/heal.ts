// Starts both heals of a volume. The index heal covers files written before clients had connected to a new brick; otherwise the index is
// only read every ten minutes. The full heal is needed because a brick replacement does not fill the index for all volume types. Both can
// be repeated safely. Their progress is only visible in the reports of all servers.
import type { StepOf } from '../../../shared/model/step.ts';
import { readBrickAttributes } from '../root-observers/read-brick-attributes.ts';
import { positionOf, specOf } from './brick-sets.ts';
import { type Applied, problemOfChange, refused, type StepEdges, type Verb } from './verb.ts';
import { volumeToRearrange } from './volume-of-step.ts';

export const heal: Verb<'heal'> = {
  isDone: () => Promise.resolve(false),

  async apply(step, edges): Promise<Applied> {
    const found = await volumeToRearrange(step, edges);
    if (!found.ok) return refused(found.sentence);
    const { volume } = found;
    if (volume.status !== 'started')
      return refused(`${volume.name} is ${volume.status}, and only a started volume heals`);
    const spec = specOf(step.brick);
    if (positionOf(volume, step.brick) < 0) return refused(`${spec} is not a brick of ${volume.name}`);
    // Neither heal helps a brick that the self-heal daemons missed. A replacement marks the root directory on the other bricks. A daemon
    // that still knows the old brick finds nothing to do there and clears the mark. Entries that are missing in the root of the new brick
    // are then never healed, not even by the full heal, which may only crawl the new brick. `reset-brick` sets the mark again, and takes
    // the new brick offline for some seconds. A heal therefore starts with it, once all daemons know the new brick. Dispersed subvolumes
    // have no such mark.
    const isAnew = step.beginsAnew === true && volume.disperseCount === 0;
    const why = isAnew ? await whyNotThere(step, edges) : null;
    if (why !== null) return refused(why);
    // The second command needs the brick down and starts it again. The first one may find it down already.
    const restart = [
      ['reset-brick', step.volume, spec, 'start'],
      ['reset-brick', step.volume, spec, spec, 'commit', 'force'],
    ];
    const asked = [
      ['heal', step.volume],
      ['heal', step.volume, 'full'],
    ];
    for (const words of isAnew ? [...restart, ...asked] : asked) {
      const problem = await problemOfChange(['volume', ...words], edges);
      if (problem !== null) return problem;
    }
    const begun = isAnew ? `restarted the heal of ${spec}, and ` : '';
    return { kind: 'begun', message: `${begun}started an index heal and a full heal of ${step.volume}` };
  },
};

/** `commit force` starts a brick at any path, even below an unmounted disk, on the root filesystem. */
async function whyNotThere(step: StepOf<'heal'>, edges: StepEdges): Promise<string | null> {
  const { path } = step.brick;
  const attributes = await readBrickAttributes(path, edges.runCommand);
  if (attributes.kind !== 'read' || attributes.volumeId !== step.volumeId) {
    return `${path} is not a known brick of ${step.volume}`;
  }
  const { mountPoint } = (await edges.readMounts()).mountOf(path);
  return mountPoint === '/' ? `${path} lies on the root filesystem` : null;
}
