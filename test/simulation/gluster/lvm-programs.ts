// The LVM commands on a simulated machine. Every volume group exists, and has unlimited space.
import { present } from '../../../shared/lib/assert.ts';
import { plainText } from './answer.ts';
import { diskAt } from './block-devices.ts';
import { createDisk, type Disk } from './disk.ts';
import type { Program } from './disk-programs.ts';
import type { Machine } from './machine.ts';

export const lvmPrograms: Readonly<Record<string, Program>> = {
  lvs(machine, args) {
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
    volumeIn(machine, args).deviceBytes = sizeIn(args);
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

function sizeIn(args: readonly string[]): number {
  return Number.parseInt(optionIn(args, 'size'), 10) * 1024 ** 2;
}

function optionIn(args: readonly string[], name: string): string {
  const start = `--${name}=`;
  return present(
    args.find((word) => word.startsWith(start)),
    start,
  ).slice(start.length);
}
