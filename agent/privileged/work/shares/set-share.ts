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
import { readOnlyHost } from '../../mount/mount.ts';
import { type Applied, problemOfChange, refused, type StepEdges, type Verb } from '../verb.ts';
import { volumeOfStep } from '../volume-of-step.ts';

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
    // Before the limit, by which the step counts as done.
    const unmade = await problemOfDirectory('make-share', step, edges);
    if (unmade !== null) return unmade;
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
  const { limitBytes, isThere: isOnBrick } = await lookAtShare(volume, step.share, edges);
  const failure = limitBytes === null ? null : await quota(volume, ['remove', path], edges);
  if (failure !== null) return failure;
  const message = `removed the limit of ${path} of ${volume.name}`;
  if (step.files === 'delete')
    return (await problemOfDirectory('delete-share', step, edges)) ?? { kind: 'applied', message };
  const problem = await edges
    .runTask('override-limit', { ...step, isOnBrick }, { timeoutMs: 30_000 })
    .catch(describeError);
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

/** Null after a success. What is left of a deletion after the time limit is deleted by the next attempt. */
function problemOfDirectory(
  task: 'make-share' | 'delete-share',
  step: StepOf<'set-share'>,
  { runTask }: StepEdges,
): Promise<Applied | null> {
  return runTask(task, step, { timeoutMs: 380_000, unit: readOnlyHost }).then(
    (message) => (message === null ? null : { kind: 'failed', message }),
    (error: unknown) => ({ kind: 'busy', message: describeError(error) }),
  );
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
