// The gates of shrinking a volume, in addition to those of every change: the moved files must fit elsewhere.

import { formatBytes } from '../../../shared/lib/bytes.ts';
import type { BrickName } from '../../../shared/model/plan/brick-name.ts';
import type { Policy } from '../../../shared/model/policy/policy.ts';
import { brickSpec, type Subvolume } from '../cluster/cluster.ts';
import { inPercent } from '../cluster/wording.ts';
import { closedOf, type GateName, type Gates, gateTable } from './gate-table.ts';
import { type Receiver, whyNoInodesToDrain } from './inode-room.ts';
import type { Spread } from './spread-evenly.ts';
import { whyUnsupported } from './unsupported-volume.ts';
import { closedLayoutGates, type GateInput, type GateQuestion, questionOf } from './volume-gates.ts';

type FreeLevel = Pick<Policy['level'], 'freePercent' | 'freeBytes'>;

interface Question extends GateQuestion {
  readonly leaving: readonly Subvolume[];
  readonly rest: readonly Subvolume[];
  /** What each subvolume must keep free; the policy's thresholds if known. Otherwise the volume would grow again at once. */
  readonly level: FreeLevel;
}

const shrinkGates: Gates<GateName<'shrink'>, Question> = {
  'something-stays': ({ volume, rest }) =>
    rest.length === 0 ? `${volume.volume.name} has only this subvolume` : null,

  'rest-has-room': ({ volume, leaving, rest, level }) => whyNoRoom(volume.volume.name, leaving, rest, level),
};

export type Room = Receiver & Pick<Subvolume, 'index'>;

const anyLevel: FreeLevel = { freePercent: 0, freeBytes: null };

/** Why the files of `leaving` do not fit on `rest` if each subvolume keeps that much free space; null if they do. */
export function whyNoRoom(
  volume: string,
  leaving: readonly Subvolume[],
  rest: readonly Room[],
  { freePercent: leastPercent, freeBytes: leastBytes }: FreeLevel = anyLevel,
): string | null {
  const after = spreadOver(leaving, rest);
  if (after === null) return `the usage of ${volume} is unknown`;
  for (const { index, sizeBytes, freeBytesAfter } of after.subvolumes) {
    const percent = (100 * freeBytesAfter) / sizeBytes;
    const what = `${formatBytes(after.movingBytes)} would move, and subvolume ${index + 1} would have`;
    if (percent < leastPercent) {
      return `${what} ${inPercent(Math.max(0, percent))} free, below ${leastPercent}%`;
    }
    if (leastBytes !== null && freeBytesAfter < leastBytes) {
      return `${what} ${formatBytes(Math.max(0, Math.floor(freeBytesAfter)))} free, below ${formatBytes(leastBytes)}`;
    }
  }
  return whyNoInodesToDrain(leaving, rest);
}

/**
 * The space of `rest` after the files of `leaving` have moved there; null if it is unknown. Gluster distributes files by the size of the
 * subvolumes, not by their free space.
 */
function spreadOver(leaving: readonly Subvolume[], rest: readonly Room[]): Spread | null {
  if (leaving.some(({ heldBytes }) => heldBytes === null) || rest.some(({ sizeBytes }) => sizeBytes === null))
    return null;
  const movingBytes = leaving.reduce((sum, { heldBytes }) => sum + (heldBytes ?? 0), 0);
  const size = rest.reduce((sum, { sizeBytes }) => sum + (sizeBytes ?? 0), 0);
  const subvolumes = rest.map(({ index, sizeBytes, freeBytes }) => {
    const [own, free] = [sizeBytes ?? 0, freeBytes ?? 0];
    const freeBytesAfter = free - (movingBytes * own) / size;
    return { index, sizeBytes: own, freeBytesBefore: free, freeBytesAfter };
  });
  return { movingBytes, subvolumes };
}

/** The sentences of all closed gates for removing the subvolumes of `bricks` from the volume; empty if they may be removed. */
export function closedShrinkGates(
  input: GateInput,
  bricks: readonly BrickName[],
  level = anyLevel,
): string[] {
  const { subvolumes, volume } = input.volume;
  const never = whyUnsupported(volume);
  if (never !== null) return [never];
  const specs = new Set(bricks.map(brickSpec));
  const isLeaving = (subvolume: Subvolume): boolean =>
    subvolume.bricks.some(({ brick }) => specs.has(brickSpec(brick)));
  const question = {
    ...questionOf(input),
    leaving: subvolumes.filter(isLeaving),
    rest: subvolumes.filter((subvolume) => !isLeaving(subvolume)),
    level,
  };
  const own = closedOf(gateTable.shrink, shrinkGates, question);
  return [...new Set([...own, ...closedLayoutGates(input)])];
}
