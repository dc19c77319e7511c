// The brick disks: sparse files behind loop devices, which the server sees as /dev/vdb, /dev/vdc, … The kernel knows the backing file of
// each loop device, so no record of them is needed.
import {
  closeSync,
  existsSync,
  ftruncateSync,
  mkdirSync,
  openSync,
  readdirSync,
  readFileSync,
  statSync,
  truncateSync,
} from 'node:fs';
import { basename, join } from 'node:path';
import { present } from '../../../../shared/lib/assert.ts';
import { MortarError, systemCodeOf } from '../../../../shared/lib/errors.ts';
import { mustRunSync, runCommandSync } from '../host/run-command.ts';
import { waitUntilSync } from '../wait.ts';

/** The kernel appends " (deleted)" to the path of a deleted file. */
type LoopDevice = { device: string; file: string };

/** Returns the path of disk `n` (from 1) inside its server. */
export function diskPath(n: number): string {
  return `/dev/vd${String.fromCharCode('a'.charCodeAt(0) + n)}`;
}

/** Returns the file behind disk `n` of the server with this directory. */
export function diskFile(directory: string, n: number): string {
  return join(directory, 'disks', `disk${n}.img`);
}

/** Creates (the first time) and attaches the disks of the server with this directory. Returns their loop devices in order. */
export function attachDisks(directory: string, disks: number, sizeBytes: number): string[] {
  const files = Array.from({ length: disks }, (_, index) => diskFile(directory, index + 1));
  return attachFiles(directory, files, sizeBytes);
}

/** The same for the disk of a small root filesystem. */
export function attachRootDisk(directory: string, sizeBytes: number): string {
  return present(attachFiles(directory, [join(directory, 'disks/root.img')], sizeBytes)[0], 'the root disk');
}

function attachFiles(directory: string, files: readonly string[], sizeBytes: number): string[] {
  mkdirSync(join(directory, 'disks'), { recursive: true });
  const attached = loopDevicesUnder(directory);
  return files.map((file) => {
    if (!existsSync(file)) createSparseFile(file, sizeBytes);
    const device = attached.find((loop) => loop.file === file)?.device;
    return device ?? mustRunSync(['losetup', '--find', '--show', '--partscan', file]).trim();
  });
}

/** Enlarges disk `n` (from 1) of the server with this directory, as a hypervisor does with a virtual disk in use. */
export function growDisk(directory: string, n: number, sizeBytes: number): void {
  const file = diskFile(directory, n);
  const loop = loopDevicesUnder(directory).find((candidate) => candidate.file === file);
  if (loop === undefined) throw new MortarError('not-found', `${file} is not attached`);
  truncateSync(file, sizeBytes);
  mustRunSync(['losetup', '--set-capacity', loop.device]);
}

/** Detaches every loop device whose file is under `directory`, and waits until the kernel has released them. */
export function detachDisksUnder(directory: string): void {
  const loops = loopDevicesUnder(directory);
  for (const { device } of loops) runCommandSync(['losetup', '--detach', device]);
  // If a filesystem was mounted on one, the kernel writes its data first and then detaches the device.
  if (!waitUntilSync(() => loops.every(({ device, file }) => backingFile(device) !== file), 10_000)) {
    throw new MortarError('conflict', `a loop device of ${directory} is still in use; see: losetup --list`);
  }
}

export function createSparseFile(file: string, sizeBytes: number): void {
  const descriptor = openSync(file, 'w', 0o600);
  ftruncateSync(descriptor, sizeBytes);
  closeSync(descriptor);
}

/** Returns the attached loop devices whose file is or was under `directory`. */
export function loopDevicesUnder(directory: string): LoopDevice[] {
  return readdirSync('/sys/block')
    .filter((name) => name.startsWith('loop'))
    .map((name) => ({ device: `/dev/${name}`, file: backingFile(name) }))
    .filter(({ file }) => file.startsWith(join(directory, '/')))
    .filter((loop) => loop.file.endsWith(' (deleted)') || isSameFile(loop));
}

/** The path does not prove it, because a lab in a chroot or container has the same paths. */
function isSameFile({ device, file }: LoopDevice): boolean {
  const inode = runCommandSync(['losetup', '--noheadings', '--output=BACK-INO', device]).stdout.trim();
  return inode === statSync(file, { bigint: true, throwIfNoEntry: false })?.ino.toString();
}

/** Returns '' if the device is not attached. */
function backingFile(device: string): string {
  try {
    return readFileSync(`/sys/block/${basename(device)}/loop/backing_file`, 'utf8').trimEnd();
  } catch (error) {
    // ENODEV: another lab has detached it between opening and reading.
    if (['ENOENT', 'ENODEV'].includes(systemCodeOf(error) ?? '')) return '';
    throw error;
  }
}
