// Gives a share its directory and its limit, which is a quota of GlusterFS, or takes the limit and the files away. The first share of a
// volume enables its quota, for which GlusterFS counts all existing files once.
import { describeError, MortarError, systemCodeOf } from '../../../../shared/lib/errors.ts';
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import { objectsOfShare, pathOfShare, type ShareName } from '../../../../shared/model/share/share.ts';
import { describeSecondQuota, servesOneQuota } from '../../../../shared/model/volume/quota-daemon.ts';
import { hasQuota } from '../../../../shared/model/volume/volume.ts';
import { isThere } from '../../../../shared/runtime/files.ts';
import type { Filesystem } from '../../../../shared/runtime/filesystem.ts';
import { readBrickAttributes } from '../../brick/read-brick-attributes.ts';
import type { VolumeInfo } from '../../gluster/parse-volume-info.ts';
import { type Applied, problemOfChange, refused, type StepEdges, type Verb } from '../verb.ts';
import { volumeOfStep } from '../volume-of-step.ts';
import { overrideLimit } from './override-limit.ts';
import { changeShareDirectory } from './share-directory.ts';

export const setShare: Verb<'set-share'> = {
  async isDone(step, edges) {
    const found = await volumeOfStep(step, edges);
    if (!found.ok) return false;
    const seen = await lookAtShare(found.volume, step.share, edges);
    if (step.sizeBytes !== null)
      return seen.limitBytes === step.sizeBytes && (step.s3 !== true || seen.hasObjects);
    // An overridden limit looks like none, so that part is always repeated.
    return !seen.isThere || (step.files !== 'delete' && !hasQuota(found.volume));
  },

  async apply(step, edges): Promise<Applied> {
    const found = await volumeOfStep(step, edges);
    if (!found.ok) return refused(found.sentence);
    const { volume } = found;
    if (volume.status !== 'started')
      return refused(`${volume.name} is ${volume.status}, and must be started`);
    if (step.sizeBytes === null) return removeShare(step, volume, edges);
    const path = pathOfShare({ name: step.share });
    const conflict = await whyQuotaUnsafe(volume, edges);
    if (conflict !== null) return { kind: 'failed', message: conflict };
    const made = await changeShareDirectory('make', step, edges);
    if (!made.ok) return made;
    const whyNot = whyNotUsed(step, made.output);
    if (whyNot !== null)
      return { kind: 'failed', message: `the directory ${path} of ${volume.name} ${whyNot}` };
    const split = step.s3 ? await changeShareDirectory('split', step, edges) : made;
    if (!split.ok) return split;
    // Before the limit, by which the step counts as done.
    const owned = step.owner === undefined ? split : await changeShareDirectory('own', step, edges);
    if (!owned.ok) return owned;
    const problem =
      (hasQuota(volume) ? null : await quota(volume, ['enable'], edges)) ??
      (await quota(volume, ['limit-usage', path, `${step.sizeBytes}`], edges));
    return problem ?? { kind: 'applied', message: `set the size of ${path} of ${volume.name}` };
  },
};

async function removeShare(
  step: StepOf<'set-share'>,
  volume: VolumeInfo,
  edges: StepEdges,
): Promise<Applied> {
  const path = pathOfShare({ name: step.share });
  const { limitBytes } = await lookAtShare(volume, step.share, edges);
  const failure = limitBytes === null ? null : await quota(volume, ['remove', path], edges);
  if (failure !== null) return failure;
  const message = `removed the limit of ${path} of ${volume.name}`;
  if (step.files === 'delete') {
    const answer = await changeShareDirectory('remove', step, edges);
    return answer.ok ? { kind: 'applied', message } : answer;
  }
  const problem = await overrideLimit(volume, path, edges.runCommand).catch(describeError);
  const risk = problem === null ? '' : `; the replacement of a brick can bring it back: ${problem}`;
  const isLimited = (await lookAtShare(volume, step.share, edges)).limitBytes !== null;
  return isLimited
    ? { kind: 'unknown', message: `${message}, but its brick still has it${risk}` }
    : { kind: 'begun', message: message + risk };
}

/** The coordinator checks this when the share is requested, which can be before glusterd runs. */
async function whyQuotaUnsafe(volume: VolumeInfo, { gluster }: StepEdges): Promise<string | null> {
  if (hasQuota(volume) || !servesOneQuota(await gluster.knownVersion())) return null;
  const other = (await gluster.readState()).volumes.find((each) => each.id !== volume.id && hasQuota(each));
  return other === undefined ? null : describeSecondQuota(volume.name, other.name);
}

/** Why the share cannot have the directory, given the output of its script, as a part of a sentence. Null if it can. */
function whyNotUsed({ files, s3 }: StepOf<'set-share'>, output: string): string | null {
  const hasObjects = output.startsWith('s3/');
  const entry = hasObjects ? output.slice('s3/'.length) : output;
  if (entry !== '' && files === 'none')
    return `has files already, such as ${entry}: to keep them in the share, create it with --use-files`;
  if (hasObjects === (s3 === true) || (entry === '' && !hasObjects)) return null;
  return hasObjects
    ? 'has objects: use it for a share with --s3, or choose another name'
    : 'has files of a share without objects: leave --s3 out, or choose another name';
}

/** Null if the change was accepted. */
function quota({ name }: VolumeInfo, words: readonly string[], edges: StepEdges): Promise<Applied | null> {
  return problemOfChange(['volume', 'quota', name, ...words], edges);
}

/** The share on the first brick of this server that can be read. Limits of a disabled quota have no effect. */
async function lookAtShare(
  volume: VolumeInfo,
  name: ShareName,
  { gluster, filesystem, runCommand }: StepEdges,
): Promise<{ isThere: boolean; hasObjects: boolean; limitBytes: number | null }> {
  const { uuid } = await gluster.readState();
  const bricks = volume.bricks.filter(({ hostUuid }) => hostUuid === uuid);
  // A glusterd that has just started may not report its UUID.
  if (bricks.length === 0)
    throw new MortarError('command-failed', `glusterd shows no brick of ${volume.name} on this server`);
  for (const { path } of bricks) {
    const at = `${path}${pathOfShare({ name })}`;
    const attributes = await readBrickAttributes(at, runCommand);
    if (attributes.kind === 'read') {
      const hasObjects = await isThere(filesystem, `${path}${objectsOfShare({ name })}`);
      const limitBytes = hasQuota(volume) ? attributes.quota.limitBytes : null;
      return { isThere: true, hasObjects, limitBytes };
    }
    const why =
      attributes.kind === 'hanging' ? 'the disk does not respond' : await whyNotMissing(at, filesystem);
    if (why !== null) throw new MortarError('command-failed', `${at}: ${why}`);
  }
  // The share is also missing on a disk that is not mounted.
  const roots = await Promise.all(bricks.map(({ path }) => readBrickAttributes(path, runCommand)));
  if (!roots.some((root) => root.kind === 'read' && root.volumeId === volume.id))
    throw new MortarError('command-failed', `no brick of ${volume.name} is mounted on this server`);
  return { isThere: false, hasObjects: false, limitBytes: null };
}

/** Null if there is no file at `path`. */
async function whyNotMissing(path: string, filesystem: Filesystem): Promise<string | null> {
  try {
    await filesystem.lstat(path);
    return 'its attributes cannot be read';
  } catch (error) {
    return systemCodeOf(error) === 'ENOENT' ? null : describeError(error);
  }
}
