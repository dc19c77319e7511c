// The steps of a plan in words, for previews, the journal and logs.

import { formatBytes } from '../../lib/bytes.ts';
import { describeVolumeType } from '../volume/volume-type.ts';
import { typeWithCopies } from './add-copies.ts';
import { describeCensusStep } from './census-steps.ts';
import { describeCopyStep } from './copy-steps.ts';
import { describeCrashStep } from './crash-steps.ts';
import { describeGlusterdStep } from './glusterd-steps.ts';
import type { BrickName } from './goal.ts';
import { describeLevelStep } from './level-copies.ts';
import { describeRepairFiles } from './repair-files.ts';
import { describeSavedStep } from './saved-steps.ts';
import { describeScrubStep } from './scrub-steps.ts';
import { describeSession } from './session-steps.ts';
import { describeSetShare } from './set-share.ts';
import type { Step } from './step.ts';
import { describeUpkeep } from './upkeep-steps.ts';
import { describeWasteStep } from './waste-steps.ts';

/** Describes the step and its location in one line. */
export function describeStep(step: Step): string {
  switch (step.kind) {
    case 'make-brick-directory':
      return `create the brick directory ${step.path} on ${step.server}`;
    case 'add-brick':
      return `add ${specsOf(step)} to ${step.volume}`;
    case 'add-copies':
      return `change ${step.volume} to ${typeWithCopies(step)} by adding ${specsOf(step)}`;
    case 'fix-layout':
      return `fix the layout of ${step.volume}, so that existing directories use the new bricks`;
    case 'rebalance':
      return `rebalance ${step.volume}: fix its layout and move files to emptier subvolumes`;
    case 'grow-filesystem':
      if (step.thinPool !== undefined)
        return `enlarge the thin volume and the filesystem of ${step.server}:${step.mountPoint} to ${formatBytes(step.deviceBytes)}`;
      return `expand the ${step.type} filesystem on ${step.server}:${step.mountPoint} to its device ${step.device}`;
    case 'replace-brick':
      return `replace ${step.old.host}:${step.old.path} of ${step.volume} with ${step.new.host}:${step.new.path}`;
    case 'heal':
      return `heal ${step.brick.host}:${step.brick.path} of ${step.volume} from the other bricks of its subvolume, and start stopped self-heal and quota daemons in the pool`;
    case 'level-copies':
      return describeLevelStep(step);
    case 'repair-files':
      return describeRepairFiles(step);
    case 'remove-brick-start':
      return `move the files of ${specsOf(step)} to the other bricks of ${step.volume}`;
    case 'record-files':
    case 'verify-files':
    case 'take-census':
      return describeCensusStep(step);
    case 'scrub-brick':
      return describeScrubStep(step);
    case 'check-emptied':
      return `check that no file is left on ${step.isRemoved ? 'the removed brick ' : ''}${step.server}:${step.path}`;
    case 'remove-brick-commit':
      return `remove ${specsOf(step)} from ${step.volume}`;
    case 'remove-brick-stop':
      return `stop the removal of ${specsOf(step)} from ${step.volume}`;
    case 'rebalance-stop':
      return `stop the rebalance of ${step.volume}`;
    case 'set-throttle':
      return `set cluster.rebal-throttle of ${step.volume} to ${step.throttle}`;
    case 'format-disk':
      return `format the blank disk ${step.device} of ${step.server} and mount it on ${step.mountPoint}`;
    case 'release-disk':
      return `unmount the dead disk of ${step.server}:${step.mountPoint}, and disable its mount unit or line in fstab`;
    case 'mount-disk':
      return `mount the disk of ${step.server}:${step.mountPoint} again`;
    case 'provide-disk':
      return step.sizeBytes === null
        ? `remove the disk ${step.name} of ${step.server}`
        : `provide ${step.server} with the disk ${step.name} of ${formatBytes(step.sizeBytes)}`;
    case 'detach-peer':
      return `detach ${step.name} from the pool`;
    case 'start-glusterd':
      return `start glusterd on ${step.server}, now and at each boot`;
    case 'restore-peers':
    case 'restart-glusterd':
      return describeGlusterdStep(step);
    case 'probe-peer':
      return `add ${step.name} to the pool of ${step.server} (peer probe)`;
    case 'create-volume':
      return `create the volume ${step.volume} (${describeVolumeType(step)}) of ${specsOf(step)}`;
    case 'start-volume':
      return `start ${step.volume}`;
    case 'stop-volume':
      return `stop ${step.volume}${step.mustBeUnused ? ' unless it has clients' : ''}`;
    case 'delete-volume':
      return `delete the volume ${step.volume}, and keep its files`;
    case 'purge-brick':
      return `delete ${step.server}:${step.path} with all its files`;
    case 'set-option':
      return `set ${step.option} of ${step.volume} to ${step.value}`;
    case 'trim-thin-pool':
      return `trim the filesystems in the thin pool ${step.pool} on ${step.server}`;
    case 'extend-thin-pool':
      return `extend the thin pool ${step.pool} on ${step.server} to ${formatBytes(step.dataBytes)}, with ${formatBytes(step.metadataBytes)} of metadata`;
    case 'reclaim-space':
      return `reclaim the space that XFS has preallocated on ${step.server}:${step.mountPoint}`;
    case 'mark-directories':
      return `mark the directories of ${step.volume} for its first expansion`;
    case 'resume-heals':
      return `resume the pending heals of ${step.server}:${step.path}`;
    case 'prove-expansion':
      return `check ${step.volume} and its new bricks through a new mount`;
    case 'count-waste':
    case 'check-waste':
    case 'check-open-files':
    case 'free-waste':
      return describeWasteStep(step);
    case 'mark-changes':
    case 'approve-heal':
    case 'settle-crash':
      return describeCrashStep(step);
    case 'save-copies':
    case 'discard-copies':
    case 'heal-entries':
      return describeCopyStep(step);
    case 'force-start':
    case 'request-heal':
    case 'set-quota':
    case 'set-directory-quota':
    case 'change-session':
      return describeUpkeep(step);
    case 'stage-saved':
    case 'restore-saved':
    case 'clear-restore':
    case 'delete-saved':
      return describeSavedStep(step);
    case 'create-snapshot':
      return `create the snapshot ${step.snapshot} of ${step.volume}`;
    case 'delete-snapshot':
      return `delete the snapshot ${step.snapshot} of ${step.volume}`;
    case 'set-share':
      return describeSetShare(step);
    case 'create-session':
    case 'start-session':
      return describeSession(step);
  }
}

function specsOf({ bricks }: { bricks: readonly BrickName[] }): string {
  return bricks.map(({ host, path }) => `${host}:${path}`).join(', ');
}
