// Lets GlusterFS empty a subvolume although the others are nearly full. By default, it moves no file to a subvolume that would have less
// than 10% free afterwards (cluster.min-free-disk). The limit is restored afterwards, and also if the plan fails, because it keeps new files
// of clients off the fullest subvolume.

import type { Volume } from '../../../shared/model/volume/volume.ts';
import { type Hazard, type Setting, type Spread, setFirst } from './hazard.ts';

const option = 'cluster.min-free-disk';
/** The default of GlusterFS. */
const usualPercent = 10;

export const loweredLimit = {
  option,
  /** Clients cannot use the last 1% of a brick (storage.reserve). */
  value: '1%',
  restoredTo: `${usualPercent}%`,
  note: `${option} is 1% while files move and ${usualPercent}% again afterwards: with ${usualPercent}%, no file would move to subvolumes that are nearly full themselves`,
} satisfies Setting;

const lowering = setFirst(
  loweredLimit,
  ({ volume, spread }) => spread != null && isLimitInTheWay(volume.volume, spread),
);

export const movesLimited: Hazard = {
  id: 'moves-limited',
  trigger: 'A removal moves files to subvolumes below cluster.min-free-disk.',
  harm: 'They are skipped, and the removal fails.',
  response: 'Lowers the default limit during the move.',
  advice: 'Lower a limit that you have set.',
  effects: {
    add: [],
    layout: [],
    move: [],
    remove: [lowering],
    commit: [],
    replace: [],
  },
};

/** Files are not divisible, so the room above the limit is never used up. */
const usableShare = 0.9;

/**
 * Whether the limit would keep files on a subvolume that leaves. While others have room above the limit, it must stay: Gluster then sends
 * files there that would otherwise fill a subvolume completely.
 */
function isLimitInTheWay(volume: Volume, { movingBytes, subvolumes }: Spread): boolean {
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
