// Finds the volume of a step by name and ID, because a deleted volume may have been created again with the same name.
import type { VolumeId, VolumeName } from '../../../shared/model/names.ts';
import type { VolumeInfo } from '../gluster/parse-volume-info.ts';
import { readUnsupported } from '../gluster/read-store.ts';
import { needsTrialMount, whyNotMountable } from '../mount/trial-mount.ts';
import { type Applied, applyChange, refused, type StepEdges } from './verb.ts';

export interface OfVolume {
  volume: VolumeName;
  volumeId: VolumeId | null;
}
export type FoundVolume = { ok: true; volume: VolumeInfo } | { ok: false; sentence: string };

/** Returns the current volume from glusterd, or one sentence that says why it is not the one in the step. */
export async function volumeOfStep(step: OfVolume, edges: StepEdges): Promise<FoundVolume> {
  const volume = await edges.gluster.readVolume(step.volume);
  if (!volume) return { ok: false, sentence: `there is no volume ${step.volume}` };
  if (volume.id === step.volumeId) return { ok: true, volume };
  const sentence = `${step.volume} is another volume now (${volume.id}) than the step was written for (${step.volumeId})`;
  return { ok: false, sentence };
}

/** The same for a step that changes bricks, which fails on volumes with unsupported features. */
export async function volumeToRearrange(step: OfVolume, edges: StepEdges): Promise<FoundVolume> {
  const found = await volumeOfStep(step, edges);
  if (!found.ok) return found;
  const [part] = await readUnsupported(step.volume, edges);
  if (part === undefined) return found;
  const sentence = `${step.volume} has ${part.what}, and Mortar changes no bricks of such a volume`;
  return { ok: false, sentence };
}

/** The same for a step after which all clients connect again. `neededOf` selects the bricks that must accept them. */
export async function volumeToReconnect(
  step: OfVolume & { server: string },
  edges: StepEdges,
  neededOf = ({ bricks }: VolumeInfo) => bricks,
): Promise<FoundVolume> {
  const found = await volumeToRearrange(step, edges);
  const needed = found.ok && needsTrialMount(found.volume) ? neededOf(found.volume) : [];
  if (needed.length === 0) return found;
  const sentence = await whyNotMountable(step, needed, edges.runCommand);
  // The volume may have been changed meanwhile.
  return sentence === null ? volumeToRearrange(step, edges) : { ok: false, sentence };
}

/** Runs `gluster WORDS` unless the volume of `step` is gone or was replaced. `message` describes its success. */
export async function changeVolume(
  step: OfVolume,
  words: readonly string[],
  message: string,
  edges: StepEdges,
): Promise<Applied> {
  const found = await volumeOfStep(step, edges);
  return found.ok ? applyChange(words, message, edges) : refused(found.sentence);
}
