// Finds a filesystem whose first superblock is destroyed, by the copies from which its checker restores it. wipefs erases only the magic
// number, so a superblock that lacks nothing else shows that an operator has given the disk up.
import type { Devices } from './devices.ts';
import type { BlockDevice } from './find-block-device.ts';

interface Format {
  readonly name: string;
  readonly checker: string;
  /** The place of the first superblock in the filesystem. */
  readonly firstAt: number;
  readonly magic: Buffer;
  readonly magicAt: number;
  /** Whether the other fields fit together. */
  isPlausible(superblock: Buffer): boolean;
  /** The places of the copies, which may be off by `slackBytes`. */
  copiesIn(sizeBytes: number): number[];
  readonly slackBytes: number;
}

const [kib, mib] = [1024, 1024 ** 2];
const sectorBytes = 512;
/** On the whole disk, and in its first partition or logical volume. */
const starts = [0, mib];

const formats: readonly Format[] = [
  {
    name: 'ext4',
    checker: 'e2fsck',
    firstAt: kib,
    magic: Buffer.from([0x53, 0xef]),
    magicAt: 56,
    isPlausible: (block) => block.readUInt32LE(32) === 8 * kib * 2 ** block.readUInt32LE(24),
    // These groups have one, with blocks of 1, 2 or 4 KiB.
    copiesIn: () =>
      [1, 3, 9, 27].flatMap((group) => [8 * mib * group + kib, 32 * mib * group, 128 * mib * group]),
    slackBytes: 0,
  },
  {
    name: 'XFS',
    checker: 'xfs_repair',
    firstAt: 0,
    magic: Buffer.from('XFSB'),
    magicAt: 0,
    isPlausible: (block) => block.readUInt32BE(4) === 2 ** block.readUInt8(120),
    // Each allocation group has one. An even number of groups has one in the middle, and none is larger than 1 TiB.
    copiesIn: (sizeBytes) => [sizeBytes / 2, sizeBytes / 4, sizeBytes / 32, mib * mib],
    slackBytes: mib,
  },
  {
    name: 'btrfs',
    checker: 'btrfs rescue super-recover',
    firstAt: 64 * kib,
    magic: Buffer.from('_BHRfS_M'),
    magicAt: 64,
    isPlausible: (block) => [64 * kib, 64 * mib, 256 * kib * mib].includes(Number(block.readBigUInt64LE(48))),
    copiesIn: () => [64 * mib, 256 * kib * mib],
    slackBytes: 0,
  },
];

/** For a disk without signatures. Null if it has no damaged filesystem. */
export async function findRemains(
  { path, sizeBytes }: Pick<BlockDevice, 'path' | 'sizeBytes'>,
  devices: Devices,
): Promise<Pick<Format, 'name' | 'checker'> | null> {
  /** Whether a superblock at `place` has one of `magics`. */
  async function has(format: Format, place: number, slack: number, magics: Buffer[]): Promise<boolean> {
    const from = Math.max(0, Math.floor((place - slack) / sectorBytes) * sectorBytes);
    if (from >= sizeBytes) return false;
    const bytes = await devices.read(path, from, 2 * slack + sectorBytes);
    for (let at = 0; at + sectorBytes <= bytes.length; at += sectorBytes) {
      const block = bytes.subarray(at, at + sectorBytes);
      const magic = block.subarray(format.magicAt, format.magicAt + format.magic.length);
      if (magics.some((each) => each.equals(magic)) && format.isPlausible(block)) return true;
    }
    return false;
  }

  for (const start of starts) {
    for (const format of formats)
      if (await has(format, start + format.firstAt, 0, [format.magic, Buffer.alloc(format.magic.length)]))
        return null;
  }
  for (const start of starts)
    for (const format of formats)
      for (const place of format.copiesIn(sizeBytes - start))
        if (await has(format, start + place, format.slackBytes, [format.magic])) return format;
  return null;
}
