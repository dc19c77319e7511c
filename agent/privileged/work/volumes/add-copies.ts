// Gives each subvolume of a replica 2 volume an arbiter or a third copy. With `force`, GlusterFS skips the checks in root-brick.ts, and
// whether all bricks are up.
import {
  type AddCopies,
  needsForce,
  thirdBricks,
  typeWithCopies,
} from '../../../../shared/model/plan/add-copies.ts';
import { describeVolumeType } from '../../../../shared/model/volume/volume-type.ts';
import { nameOf, positionOf, specOf } from '../../gluster/brick-sets.ts';
import type { VolumeInfo } from '../../gluster/parse-volume-info.ts';
import { withHold } from '../hold/holds.ts';
import { type Applied, applyChange, refused, type StepEdges, type Verb } from '../verb.ts';
import { volumeToReconnect } from '../volume-of-step.ts';
import { problemOfReserve } from './root-brick.ts';

export const addCopies: Verb<'add-copies'> = {
  async isDone(step, edges) {
    const volume = await edges.gluster.readVolume(step.volume);
    if (volume?.id !== step.volumeId || describeVolumeType(volume) !== typeWithCopies(step)) return false;
    return thirdBricks(volume.bricks).map(nameOf).join() === step.bricks.map(nameOf).join();
  },

  async apply(step, edges): Promise<Applied> {
    const found = await volumeToReconnect(step, edges);
    if (!found.ok) return refused(found.sentence);
    const { volume } = found;
    const sentence = whyNotAdd(step, volume);
    if (sentence !== null) return refused(sentence);
    return withHold({ ...step, volume }, edges, () => addIfAllUp(step, volume, edges));
  },
};

async function addIfAllUp(step: AddCopies, volume: VolumeInfo, edges: StepEdges): Promise<Applied> {
  const up = (await edges.gluster.readBricks(volume.name)).filter(({ isUp }) => isUp);
  const down = volume.bricks.find((brick) => positionOf({ bricks: up }, brick) < 0);
  if (down !== undefined) return { kind: 'busy', message: `${specOf(down)} is down` };
  const noReserve = await problemOfReserve(step, volume, edges);
  if (noReserve !== null) return noReserve;
  const type = typeWithCopies(step);
  const force = needsForce(step) ? ['force'] : [];
  const words = [
    'volume',
    'add-brick',
    volume.name,
    ...type.split(' '),
    ...step.bricks.map(specOf),
    ...force,
  ];
  return applyChange(words, `changed ${volume.name} to ${type}`, edges);
}

function whyNotAdd(step: AddCopies, volume: VolumeInfo): string | null {
  const { name, status, bricks } = volume;
  if (status !== 'started') return `${name} is ${status}, and only a started volume heals`;
  if (volume.replicaCount !== 2) return `${name} is ${describeVolumeType(volume)}, not replica 2`;
  if (bricks.length !== 2 * step.bricks.length)
    return `${name} has ${bricks.length} bricks now, and the step was written for ${2 * step.bricks.length}`;
  for (const [index, brick] of step.bricks.entries()) {
    if (positionOf(volume, brick) >= 0) return `${specOf(brick)} is a brick of ${name} already`;
    const pair = bricks.slice(2 * index, 2 * index + 2);
    const beside = pair.find(({ host }) => host.toLowerCase() === brick.host.toLowerCase());
    if (beside) return `${specOf(brick)} would be on the server of ${specOf(beside)}, of the same subvolume`;
  }
  return null;
}
