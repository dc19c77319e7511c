// What exists only on a disk that is formatted, released or deleted.
import { isWithin } from '../../../../shared/lib/mount-table.ts';
import { includesBrick } from '../../../../shared/model/plan/brick-name.ts';
import { type Loss, lossOf, type Stake } from '../../../../shared/model/plan/stake.ts';
import type { Step, StepOf } from '../../../../shared/model/plan/step.ts';
import { describeDevice } from '../../../../shared/model/report/lost-disk.ts';
import { brickSpec, type Cluster } from '../../cluster/cluster.ts';
import { deletedVolumes } from '../../cluster/deleted-volumes.ts';
import { isRecognisable } from '../../cluster/disks/former-disks.ts';
import { type DiskWithBricks, lostDisks } from '../../cluster/disks/lost-disks.ts';
import type { State } from '../../cluster/state.ts';
import { listed } from '../../cluster/wording.ts';
import { findBrick } from '../../redundancy/brick-in-set.ts';
import { hasAllFiles } from '../../redundancy/unfilled-bricks.ts';
import { lastFactsOf } from '../last-facts.ts';
import { describeFiles } from './ending-stakes.ts';
import type { StakeContext } from './step-harm.ts';

/** A blank disk has nothing to lose. One that is known to be a dead disk is refused (check-disks.ts), so only the doubt is left. */
export function formatStakes({ server, device }: StepOf<'format-disk'>, context: StakeContext): Stake[] {
  const losses = [...lostDisks(context.cluster).values()]
    .filter((disk) => disk.server.name === server && disk.isDead && !isRecognisable(disk))
    .filter(({ bricks }) =>
      bricks.some(({ member }) => includesBrick(replacedBy(context.steps), member.brick)),
    )
    .flatMap(({ subject }) => {
      const sentence = `it is unknown which disk had the bricks of ${subject}, and a damaged disk can look blank: if it is ${device}, its files are lost; first run xfs_repair -n ${device} on ${server}`;
      return lossOf('only-copy-lost', subject, sentence);
    });
  return [{ subject: `${server}:${device}`, survivors: [], writers: [], losses }];
}

/** Once its last brick is replaced, nothing more is reported about the disk, and the answer of the plan stays the last one. */
export function releaseStakes(
  { server, mountPoint }: StepOf<'release-disk'>,
  { cluster, state, steps }: Pick<StakeContext, 'cluster' | 'state' | 'steps'>,
): Stake[] {
  const subject = `${server}:${mountPoint}`;
  const disk = lostDisks(cluster).get(subject);
  const losses = [
    ...(disk === undefined
      ? []
      : [...lossOfBricks(disk, steps), ...lossOf('disk-released', subject, warnOfRelease(disk))]),
    ...lossOfDeleted(server, mountPoint, cluster, state),
  ];
  return [{ subject, survivors: [], writers: [], losses }];
}

export function removalStakes(step: StepOf<'provide-disk'>, { cluster, state }: StakeContext): Stake[] {
  const { name, server, mountPoint, sizeBytes } = step;
  if (sizeBytes !== null) return [];
  const losses = [
    ...lossOf('disk-deleted', name, `the disk ${name} of ${server} will be deleted: any data on it is lost`),
    ...lossOfDeleted(server, mountPoint, cluster, state),
  ];
  return [{ subject: name, survivors: [], writers: [], losses }];
}

function replacedBy(steps: readonly Step[]) {
  return steps.flatMap((step) => (step.kind === 'replace-brick' ? step.old : []));
}

/** The bricks that the plan leaves on the disk. Those that it replaces have stakes of their own. */
function lossOfBricks({ bricks }: DiskWithBricks, steps: readonly Step[]): Loss[] {
  return bricks.flatMap(({ volume, member }) => {
    const { brick } = member;
    const others = findBrick(volume, brick)?.others ?? [];
    const known = lastFactsOf(volume.volume, member);
    const unread = others.filter((other) => other.filesystem === null);
    const hasCopies = hasAllFiles(volume.volume, others, unread) && !known?.pendingHeals;
    if (hasCopies || includesBrick(replacedBy(steps), brick)) return [];
    const files = known?.files ?? null;
    const spec = brickSpec(brick);
    const sentence = `${spec}${describeFiles(files)} has the only copy of files of ${volume.volume.name}, which stay out of the volume: keep the old disk, or first repair it with xfs_repair`;
    return lossOf('only-copy-lost', spec, sentence, files);
  });
}

/** Null only for a disk that has certainly failed, and had nothing but bricks. */
function warnOfRelease({ subject, lost, bricks }: DiskWithBricks): string | null {
  const lists = bricks.map(({ member }) => member.seen?.lastKnown?.otherData);
  const others = [...new Set(lists.flatMap((list) => list ?? []))];
  const doubts = [
    ...(lost?.state === 'failed' ? [] : ['may only be locked, detached or damaged']),
    ...(others.length > 0 ? [`also has ${listed(others)}`] : []),
    ...(others.length === 0 && lists.includes(undefined) ? ['may have other data than bricks'] : []),
  ];
  if (doubts.length === 0) return null;
  const disk = lost === undefined ? 'the disk' : `the disk ${describeDevice(lost)}`;
  return `${disk} of ${subject} ${doubts.join(', and ')}: after its release, it is no longer mounted at a boot`;
}

function lossOfDeleted(server: string, mountPoint: string, cluster: Cluster, state: State): Loss[] {
  return deletedVolumes(state, cluster).flatMap(({ name, bricks }) =>
    bricks
      .filter((brick) => brick.server === server && isWithin(brick.path, mountPoint))
      .flatMap(({ path }) => {
        const spec = `${server}:${path}`;
        const sentence = `${spec} still has files of the deleted volume ${name}, which go with the disk: first copy those that you need`;
        return lossOf('only-copy-lost', spec, sentence);
      }),
  );
}
