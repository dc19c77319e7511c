// Replaces a brick with a new one. The command only exists with `commit force`, which skips Gluster's checks of a new directory. They are
// therefore made here, on the new brick's server, right before the command.

import { counted } from '../../../../shared/lib/counted.ts';
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import { subvolumeSize } from '../../../../shared/model/volume/volume.ts';
import { positionOf, specOf } from '../../gluster/brick-sets.ts';
import type { VolumeInfo } from '../../gluster/parse-volume-info.ts';
import { withHold } from '../hold/holds.ts';
import { type Applied, applyChange, refused, type StepEdges, type Verb } from '../verb.ts';
import { type FoundVolume, volumeToRearrange, volumeToReconnect } from '../volume-of-step.ts';
import { makeBrickDirectory } from './make-brick-directory.ts';
import { problemOfReserve } from './root-brick.ts';

type ReplaceBrick = StepOf<'replace-brick'>;

export const replaceBrick: Verb<'replace-brick'> = {
  async isDone(step, edges) {
    const volume = await edges.gluster.readVolume(step.volume);
    if (volume?.id !== step.volumeId) return false;
    return positionOf(volume, step.new) >= 0 && positionOf(volume, step.old) < 0;
  },

  async apply(step, edges): Promise<Applied> {
    const before = await ifReplaceable(
      step,
      await volumeToReconnect(step, edges, (volume) => bricksToReach(step, volume)),
      edges,
    );
    if (!before.ok) return refused(before.sentence);
    const state = await edges.gluster.readState().catch(() => null);
    const offline = state?.peers.filter(({ connected }) => !connected).map(({ uuid }) => uuid) ?? [];
    const old = positionOf(before.volume, step.old);
    const bricks = before.volume.bricks.filter(
      ({ hostUuid }, at) => at !== old && !offline.includes(hostUuid),
    );
    return withHold(
      { server: step.server, volume: { ...before.volume, bricks }, bricks: [step.new] },
      edges,
      async () => {
        const found = await ifReplaceable(step, await volumeToRearrange(step, edges), edges);
        if (!found.ok) return refused(found.sentence);
        const specs = [step.old, step.new].map(specOf);
        const words = ['volume', 'replace-brick', step.volume, ...specs, 'commit', 'force'];
        return (
          (await problemOfReserve(step, found.volume, edges)) ??
          applyChange(words, `replaced ${specs[0]} by ${specs[1]}`, edges)
        );
      },
    );
  },
};

async function ifReplaceable(step: ReplaceBrick, found: FoundVolume, edges: StepEdges): Promise<FoundVolume> {
  if (!found.ok) return found;
  const sentence = whyNotReplace(step, found.volume);
  if (sentence !== null) return { ok: false, sentence };
  const { server, mountPoint } = step;
  const directory = { kind: 'make-brick-directory', server, mountPoint, path: step.new.path } as const;
  return (await makeBrickDirectory.isDone(directory, edges))
    ? found
    : {
        ok: false,
        sentence: `${step.new.path} is not an empty directory below the mount point ${mountPoint}`,
      };
}

function whyNotReplace(step: ReplaceBrick, volume: VolumeInfo): string | null {
  const { name, bricks } = volume;
  if (volume.status !== 'started') return `${name} is ${volume.status}, and only a started volume heals`;
  if (bricks.length !== step.brickCount) {
    return `${name} has ${counted(bricks.length, 'brick')} now, and the step was written for ${step.brickCount}`;
  }
  if (positionOf(volume, step.old) < 0) return `${specOf(step.old)} is not a brick of ${name}`;
  if (positionOf(volume, step.new) >= 0) return `${specOf(step.new)} is a brick of ${name} already`;
  const others = othersInSet(step, volume);
  if (others.length === 0)
    return `${name} is a distribute volume: no other brick has the files of ${specOf(step.old)}`;
  const beside = others.find(({ host }) => host.toLowerCase() === step.new.host.toLowerCase());
  if (beside === undefined) return null;
  return `${specOf(step.new)} would be on the server of ${specOf(beside)}, of the same subvolume`;
}

/** Other subvolumes may have dead bricks too. None if the quorum needs the old brick: no mount may work until it is replaced. */
function bricksToReach(step: ReplaceBrick, volume: VolumeInfo): VolumeInfo['bricks'] {
  const quorum = volume.options['cluster.quorum-type'];
  const others = othersInSet(step, volume);
  const isFirstOfTwo = volume.replicaCount === 2 && positionOf(volume, step.old) % 2 === 0;
  const needsAll = quorum === 'fixed' && Number(volume.options['cluster.quorum-count']) > others.length;
  return needsAll || (quorum === 'auto' && isFirstOfTwo) ? [] : others;
}

/** The other bricks of the old one's subvolume. */
function othersInSet({ old }: ReplaceBrick, volume: VolumeInfo): VolumeInfo['bricks'] {
  const position = positionOf(volume, old);
  const setOf = (index: number): number => Math.floor(index / subvolumeSize(volume));
  return volume.bricks.filter((_, index) => index !== position && setOf(index) === setOf(position));
}
