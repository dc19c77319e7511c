// Compares the I/O that filesystems take. GlusterFS passes the calls of a client on to the bricks, so a call that a new brick refuses fails
// for whichever files land there. No option of mkfs helps with large sectors: direct I/O follows the logical sectors of the device.
import { formatBytes } from '../../../../shared/lib/bytes.ts';
import type { Filesystem } from '../../../../shared/model/report/filesystem.ts';
import { isOptionOn, type Volume } from '../../../../shared/model/volume/volume.ts';
import type { ClusterBrick } from '../cluster.ts';

/** The way out for a volume whose clients stay within the limits. */
const checkOption = 'user.mortar-check-io';
/** With it, clients remove O_DIRECT from their calls. */
const bufferOption = 'network.remote-dio';

/** The I/O that the new bricks of a volume must take. */
export interface IoNeed extends Pick<Volume, 'options'> {
  readonly volume: string;
  /** The subvolumes whose I/O they will get. */
  readonly ioSets: readonly (readonly ClusterBrick[])[];
  /** For a new volume: a filesystem whose I/O all its data bricks take, and no more. Their types may differ. */
  readonly ioModel?: Filesystem;
}

interface Limit {
  /** A filesystem takes all that one with a lower number takes. */
  readonly rank: (filesystem: Filesystem) => number;
  /** What the filesystem has, after "it has". */
  readonly describe: (filesystem: Filesystem) => string;
  /** The calls that fail. */
  readonly calls: string;
  /** An arbiter stores no content, and the data bricks have a quorum without it. */
  readonly isOfData?: true;
  readonly isOfType?: true;
  readonly endedBy?: string;
}

const [KiB, TiB] = [1024, 1024 ** 4];

/** Btrfs and ZFS have no single device. Like ext4 with a journal for data, they buffer direct I/O that does not fit the sectors. */
function alignmentOf({ sectorBytes = 512, options }: Filesystem): number {
  return options.includes('data=journal') ? 512 : sectorBytes;
}

/** `bytes` has the types with a lower limit than `most`, as mkfs makes them by default. */
function byType(bytes: Readonly<Record<string, number>>, most: number, what: string): Limit {
  const rank = ({ type }: Filesystem): number => bytes[type] ?? most;
  const describe = (each: Filesystem): string =>
    rank(each) < most ? `${each.type} with ${what} of up to ${formatBytes(rank(each))}` : each.type;
  return { rank, describe, calls: `larger ${what}`, isOfData: true, isOfType: true };
}

function unlessMounted(options: readonly string[], what: string): Limit {
  const optionOf = (each: Filesystem) => each.options.find((option) => options.includes(option));
  return {
    rank: (each) => (optionOf(each) === undefined ? 1 : 0),
    describe: (each) => (optionOf(each) === undefined ? what : `the mount option ${optionOf(each)}`),
    calls: 'calls that need them',
  };
}

const limits: readonly Limit[] = [
  {
    rank: (each) => -alignmentOf(each),
    describe: (each) => `sectors of ${alignmentOf(each)} bytes`,
    calls: 'direct I/O in the smaller unit',
    isOfData: true,
    endedBy: bufferOption,
  },
  unlessMounted(['noacl'], 'ACLs'),
  unlessMounted(['nouser_xattr', 'noxattr'], 'extended attributes'),
  unlessMounted(['caseinsensitive'], 'case-sensitive names'),
  byType({ ext3: 4 * KiB, ext4: 4 * KiB, btrfs: 16 * KiB }, 64 * KiB, 'extended attributes'),
  byType({ ext3: 2 * TiB, ext4: 16 * TiB }, Number.POSITIVE_INFINITY, 'files'),
];

/** Why a brick on `filesystem` would refuse I/O that the volume takes, in one sentence; null if it would not. */
export function whyIoDiffers(filesystem: Filesystem | null, need: IoNeed, isArbiter: boolean): string | null {
  if (filesystem === null || !isOptionOn(need, checkOption, true)) return null;
  for (const limit of limits) {
    const { describe, calls, isOfData, endedBy } = limit;
    if ((isArbiter && isOfData) || (endedBy !== undefined && isOptionOn(need, endedBy, false))) continue;
    const other = findOther(filesystem, need, limit, isArbiter);
    if (other === undefined) continue;
    const others = need.ioModel ? `other bricks of ${need.volume} would` : `the bricks of ${need.volume}`;
    const way = endedBy === undefined ? `${checkOption}=off accepts` : `${endedBy}=on prevents`;
    return `it has ${describe(filesystem)}, but ${others} have ${describe(other)}: ${calls} would fail (the volume option ${way} that)`;
  }
  return null;
}

/** One of `filesystems` for each way in which they limit the I/O of a new volume, those that take the most first. */
export function ioModelsOf(filesystems: readonly Filesystem[]): Filesystem[] {
  const compare = (a: Filesystem, b: Filesystem): number =>
    limits.reduce((order, { rank, isOfType }) => order || (isOfType ? 0 : rank(b) - rank(a)), 0);
  return filesystems
    .toSorted(compare)
    .filter((each, at, all) => at === 0 || compare(all[at - 1] ?? each, each) !== 0);
}

/** A subvolume takes what half of its data bricks take, and a volume what all its subvolumes take. Unknown filesystems do not count. */
function findOther(
  own: Filesystem,
  { ioSets, ioModel }: IoNeed,
  { rank, isOfType }: Limit,
  isArbiter: boolean,
) {
  if (ioModel !== undefined) {
    const isAlike = isArbiter ? rank(own) >= rank(ioModel) : rank(own) === rank(ioModel);
    return isOfType || isAlike ? undefined : ioModel;
  }
  let other: Filesystem | undefined;
  for (const bricks of ioSets) {
    const known = bricks.flatMap(({ brick, filesystem }) => (brick.isArbiter ? [] : (filesystem ?? [])));
    const better = known.filter((each) => rank(each) > rank(own));
    if (2 * better.length < known.length) return undefined;
    other ??= better[0];
  }
  return other;
}
