// The LVM commands on a simulated machine. Every volume group exists, and has unlimited space.
import { present } from '../../../shared/lib/assert.ts';
import { plainText } from './answer.ts';
import { diskAt } from './block-devices.ts';
import { createDisk, type Disk } from './disk.ts';
import type { Program } from './disk-programs.ts';
import type { Machine } from './machine.ts';
import { thinPoolPrograms } from './thin-pool.ts';

export const lvmPrograms: Readonly<Record<string, Program>> = {
  ...thinPoolPrograms,
  lvs(machine, args) {
    const pool = poolIn(machine, args);
    if (pool) return plainText(`  thin-pool ${pool.dataBytes} ${pool.metadataBytes}\n`);
    const name = optionIn(args, 'select').replace('lv_name=', '');
    const disk = diskAt(machine, deviceOf(`${args.at(-1)}/${name}`));
    return plainText(disk === null ? '' : `  ${disk.deviceBytes}\n`);
  },
  lvcreate({ disks }, args) {
    const device = deviceOf(`${args.at(-1)}/${optionIn(args, 'name')}`);
    const deviceId = Math.max(...disks.map((disk) => disk.deviceId)) + 0x10;
    disks.push(createDisk({ device, deviceId, sizeBytes: sizeIn(args), type: null }));
    return plainText('');
  },
  lvextend(machine, args) {
    const pool = poolIn(machine, args);
    if (pool === undefined) volumeIn(machine, args).deviceBytes = sizeIn(args);
    else if (args[0]?.startsWith('--size=')) pool.dataBytes = sizeIn(args);
    else pool.metadataBytes = sizeIn(args, 'poolmetadatasize');
    return plainText('');
  },
  lvremove(machine, args) {
    machine.disks.splice(machine.disks.indexOf(volumeIn(machine, args)), 1);
    return plainText('');
  },
};

/** Returns the device of `GROUP/NAME`. Device mapper doubles the hyphens in both names. */
function deviceOf(target: string): string {
  return `/dev/dm-name-${target.replaceAll('-', '--').replace('/', '-')}`;
}

function volumeIn(machine: Machine, args: readonly string[]): Disk {
  const target = args.at(-1) ?? '';
  return present(diskAt(machine, deviceOf(target)), `the logical volume ${target}`);
}

function poolIn({ thinPool }: Machine, args: readonly string[]): Machine['thinPool'] {
  return args.at(-1) === 'data/pool' ? thinPool : undefined;
}

function sizeIn(args: readonly string[], option = 'size'): number {
  return Number.parseInt(optionIn(args, option), 10) * 1024 ** 2;
}

function optionIn(args: readonly string[], name: string): string {
  const start = `--${name}=`;
  return present(
    args.find((word) => word.startsWith(start)),
    start,
  ).slice(start.length);
}
