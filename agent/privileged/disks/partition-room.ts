// The unused space after a partition, and the enlargement into it. The start of a partition never changes, so no data moves.
import { basename, dirname } from 'node:path';
import { MortarError } from '../../../shared/lib/errors.ts';
import { leastGainBytes } from '../../../shared/model/report/layer.ts';
import { limits, outputOf, type StackEdges, sysNumber } from './read-stack.ts';

/** Both sysfs and partx count in these, whatever the sector size of the disk is. */
const sectorBytes = 512;
const mebibyte = 1024 ** 2;
const extendedTypes = ['0x5', '0xf', '0x85'];

interface Span {
  readonly index: number;
  readonly start: number;
  readonly end: number;
}

export interface PartitionRoom {
  readonly disk: string;
  readonly own: Span;
  /** The extended partition around a logical one. */
  readonly outer: Span | undefined;
  readonly blockBytes: number;
  /** The largest size that it can have. */
  readonly sizeBytes: number;
}

/** `directory` is that of the partition in sysfs. Null if it cannot grow on a disk of `diskBytes`. */
export async function readPartitionRoom(
  directory: string,
  diskBytes: number,
  edges: StackEdges,
): Promise<PartitionRoom | null> {
  const read = (name: string) => sysNumber(`${directory}/${name}`, edges);
  const [index, start] = [await read('partition'), (await read('start')) * sectorBytes];
  if (diskBytes - start - (await read('size')) * sectorBytes < leastGainBytes) return null;
  const disk = `/dev/${basename(dirname(directory))}`;
  const blockBytes = await sysNumber(`${dirname(directory)}/queue/logical_block_size`, edges);
  // The kernel does not know all partitions of the table, nor the size of an extended one.
  const columns = '--output=NR,START,SECTORS,SCHEME,TYPE';
  const text = await outputOf('/usr/bin/partx', ['--raw', '--noheadings', columns, disk], edges);
  const table = [...text.matchAll(/^(\d+) (\d+) (\d+) (gpt|dos) (\S+)$/gm)].map(
    ([, number, first, sectors, scheme, type = '']) => ({
      index: Number(number),
      start: Number(first) * sectorBytes,
      end: (Number(first) + Number(sectors)) * sectorBytes,
      isDos: scheme === 'dos',
      isExtended: extendedTypes.includes(type),
    }),
  );
  const own = table.find((each) => each.index === index && each.start === start);
  if (own === undefined || blockBytes === 0) return null;
  const outer = table.find((each) => each.isExtended && each.start < start && start < each.end);
  // A partition that was deleted from the table can still be in use.
  const siblings = (await edges.filesystem.readdir(dirname(directory))).filter((name) =>
    name.startsWith(basename(disk)),
  );
  const starts = await Promise.all(
    siblings.map((name) => sysNumber(`${dirname(directory)}/${name}/start`, edges)),
  );
  const later = [...table.map((each) => each.start), ...starts.map((first) => first * sectorBytes)].filter(
    (first) => first > start,
  );
  // The record of the next logical partition can be anywhere before it.
  if (outer !== undefined && later.some((first) => first < outer.end)) return null;
  // The last mebibyte is for the second copy of a GPT. The other table counts sectors in 32 bits.
  const ends = [diskBytes - mebibyte, own.isDos ? (2 ** 32 - 1) * blockBytes : Number.POSITIVE_INFINITY];
  const end = Math.min(...ends, ...later);
  return { disk, own, outer, blockBytes, sizeBytes: Math.floor((end - start) / mebibyte) * mebibyte };
}

/** After a crash between the table and the kernel, the next attempt only tells the kernel. */
export async function growPartition(
  { disk, own, outer, blockBytes }: PartitionRoom,
  sizeBytes: number,
  edges: StackEdges,
): Promise<void> {
  const end = own.start + sizeBytes;
  // The content of a partition outlasts its entry. It would begin at once, at the next mebibyte, or after the record of a logical one.
  const aligned = Math.ceil(own.end / mebibyte) * mebibyte;
  for (const from of new Set([own.end, aligned, aligned + mebibyte]))
    if (from < end) await requireUnused(disk, from, end, edges);
  const options = [
    '--quiet',
    '--lock',
    '--no-reread',
    '--no-tell-kernel',
    '--wipe=never',
    '--wipe-partitions=never',
  ];
  for (const span of [outer, own]) {
    if (span === undefined || span.end >= end) continue;
    const input = `${span.start / blockBytes},${Math.floor((end - span.start) / blockBytes)}\n`;
    await outputOf('/usr/sbin/sfdisk', [...options, '-N', `${span.index}`, disk], edges, input);
  }
  await outputOf('/usr/bin/partx', ['--update', `--nr=${own.index}`, disk], edges);
}

async function requireUnused(disk: string, from: number, to: number, edges: StackEdges): Promise<void> {
  const args = [
    '--probe',
    `--offset=${from}`,
    `--size=${to - from}`,
    '--match-tag=TYPE',
    '--output=value',
    disk,
  ];
  const { code, stdout } = await edges.runCommand({ file: '/usr/sbin/blkid', args, ...limits });
  if (code === 2 || (code === 0 && stdout.trim() === '')) return;
  throw new MortarError(
    'order-refused',
    `the space after the partition is not provably unused: ${disk} has ${stdout.trim() || 'unknown content'} at byte ${from}`,
  );
}
