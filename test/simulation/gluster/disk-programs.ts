// The programs that read, format and mount disks on a simulated machine. There are no partitions, so disks are formatted as a whole.
import { assert, present } from '../../../shared/lib/assert.ts';
import { wait } from '../../../shared/runtime/clock.ts';
import { type Answer, plainText } from './answer.ts';
import { diskAt } from './block-devices.ts';
import { type Disk, formatDisk } from './disk.ts';
import { locate, type Machine, makeDirectories, mountOf, writeWhole } from './machine.ts';

/** mkfs.xfs writes its logs and tables before it marks the filesystem as complete. */
const mkfsMs = 2_000;
const never = new Promise<never>(() => undefined);
const unitDirectory = '/etc/systemd/system';

export type Program = (machine: Machine, args: readonly string[]) => Answer | Promise<Answer>;

export const diskPrograms: Readonly<Record<string, Program>> = {
  blockdev: (machine, args) => plainText(`${diskOf(machine, args).deviceBytes}\n`),
  xfs_growfs(machine, args) {
    const { disk } = mountOf(machine, args.at(-1) ?? '');
    if (!args.includes('-n')) disk.sizeBytes = disk.deviceBytes;
    return plainText(
      `data     =                       bsize=4096   blocks=${Math.floor(disk.sizeBytes / 4096)}, imaxpct=25\n`,
    );
  },
  resize2fs(machine, args) {
    const disk = diskOf(machine, args);
    disk.sizeBytes = disk.deviceBytes;
    return plainText('');
  },
  dumpe2fs(machine, args) {
    const blocks = Math.floor(diskOf(machine, args).sizeBytes / 4096);
    return plainText(`Block count:              ${blocks}\nBlock size:               4096\n`);
  },
  wipefs(machine, args) {
    const { type, uuid, state, device } = diskOf(machine, args);
    if (state === 'hanging') return never;
    if (state === 'failed')
      return failure(`wipefs: error: ${device}: probing initialization failed: Input/output error`);
    const signatures = type === null ? [] : [{ type, uuid, label: null }];
    return plainText(`${JSON.stringify({ signatures })}\n`);
  },
  /** Nothing found, because there are no partition tables here. */
  blkid: () => plainText('', 2),
  async 'mkfs.xfs'(machine, args) {
    const disk = diskOf(machine, args);
    if (disk.state === 'hanging') return never;
    if (disk.state !== 'healthy') return failure(`mkfs.xfs: pwrite failed: Input/output error`);
    if (disk.type !== null && !args.includes('-f')) {
      return failure(`mkfs.xfs: ${disk.device} appears to contain an existing filesystem (${disk.type}).`);
    }
    if (machine.mounts.some((mount) => mount.disk === disk)) {
      return failure(`mkfs.xfs: ${disk.device} contains a mounted filesystem`);
    }
    const uuid = present(args.find((word) => word.startsWith('uuid='))?.slice(5), 'the UUID');
    formatDisk(disk, 'xfs', uuid);
    disk.isHalfMade = true;
    const { bootedAt } = machine;
    await wait(machine.clock, mkfsMs);
    if (machine.isOn && machine.bootedAt === bootedAt) disk.isHalfMade = false;
    return plainText('');
  },
  mount: (machine, args) =>
    mountOn(machine, args.at(-1) ?? '', diskAt(machine, args[args.indexOf('--source') + 1] ?? '')),
  /** Only dead disks are unmounted, and for good. */
  umount(machine, args) {
    for (const mounts of [machine.mounts, machine.mountedAtBoot]) {
      const at = mounts.findIndex(({ mountPoint }) => mountPoint === args.at(-1));
      if (at >= 0) mounts.splice(at, 1);
    }
    return plainText('');
  },
  systemctl(machine, args) {
    const [verb, unit = ''] = args.filter((word) => !word.startsWith('--'));
    if (verb === 'daemon-reload' || verb === 'disable') return plainText('');
    if (verb === 'show' || isVolumeUnit(machine, unit)) return volumeUnit(verb, unit);
    const { disk, mountPoint } = unitIn(machine, unit);
    if (verb === 'enable') {
      writeWhole(machine, `${unitDirectory}/local-fs.target.wants/${unit}`, '');
      if (disk && !machine.mountedAtBoot.some((mount) => mount.mountPoint === mountPoint)) {
        machine.mountedAtBoot.push({ mountPoint, disk, isReadOnly: false });
      }
      return plainText('');
    }
    assert(verb === 'start', `the simulated systemctl does not know ${verb}`);
    return mountOn(machine, mountPoint, disk);
  },
};

function mountOn(machine: Machine, mountPoint: string, disk: Disk | null): Answer | Promise<Answer> {
  if (disk?.state === 'hanging') return never;
  if (!disk || disk.isHalfMade || disk.state === 'failed')
    return failure(`mount: ${mountPoint}: can't read superblock`);
  makeDirectories(machine, mountPoint);
  if (!machine.mounts.some((mount) => mount.mountPoint === mountPoint))
    machine.mounts.push({ mountPoint, disk, isReadOnly: false });
  return plainText('');
}

/** Whether the unit mounts a volume. */
function isVolumeUnit(machine: Machine, unit: string): boolean {
  const { node } = locate(machine, `${unitDirectory}/${unit}`);
  return node?.kind === 'file' && /^Type=glusterfs$/m.test(node.text);
}

/** There are no Gluster clients here, so the unit can be written, and mounting fails. */
function volumeUnit(verb: string | undefined, unit: string): Answer {
  if (verb === 'show') return plainText('ActiveState=failed\nJob=0\nResult=exit-code\nTasksCurrent=0\n');
  return verb === 'start'
    ? failure(`Job for ${unit} failed: simulated servers mount no volumes.`)
    : plainText('');
}

/** Returns the disk and mount point of a .mount unit; `disk` is null while no disk has its UUID. */
function unitIn(machine: Machine, unit: string) {
  const { node } = locate(machine, `${unitDirectory}/${unit}`);
  const text = node?.kind === 'file' ? node.text : '';
  const uuid = /^What=UUID=(.+)$/m.exec(text)?.[1];
  const mountPoint = present(/^Where=(.+)$/m.exec(text)?.[1], `a mount point in ${unit}`);
  return { mountPoint, disk: diskAt(machine, `/dev/disk/by-uuid/${uuid}`) };
}

function diskOf(machine: Machine, args: readonly string[]) {
  return present(diskAt(machine, args.at(-1) ?? ''), `the disk ${args.at(-1)} of ${machine.name}`);
}

function failure(stderr: string): Answer {
  return { stdout: '', stderr: `${stderr}\n`, code: 1 };
}
