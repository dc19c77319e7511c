// Removes a subvolume from a volume: it is marked, emptied by guarded moves (../moves), searched for remaining files, and then removed by
// force. `remove-brick start` is never run, because it moves files without guards, also between the subvolumes that stay.

import { present } from '../../../../shared/lib/assert.ts';
import { counted } from '../../../../shared/lib/counted.ts';
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import {
  endingMark,
  hasMarkLeft,
  markedBricks,
  marksOneOf,
  noMark,
} from '../../../../shared/model/volume/leaving-mark.ts';
import { leavingOption, subvolumeSize } from '../../../../shared/model/volume/volume.ts';
import { positionOf, specOf } from '../../gluster/brick-sets.ts';
import type { VolumeInfo } from '../../gluster/parse-volume-info.ts';
import { type Applied, applyChange, problemOfChange, refused, type StepEdges, type Verb } from '../verb.ts';
import { type FoundVolume, volumeOfStep, volumeToReconnect } from '../volume-of-step.ts';

type Removal = StepOf<'remove-brick-start' | 'remove-brick-commit' | 'remove-brick-stop'>;

export const removeBrickStart: Verb<'remove-brick-start'> = {
  async isDone(step, edges) {
    const found = await volumeOfStep(step, edges);
    return found.ok && isMarked(step, found.volume);
  },

  async apply(step, edges): Promise<Applied> {
    const found = await volumeToShrink(step, edges);
    if (!found.ok) return refused(found.sentence);
    const [other] = markedBricks(found.volume);
    if (other !== undefined) return refused(`the subvolume of ${specOf(other)} is already leaving`);
    // The mark has the host name as glusterd spells it.
    const first = found.volume.bricks.find((brick) => positionOf(step, brick) >= 0);
    const words = ['volume', 'set', step.volume, leavingOption, specOf(present(first, 'a leaving brick'))];
    return applyChange(words, `marked ${specsOf(step).join(', ')} as leaving`, edges);
  },
};

export const removeBrickCommit: Verb<'remove-brick-commit'> = {
  async isDone(step, edges) {
    const found = await volumeOfStep(step, edges);
    return found.ok && isGone(step, found.volume) && !marksOneOf(found.volume, step.bricks);
  },

  async apply(step, edges): Promise<Applied> {
    const found = await volumeOfStep(step, edges);
    const problem = found.ok && isGone(step, found.volume) ? null : await removeMarked(step, edges);
    if (problem !== null) return problem;
    const removed = `removed ${specsOf(step).join(', ')} from ${step.volume}`;
    const left = await problemOfChange(unmarkOf(step), edges);
    // Any other result would say that the bricks are still there.
    return left === null
      ? { kind: 'applied', message: removed }
      : { kind: 'unknown', message: `${removed}, but ${leavingOption} is still set: ${left.message}` };
  },
};

/** A removal may always be stopped, whatever has happened to the volume since. */
export const removeBrickStop: Verb<'remove-brick-stop'> = {
  async isDone(step, edges) {
    const found = await volumeOfStep(step, edges);
    if (!found.ok) return true;
    return !isGone(step, found.volume) && (await commandsToStop(step, found.volume, edges)).length === 0;
  },

  async apply(step, edges): Promise<Applied> {
    const found = await volumeOfStep(step, edges);
    if (!found.ok) return refused(found.sentence);
    for (const words of await commandsToStop(step, found.volume, edges)) {
      const problem = await problemOfChange(words, edges);
      if (problem !== null) return problem;
    }
    return isGone(step, found.volume)
      ? { kind: 'failed', message: `the bricks are already removed from ${step.volume}` }
      : { kind: 'applied', message: `stopped the removal of bricks from ${step.volume}` };
  },
};

async function commandsToStop(step: Removal, volume: VolumeInfo, edges: StepEdges): Promise<string[][]> {
  const hasTask =
    !isGone(step, volume) && (await edges.gluster.readTask(step.volume, specsOf(step))).kind === 'task';
  return [
    ...(hasTask ? [commandOf(step, 'stop')] : []),
    ...(marksOneOf(volume, step.bricks) ? [['volume', 'set', step.volume, leavingOption, endingMark]] : []),
    ...(hasMarkLeft(volume, step.bricks) ? [unmarkOf(step)] : []),
  ];
}

/** Null if the bricks were removed. Without the mark, clients may have created files on them since their search. */
async function removeMarked(step: Removal, edges: StepEdges): Promise<Applied | null> {
  const found = await volumeToShrink(step, edges);
  if (!found.ok) return refused(found.sentence);
  return isMarked(step, found.volume)
    ? problemOfChange(commandOf(step, 'force'), edges)
    : { kind: 'failed', message: `the bricks are not marked as leaving ${step.volume}` };
}

async function volumeToShrink(step: Removal, edges: StepEdges): Promise<FoundVolume> {
  const found = await volumeToReconnect(step, edges);
  const sentence = found.ok ? whyNotTouch(step, found.volume) : null;
  return sentence === null ? found : { ok: false, sentence };
}

function whyNotTouch(step: Removal, volume: VolumeInfo): string | null {
  const { name, bricks } = volume;
  if (volume.status !== 'started')
    return `${name} is ${volume.status}, and only a started volume moves files`;
  if (bricks.length !== step.brickCountBefore) {
    return `${name} has ${counted(bricks.length, 'brick')} now, and the step was written for ${step.brickCountBefore}`;
  }
  const size = subvolumeSize(volume);
  const positions = step.bricks.map((brick) => positionOf(volume, brick));
  const missing = step.bricks.find((_, index) => positions[index] === -1);
  if (missing !== undefined) return `${specOf(missing)} is not a brick of ${name}`;
  const sets = new Set(positions.map((position) => Math.floor(position / size)));
  if (sets.size !== 1 || new Set(positions).size !== size)
    return `the bricks are not one whole subvolume of ${size}`;
  return size < bricks.length ? null : `${name} would have no bricks left`;
}

function isMarked(step: Removal, volume: VolumeInfo): boolean {
  const marked = markedBricks(volume);
  return marked.length === step.bricks.length && marked.every((brick) => positionOf(step, brick) >= 0);
}

function isGone(step: Removal, volume: VolumeInfo): boolean {
  return (
    step.bricks.every((brick) => positionOf(volume, brick) < 0) &&
    volume.bricks.length === step.brickCountBefore - step.bricks.length
  );
}

function commandOf(step: Removal, word: 'force' | 'stop'): string[] {
  return ['volume', 'remove-brick', step.volume, ...specsOf(step), word];
}

function unmarkOf({ volume }: Removal): string[] {
  return ['volume', 'set', volume, leavingOption, noMark];
}

function specsOf({ bricks }: Removal): string[] {
  return bricks.map(specOf);
}
