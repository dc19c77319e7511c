// Adds whole subvolumes to a volume. Gluster does not validate enough (it accepted two bricks for a replica 3 volume), so structure,
// identity and brick count are checked here first. `force` is never used.
import { counted } from '../../../shared/lib/counted.ts';
import type { StepOf } from '../../../shared/model/step.ts';
import { subvolumeSize } from '../../../shared/model/volume.ts';
import type { VolumeInfo } from '../gluster/parse-volume-info.ts';
import { nameOf, specOf, whyNoSets } from './brick-sets.ts';
import { copyRootAttributes } from './copy-root-attributes.ts';
import { rememberSetgid } from './keep-setgid.ts';
import { lacksMarks, markDirectories } from './mark-directories.ts';
import { type Applied, refused, type Verb } from './verb.ts';
import { type FoundVolume, volumeToRearrange, volumeToReconnect } from './volume-of-step.ts';

type AddBrick = StepOf<'add-brick'>;

/** Reading the volume takes about this long, so an earlier second read would only delay the expansion. */
const currentForMs = 50;

export const addBrick: Verb<'add-brick'> = {
  async isDone(step, edges) {
    const volume = await edges.gluster.readVolume(step.volume);
    if (volume?.id !== step.volumeId) return false;
    const added = volume.bricks.slice(step.brickCountBefore, step.brickCountBefore + step.bricks.length);
    return added.length === step.bricks.length && added.map(nameOf).join() === step.bricks.map(nameOf).join();
  },

  async apply(step, edges): Promise<Applied> {
    const before = ifExpandable(step, await volumeToReconnect(step, edges));
    if (!before.ok) return refused(before.sentence);
    const readAt = edges.clock.elapsed();
    let risk = '';
    if (lacksMarks(before.volume)) {
      const { problem, isRootExposed } = await markDirectories(before.volume, edges.runCommand);
      if (isRootExposed)
        return refused(
          `new bricks would reset the root directory of ${step.volume} to mode 000, and ${step.server} cannot protect it: ${problem}. Follow /usr/share/doc/mortar-cli/guide/permissions.md on the coordinator host`,
        );
      risk = describeRisk('some directories were not protected against a reset to mode 000', problem);
    }
    const restoreSetgid = await rememberSetgid(before.volume, edges.runCommand);
    const isOutdated = lacksMarks(before.volume) || edges.clock.elapsed() - readAt > currentForMs;
    const found = isOutdated ? ifExpandable(step, await volumeToRearrange(step, edges)) : before;
    if (!found.ok) return refused(found.sentence);
    const bricks = step.bricks.map(specOf);
    const answer = await edges.gluster.change(['volume', 'add-brick', step.volume, ...bricks]);
    if (answer.kind === 'accepted' || answer.kind === 'unknown') {
      risk += describeRisk(
        'the new bricks may lack the ACL and quota of its root directory',
        await copyRootAttributes(found.volume, edges.runCommand),
      );
      risk += describeRisk('some directories may lose their setgid bit', await restoreSetgid());
    }
    if (answer.kind !== 'accepted') return { kind: answer.kind, message: answer.message + risk };
    return { kind: 'applied', message: `added ${counted(bricks.length, 'brick')} to ${step.volume}${risk}` };
  },
};

function describeRisk(risk: string, problem: string | null): string {
  return problem === null ? '' : `; ${risk}: ${problem}`;
}

function ifExpandable(step: AddBrick, found: FoundVolume): FoundVolume {
  const sentence = found.ok ? whyNotAdd(step, found.volume) : null;
  return sentence === null ? found : { ok: false, sentence };
}

function whyNotAdd(step: AddBrick, volume: VolumeInfo): string | null {
  const present = new Set(volume.bricks.map(nameOf));
  const there = step.bricks.map(nameOf).filter((name) => present.has(name));
  if (there.length > 0) {
    return `${there.length} of the ${step.bricks.length} bricks are in ${volume.name} already, but not where this step puts them: ${there.slice(0, 5).join(', ')}`;
  }
  if (volume.bricks.length !== step.brickCountBefore) {
    return `${volume.name} has ${counted(volume.bricks.length, 'brick')} now, and the step was written for ${step.brickCountBefore}`;
  }
  return whyNoSets(step.bricks, subvolumeSize(volume));
}
