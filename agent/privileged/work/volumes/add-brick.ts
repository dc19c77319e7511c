// Adds whole subvolumes to a volume. Gluster does not validate enough (it accepted two bricks for a replica 3 volume), so structure,
// identity and brick count are checked here first. `force` is only used for a root slot (root-brick.ts).

import { counted } from '../../../../shared/lib/counted.ts';
import { describeError } from '../../../../shared/lib/errors.ts';
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import { describeDirectoryJob } from '../../../../shared/model/report/directory-job.ts';
import { isOptionOn, subvolumeSize } from '../../../../shared/model/volume/volume.ts';
import { readBrickAttributes } from '../../brick/read-brick-attributes.ts';
import { readDeletedFiles } from '../../brick/read-deleted-files.ts';
import { nameOf, specOf, whyNoSets } from '../../gluster/brick-sets.ts';
import type { VolumeInfo } from '../../gluster/parse-volume-info.ts';
import { ownBrickOf } from '../directories/ask-reader.ts';
import type { DirectoryGuard } from '../directories/directory-guard.ts';
import { lookupOption } from '../directories/fix-layout.ts';
import { type Applied, refused, type StepEdges, type Verb } from '../verb.ts';
import { type FoundVolume, volumeToRearrange, volumeToReconnect } from '../volume-of-step.ts';
import { forceWords, problemOfReserve } from './root-brick.ts';

type Own = { directories: DirectoryGuard };

type AddBrick = StepOf<'add-brick'>;

export const addBrick: Verb<'add-brick', Own> = {
  async isDone(step, edges) {
    const volume = await edges.gluster.readVolume(step.volume);
    if (volume?.id !== step.volumeId) return false;
    const added = volume.bricks.slice(step.brickCountBefore, step.brickCountBefore + step.bricks.length);
    return added.length === step.bricks.length && added.map(nameOf).join() === step.bricks.map(nameOf).join();
  },

  async apply(step, edges): Promise<Applied> {
    const before = ifExpandable(step, await volumeToReconnect(step, edges));
    if (!before.ok) return refused(before.sentence);
    // A stopped volume has no clients, and cannot be mounted.
    if (before.volume.status !== 'started') return add(step, before.volume, edges);
    const unfinished = await edges.directories.record(before.volume);
    if (unfinished !== null) return { kind: 'busy', message: describeDirectoryJob(unfinished, step.volume) };
    const found = ifExpandable(step, await volumeToRearrange(step, edges));
    if (!found.ok) return refused(found.sentence);
    if (step.sparesOpenFiles === true && (await hasDeletedFiles(found.volume, edges)))
      return { kind: 'busy', message: `${step.volume} has deleted files that clients still have open` };
    if (step.fixesLayout !== true)
      return edges.directories.during(found.volume, () => add(step, found.volume, edges));
    const brickCount = step.brickCountBefore + step.bricks.length;
    return edges.directories.during(found.volume, () => addForLayout(step, found.volume, edges), brickCount);
  },
};

async function add(step: AddBrick, volume: VolumeInfo, edges: StepEdges & Own): Promise<Applied> {
  const { gluster, runTask, storeDirectory } = edges;
  const noReserve = await problemOfReserve(step, volume, edges);
  if (noReserve !== null) return noReserve;
  const bricks = step.bricks.map(specOf);
  const { kind, message } = await gluster.change([
    'volume',
    'add-brick',
    step.volume,
    ...bricks,
    ...forceWords(step),
  ]);
  if (kind !== 'accepted' && kind !== 'unknown') return { kind, message };
  // The volume has changed, so this must not throw.
  const input = { ...ownBrickOf(volume), volume: volume.name, storeDirectory };
  const problem = await runTask('copy-root-attributes', input, { timeoutMs: 30_000 }).then(
    () => null,
    describeError,
  );
  const risk =
    problem === null ? '' : `; the new bricks may lack the ACL and quota of its root directory: ${problem}`;
  return kind === 'unknown'
    ? { kind, message: message + risk }
    : { kind: 'applied', message: `added ${counted(bricks.length, 'brick')} to ${step.volume}${risk}` };
}

/** If the option stays on, the job leaves the layout alone. The next steps of the plan then try again. */
async function addForLayout(step: AddBrick, volume: VolumeInfo, edges: StepEdges & Own): Promise<Applied> {
  const added = await add(step, volume, edges);
  if (added.kind === 'applied' && isOptionOn(volume, lookupOption, true))
    await edges.gluster.change(['volume', 'set', step.volume, lookupOption, 'off']).catch(() => null);
  return added;
}

/** The reports can be half a minute old. This only covers the bricks of this server. */
async function hasDeletedFiles(volume: VolumeInfo, { filesystem, runCommand }: StepEdges): Promise<boolean> {
  for (const path of ownBrickOf(volume).paths) {
    const attributes = await readBrickAttributes(path, runCommand);
    if (attributes.kind !== 'read' || attributes.volumeId !== volume.id) continue;
    if ((await readDeletedFiles(path, filesystem)).count > 0) return true;
  }
  return false;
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
