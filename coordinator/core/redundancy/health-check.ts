// The health check of GlusterFS stops a brick whose disk has no room for one small file. Then no file can be deleted and no brick added, so
// Mortar suspends the check until the disks have room.
import { isSuspension, suspension } from '../../../shared/model/volume/health-check.ts';
import type { Volume } from '../../../shared/model/volume/volume.ts';
import { bricksOf, type ClusterBrick, type ClusterVolume } from '../cluster/cluster.ts';
import { listBricks } from '../cluster/wording.ts';

export const healthCheckOption = 'storage.health-check-interval';

/** A step cannot remove an option. GlusterFS stores the sign, which tells a restored default from the 30 of an operator. */
const defaultInterval = '+30';

/** Between a failed check and the end of the process, with a margin. */
const endingSeconds = 35;

function intervalOf({ options }: Volume): number {
  return Number.parseInt(options[healthCheckOption] ?? defaultInterval, 10);
}

/** The value that suspends the check; null if none runs. */
export function suspendedInterval(volume: Volume): string | null {
  const interval = intervalOf(volume);
  if (!(interval > 0 && interval < suspension)) return null;
  const isDefault = (volume.options[healthCheckOption] ?? defaultInterval) === defaultInterval;
  return `${suspension + (isDefault ? 0 : interval)}`;
}

/** The value before Mortar has suspended the check; null if it has not. */
export function formerInterval(volume: Volume): string | null {
  const interval = intervalOf(volume);
  return isSuspension(interval) ? `${interval - suspension || defaultInterval}` : null;
}

/** The options without a suspension, and without the default that remains of one. */
export function withoutSuspension(volume: Volume): Volume['options'] {
  const { [healthCheckOption]: set = defaultInterval, ...others } = volume.options;
  const interval = formerInterval(volume) ?? set;
  return interval === defaultInterval ? others : { ...others, [healthCheckOption]: interval };
}

/** The time within which a check that fails again ends a brick that was just started; 0 if none runs. */
export function nextFailureMs(volume: Volume): number {
  const timeout = Number.parseInt(volume.options['storage.health-check-timeout'] ?? '20', 10);
  return suspendedInterval(volume) === null ? 0 : (intervalOf(volume) + timeout + endingSeconds) * 1_000;
}

export function isStoppedForSpace({ server, seen }: ClusterBrick): boolean {
  return server?.isFresh === true && seen?.isUp === false && seen.failedCheck === 'no-space';
}

/** What an expansion says about such bricks; null without any. */
export function describeStopped(volume: ClusterVolume): string | null {
  const stopped = bricksOf(volume).filter(isStoppedForSpace);
  return stopped.length === 0
    ? null
    : `Mortar first starts what has stopped for lack of space: ${listBricks(stopped)}`;
}

/** The bricks on which a check may fail for lack of space. The default reserve leaves 1%, so clients reach less only by outrunning it. */
export function bricksAtBrim(volume: ClusterVolume): ClusterBrick[] {
  return bricksOf(volume).filter(
    ({ filesystem }) =>
      filesystem !== null &&
      (filesystem.freeBytes < filesystem.sizeBytes / 200 ||
        (filesystem.inodes > 0 && filesystem.inodesFree < 16)),
  );
}

/** Why a start of the stopped bricks risks the hazard `fragments-torn`; null if it does not. */
export function whyHealWontFit(whole: ClusterVolume): string | null {
  if (whole.volume.kind !== 'disperse') return null;
  const full = bricksAtBrim(whole).filter(({ isUp }) => isUp === false);
  const behind = whole.subvolumes.flatMap(({ bricks }) =>
    bricks.filter((member) => full.includes(member) && bricks.some((other) => mayBeAhead(other, member))),
  );
  return behind.length === 0
    ? null
    : `${listBricks(behind)} may have missed writes, and a heal onto a full disk can damage fragments`;
}

/** A file that was being written when both stopped has a mark on each, and about the same size. */
function mayBeAhead(other: ClusterBrick, stopped: ClusterBrick): boolean {
  const marksOf = ({ seen }: ClusterBrick): number => seen?.pendingHeals ?? Number.POSITIVE_INFINITY;
  const holdsMore = (other.heldBytes ?? 0) > (stopped.heldBytes ?? 0) * 1.01;
  return marksOf(other) > (other.isUp || holdsMore ? 0 : marksOf(stopped));
}

/** Whether the check has stopped a brick for lack of space, and may do so again. */
export function needsSuspension(volume: ClusterVolume): boolean {
  return bricksOf(volume).some(isStoppedForSpace) && bricksAtBrim(volume).length > 0;
}
