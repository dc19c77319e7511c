// Starts the heal of a volume, which can be repeated safely. Its progress is only visible in the reports of all servers. The index heal
// covers files written before clients had connected to a new brick; otherwise the index is only read every ten minutes.

import type { StepOf } from '../../../../shared/model/plan/step.ts';
import { wait } from '../../../../shared/runtime/clock.ts';
import { readBrickAttributes } from '../../brick/read-brick-attributes.ts';
import { readHealIndex } from '../../brick/read-heal-index.ts';
import { positionOf, specOf } from '../../gluster/brick-sets.ts';
import { startDaemons } from '../glusterd/start-daemons.ts';
import { type Applied, problemOfChange, refused, type StepEdges, type Verb } from '../verb.ts';
import { volumeToRearrange } from '../volume-of-step.ts';
import { isOfferedOnRoot } from './root-brick.ts';

/** Right after the restart of a brick, every request for a heal failed. After this time, none of 25 did. */
const reconnectMs = 3_000;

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
    const daemons = await startDaemons(step, edges);
    if (daemons?.kind === 'unknown') return daemons;
    if (step.isHealed) return daemons ?? { kind: 'begun', message: 'no daemon was started' };
    const { kind, message } = await requestHeal(step, volume.disperseCount > 0, edges);
    return { kind, message: daemons === null ? message : `${message}; ${daemons.message}` };
  },
};

async function requestHeal(step: StepOf<'heal'>, isDispersed: boolean, edges: StepEdges): Promise<Applied> {
  const spec = specOf(step.brick);
  // No heal helps a brick that the self-heal daemons missed. A replacement marks the root directory on the other bricks. A daemon
  // that still knows the old brick finds nothing to do there and clears the mark. Entries that are missing in the root of the new brick
  // are then never healed, not even by a full heal, which may only crawl the new brick. `reset-brick` sets the mark again, and takes
  // the new brick offline for some seconds. A heal therefore starts with it, once all daemons know the new brick. Dispersed subvolumes
  // have no such mark.
  const isRestartOrdered = step.beginsAnew === true && !isDispersed;
  const why = isRestartOrdered ? await whyNotThere(step, edges) : null;
  if (why !== null) return refused(why);
  // The order is based on a report. If the brick has since received data that another one lacks, the restart would cause a split-brain.
  const isAnew = isRestartOrdered && (await readHealIndex(step.brick.path, edges))?.count === 0;
  const notRestarted = isAnew ? await restartBrick(step, edges) : null;
  if (notRestarted !== null) return notRestarted;
  // A dispersed brick is not restarted, but the replacement may have started it a moment ago.
  if (isAnew || (isDispersed && step.beginsAnew)) await wait(edges.clock, reconnectMs);
  // A dispersed volume needs a full heal, because a replacement does not always fill its index. A replicated one must not get it: in
  // every subvolume, it overwrites unmarked copies with the largest one, which is the outdated one if a power failure lost a truncation.
  const indexHeal = ['heal', step.volume];
  const asked = isDispersed ? [indexHeal, [...indexHeal, 'full']] : [indexHeal];
  for (const words of asked) {
    const problem = await problemOfChange(['volume', ...words], edges);
    if (problem !== null) return problem;
  }
  const begun = isAnew ? `restarted the heal of ${spec}, and ` : '';
  const heals = isDispersed ? 'an index heal and a full heal' : 'an index heal';
  return { kind: 'begun', message: `${begun}started ${heals} of ${step.volume}` };
}

/** Returns null on success. The second command needs the brick down and starts it again. The first one may find it down already. */
async function restartBrick({ volume, brick }: StepOf<'heal'>, edges: StepEdges): Promise<Applied | null> {
  const reset = ['volume', 'reset-brick', volume, specOf(brick)];
  return (
    (await problemOfChange([...reset, 'start'], edges)) ??
    problemOfChange([...reset, specOf(brick), 'commit', 'force'], edges)
  );
}

/** `commit force` starts a brick at any path, even below an unmounted disk, on the root filesystem. */
async function whyNotThere(step: StepOf<'heal'>, edges: StepEdges): Promise<string | null> {
  const { path } = step.brick;
  const attributes = await readBrickAttributes(path, edges.runCommand);
  if (attributes.kind !== 'read' || attributes.volumeId !== step.volumeId) {
    return `${path} is not a known brick of ${step.volume}`;
  }
  const { mountPoint } = (await edges.readMounts()).mountOf(path);
  return mountPoint === '/' && !(await isOfferedOnRoot(path, edges))
    ? `${path} lies on the root filesystem`
    : null;
}
