// What exists only in a volume, share or snapshot that is deleted, and on the bricks that are purged.
import { formatBytes } from '../../../../shared/lib/bytes.ts';
import { counted } from '../../../../shared/lib/counted.ts';
import { lossOf, type Stake } from '../../../../shared/model/plan/stake.ts';
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import { usersOf } from '../../clients/volume-users.ts';
import { brickSpec, bricksOf, type ClusterVolume, volumeById } from '../../cluster/cluster.ts';
import { plansNaming } from '../../cluster/plan-index.ts';
import { shareUseOf } from '../../cluster/space/share-use.ts';
import { snapshotsOf } from '../../cluster/volume-snapshots.ts';
import { lastFactsOf } from '../last-facts.ts';
import type { StakeContext } from './step-harm.ts';

/** The files stay on the bricks. Their number is recorded for the purge, because no server reports these bricks afterwards. */
export function deletionStakes(step: StepOf<'delete-volume'>, { cluster }: StakeContext): Stake[] {
  const volume = volumeById(cluster, step.volumeId);
  if (volume === undefined) return [];
  const files = countFiles(volume);
  const survivors = bricksOf(volume).map(({ brick }) => brickSpec(brick));
  const writers = usersOf(cluster, volume).map(({ name }) => name);
  return [{ subject: step.volume, survivors, writers, losses: [], ...(files !== null && { files }) }];
}

export function purgeStakes(step: StepOf<'purge-brick'>, { state }: StakeContext): Stake[] {
  const { server, path, volume, formerId } = step;
  const deletion = plansNaming(state, volume).findLast(
    ({ plan: { goal }, startedAt }) =>
      goal.kind === 'delete-volume' && goal.volumeId === formerId && startedAt !== null,
  );
  const files = deletion?.plan.stakes?.[0]?.files ?? null;
  const subject = `${server}:${path}`;
  const sentence = `all files of the deleted volume ${volume}${describeFiles(files)} are lost for good`;
  return [{ subject, survivors: [], writers: [], losses: lossOf('files-deleted', subject, sentence) }];
}

/** The request for the deletion has shown the clients of the share. Its size is not compared, because they write until they are cut off. */
export function shareStakes(step: StepOf<'set-share'>, { cluster }: StakeContext): Stake[] {
  const { share, volumeId, files } = step;
  if (files !== 'delete') return [];
  const volume = volumeById(cluster, volumeId);
  const losses = lossOf('files-deleted', share, describeShareDeletion(share, volume));
  return [{ subject: `the share ${share}`, survivors: [], writers: [], losses }];
}

export function describeShareDeletion(
  name: StepOf<'set-share'>['share'],
  volume: ClusterVolume | undefined,
): string {
  const usedBytes = volume && shareUseOf(volume, name)?.usedBytes;
  return `all files of ${name}${usedBytes == null ? '' : ` (${formatBytes(usedBytes)})`} are deleted, and cannot be restored`;
}

/** The mounts of a snapshot are not reported, but only an active one can have any. */
export function snapshotStakes(step: StepOf<'delete-snapshot'>, { cluster }: StakeContext): Stake[] {
  const { snapshot, snapshotId, volumeId } = step;
  const volume = volumeById(cluster, volumeId);
  const found = volume && snapshotsOf(volume)?.snapshots.find(({ id }) => id === snapshotId);
  const writers = found?.isActive === false ? [] : ['any client that has mounted this active snapshot'];
  const sentence = `${snapshot} will be deleted: files that exist only in it are lost, and its mounts stop working`;
  return [
    { subject: snapshot, survivors: [], writers, losses: lossOf('snapshot-deleted', snapshot, sentence) },
  ];
}

/** ` (about 12 files and directories)`; empty if the number is unknown. */
export function describeFiles(files: number | null): string {
  return files === null ? '' : ` (about ${counted(files, 'file or directory', 'files and directories')})`;
}

/** By the fullest brick of each subvolume; null unless all subvolumes were counted. */
function countFiles({ volume, subvolumes }: ClusterVolume): number | null {
  const counts = subvolumes.map(({ bricks }) =>
    Math.max(...bricks.map((member) => lastFactsOf(volume, member)?.files ?? -1)),
  );
  return counts.includes(-1) ? null : counts.reduce((sum, count) => sum + count, 0);
}
