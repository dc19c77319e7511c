// Lets Gluster move files in a volume whose subvolumes are all nearly full. By default, GlusterFS moves no file to a subvolume that would
// have less than 10% free afterwards (cluster.min-free-disk), so one full subvolume stays full, and mkdir keeps failing, while the others
// have 9% free. With a lower limit, a rebalance still moves files only to emptier subvolumes. The limit is restored afterwards, and also if
// the plan fails, because it keeps new files of clients off the fullest subvolume.
import type { ServerName, VolumeId } from '../../../shared/model/names.ts';
import type { PlanRecord, StepProgress } from '../../../shared/model/plan/plan.ts';
import type { Step } from '../../../shared/model/plan/step.ts';
import type { Volume } from '../../../shared/model/volume/volume.ts';
import type { Spread } from '../gates/spread-evenly.ts';

const option = 'cluster.min-free-disk';
/** The default of GlusterFS. */
const usualPercent = 10;
/** Clients cannot use the last 1% of a brick (storage.reserve). */
const loweredPercent = 1;

/** The plan's note about `steps` that lower the limit. */
export function noteOnLimit(steps: readonly Step[]): string[] {
  const note = `${option} is ${loweredPercent}% while files move and ${usualPercent}% again afterwards: with ${usualPercent}%, no file would move to subvolumes that are nearly full themselves`;
  return steps.some(lowersLimit) ? [note] : [];
}

/** Whether the limit would end a rebalance of `volume` before it is balanced. A limit that an operator has set is kept. */
export function isLimitReached(volume: Volume, { subvolumes }: Spread): boolean {
  return (
    isUsual(volume) &&
    subvolumes.some(({ sizeBytes, freeBytesAfter }) => 100 * freeBytesAfter < usualPercent * sizeBytes)
  );
}

/** Files are not divisible, so the room above the limit is never used up. */
const usableShare = 0.9;

/**
 * Whether the limit would keep files on a subvolume that leaves. While others have room above the limit, it must stay: Gluster then sends
 * files there that would otherwise fill a subvolume completely.
 */
export function isLimitInTheWay(volume: Volume, { movingBytes, subvolumes }: Spread): boolean {
  const room = subvolumes.reduce(
    (sum, { sizeBytes, freeBytesBefore }) =>
      sum + Math.max(0, freeBytesBefore - (sizeBytes * usualPercent) / 100),
    0,
  );
  return isUsual(volume) && movingBytes > room * usableShare;
}

export function freeDiskLimit({ options }: Volume): string {
  return options[option] ?? `${usualPercent}%`;
}

function isUsual(volume: Volume): boolean {
  return freeDiskLimit(volume) === `${usualPercent}%`;
}

/** Whether `step` lowers the limit for the move that follows. */
export function lowersLimit(step: Step): boolean {
  return setsLimit(step, loweredPercent);
}

/** Whether `step` restores the limit. */
export function restoresLimit(step: Step): boolean {
  return setsLimit(step, usualPercent);
}

function setsLimit(step: Step, percent: number): boolean {
  return step.kind === 'set-option' && step.option === option && step.value === `${percent}%`;
}

/** Whether the plan has lowered the limit, or may have, and not restored it yet: that of the volume `volumeId`, or of any. */
export function hasLoweredLimit({ plan, steps }: PlanRecord, volumeId?: VolumeId): boolean {
  return lastLimitChange(plan.steps, steps, volumeId) === 'lowered';
}

/** What the last ordered one of `steps` that sets the limit has left; null if there is none. A restore counts only when it is done. */
export function lastLimitChange(
  steps: readonly Step[],
  progress: readonly StepProgress[],
  volumeId?: VolumeId,
): 'lowered' | 'restored' | null {
  const isOurs = (step: Step) => volumeId === undefined || ('volumeId' in step && step.volumeId === volumeId);
  const last = steps.findLastIndex(
    (step, index) =>
      (lowersLimit(step) || restoresLimit(step)) && isOurs(step) && (progress[index]?.attempts ?? 0) > 0,
  );
  const step = steps[last];
  if (step === undefined) return null;
  return restoresLimit(step) && progress[last]?.status === 'done' ? 'restored' : 'lowered';
}

/** Whether the limit of `volume` is the lowered one. An operator may have set it, too. */
export function isLimitLow({ options }: Volume): boolean {
  return options[option] === `${loweredPercent}%`;
}

/** The steps `move` of `volume`, with a lower limit while they run. */
export function withLowerLimit(move: readonly Step[], volume: Volume, server: ServerName): Step[] {
  return [limitStep(loweredPercent, volume, server), ...move, stepToRestoreLimit(volume, server)];
}

export function stepToRestoreLimit(volume: Volume, server: ServerName): Step {
  return limitStep(usualPercent, volume, server);
}

function limitStep(percent: number, { name, id }: Volume, server: ServerName): Step {
  return { kind: 'set-option', server, volume: name, volumeId: id, option, value: `${percent}%` };
}
