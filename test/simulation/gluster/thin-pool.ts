// The thin pool data/pool of a simulated machine, which holds its first disk: its files in /sys, and its programs. The blocks of deleted
// files return to it at once.
import { plainText } from './answer.ts';
import { deviceNumberOf } from './block-devices.ts';
import type { Program } from './disk-programs.ts';
import type { Machine } from './machine.ts';

const MiB = 1024 ** 2;
/** By their numbers, from dm-0. */
const mappedNames = ['data-pool_tmeta', 'data-pool_tdata', 'data-pool-tpool', 'data-brick'];

export const thinHolders: Readonly<Record<string, string[]>> = {
  '/sys/block/dm-1/holders': ['dm-2'],
  '/sys/block/dm-2/holders': ['dm-3'],
  '/sys/block/dm-3/holders': [],
};

export const thinPoolPrograms: Readonly<Record<string, Program>> = {
  dmsetup(machine) {
    const { dataBytes = 0, metadataBytes = 0 } = machine.thinPool ?? {};
    const fill = `100/${metadataBytes / 4096} ${Math.min(usedChunks(machine), dataBytes / MiB)}/${dataBytes / MiB}`;
    return plainText(
      `data-pool-tpool: 0 ${dataBytes / 512} thin-pool 1 ${fill} - rw discard_passdown queue_if_no_space - 256 \n`,
    );
  },
  vgs: () => plainText(`  data ${1024 ** 4} ${4 * MiB}\n`),
  fstrim: () => plainText(''),
};

/** The lines of /proc/partitions. */
export function thinPartitionsOf({ thinPool, disks }: Machine): string {
  if (thinPool === undefined) return '';
  const numbers = ['252:0', '252:1', '252:2', deviceNumberOf(disks[1]?.deviceId ?? 0)];
  return numbers
    .map((number, at) => `${number.replace(':', ' ')} ${thinPool.dataBytes / 1024} dm-${at}\n`)
    .join('');
}

export function readThinText(machine: Machine, path: string): string | null {
  if (path === '/sys/block/dm-0/stat') return `0 0 0 0 ${usedChunks(machine)}\n`;
  return mappedNames[Number(/^\/sys\/block\/dm-(\d)\/dm\/name$/.exec(path)?.[1])] ?? null;
}

/** Infinite without a pool. */
export function thinFreeBytes(machine: Machine): number {
  return (machine.thinPool?.dataBytes ?? Number.POSITIVE_INFINITY) - usedChunks(machine) * MiB;
}

function usedChunks({ disks: [, disk] }: Machine): number {
  return Math.ceil(((disk?.dataBytes ?? 0) + (disk?.otherBytes ?? 0)) / MiB);
}
