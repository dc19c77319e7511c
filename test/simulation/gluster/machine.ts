// The machine of one simulated server: disks, mounts, processes, and its current files. The edges of the privileged process and the agent
// use it, and so does glusterd.
import { isWithin } from '../../../shared/lib/mount-table.ts';
import type { Clock } from '../../../shared/runtime/clock.ts';
import {
  createDisk,
  type DirectoryNode,
  type Disk,
  type DiskNode,
  type FileNode,
  losePower,
  makeDirectoryNode,
  makeFileNode,
  setEntry,
  syncNode,
  writeText,
} from './disk.ts';
import { systemError } from './system-error.ts';

export interface FilesystemSpec {
  mountPoint: string;
  sizeBytes: number;
  /** `/dev/vdb` */
  device: string;
  /** `xfs` by default; null is a blank disk, which is not mounted. */
  type?: string | null;
}

export interface MachineMount {
  mountPoint: string;
  disk: Disk;
  isReadOnly: boolean;
}

export interface Process {
  pid: number;
  words: readonly string[];
  /** Clock ticks since boot. */
  startedAt: number;
}

export interface Machine {
  readonly name: string;
  readonly clock: Clock;
  readonly disks: Disk[];
  /** See thin-pool.ts. */
  thinPool?: { dataBytes: number; metadataBytes: number };
  mounts: MachineMount[];
  /** Filesystems that are mounted at each boot. */
  readonly mountedAtBoot: MachineMount[];
  isOn: boolean;
  bootedAt: number;
  hasBootId?: boolean;
  readonly processes: Map<number, Process>;
  nextPid: number;
}

const rootBytes = 20 * 1024 ** 3;

export function createMachine(name: string, specs: readonly FilesystemSpec[], clock: Clock): Machine {
  const root = createDisk({ device: '/dev/vda', deviceId: 0xfd00, sizeBytes: rootBytes, type: 'ext4' });
  const disks = specs.map(({ device, sizeBytes, type = 'xfs' }, index) =>
    createDisk({ device, sizeBytes, type, deviceId: 0xfd10 + 0x10 * index }),
  );
  const machine: Machine = {
    name,
    clock,
    disks: [root, ...disks],
    mounts: [],
    mountedAtBoot: [{ mountPoint: '/', disk: root, isReadOnly: false }],
    isOn: false,
    bootedAt: clock.now(),
    processes: new Map(),
    nextPid: 400,
  };
  specs.forEach(({ mountPoint, type = 'xfs' }, index) => {
    if (type !== null)
      machine.mountedAtBoot.push({ mountPoint, disk: disks[index] as Disk, isReadOnly: false });
  });
  bootMachine(machine);
  for (const path of ['/etc/mortar', '/srv', '/var/lib']) {
    makePath(machine, machine.mountedAtBoot[0] as MachineMount, path);
  }
  return machine;
}

/** Mounts the filesystems that are mounted at boot, with an empty /run, and creates missing mount points. */
export function bootMachine(machine: Machine): void {
  const run = createDisk({ device: 'tmpfs', deviceId: 0x18, sizeBytes: 1024 ** 3, type: 'tmpfs' });
  machine.isOn = true;
  machine.bootedAt = machine.clock.now();
  machine.mounts = [
    ...machine.mountedAtBoot.map((mount) => ({ ...mount })),
    { mountPoint: '/run', disk: run, isReadOnly: false },
  ];
  const [root] = machine.mountedAtBoot;
  // systemd creates a missing mount point (systemd.mount(5), Where=).
  for (const { mountPoint } of machine.mountedAtBoot) if (root) makePath(machine, root, mountPoint);
}

/** Simulates a power failure: processes, mounts and unsynced data are lost. */
export function cutPower(machine: Machine, random: () => number): void {
  machine.isOn = false;
  machine.processes.clear();
  machine.mounts = [];
  for (const disk of machine.disks) losePower(disk, random);
}

export function startProcess(machine: Machine, words: readonly string[]): Process {
  const ticks = Math.floor((machine.clock.now() - machine.bootedAt) / 10);
  const process = { pid: machine.nextPid++, words, startedAt: ticks + 1 };
  machine.processes.set(process.pid, process);
  return process;
}

export interface ResolvedPath {
  mount: MachineMount;
  /** Null for the mount's own root. */
  parent: DirectoryNode | null;
  name: string;
  node: DiskNode | null;
}

/** Resolves `path`. Throws ENOENT if a directory in the path is missing, ENOTDIR, or EIO for a failed disk. */
export function locate(machine: Machine, path: string): ResolvedPath {
  const mount = mountOf(machine, path);
  if (mount.disk.state === 'failed') throw systemError('EIO', path);
  const parts = path.slice(mount.mountPoint.length).split('/').filter(Boolean);
  let parent: DirectoryNode | null = null;
  let node: DiskNode | null = mount.disk.root;
  for (const [index, part] of parts.entries()) {
    if (node === null) throw systemError('ENOENT', path);
    if (node.kind !== 'directory') throw systemError('ENOTDIR', path);
    parent = node;
    node = parent.entries.get(part) ?? null;
    if (node === null && index < parts.length - 1) throw systemError('ENOENT', path);
  }
  return { mount, parent, name: parts.at(-1) ?? '', node };
}

export function mountOf(machine: Machine, path: string): MachineMount {
  let found: MachineMount | null = null;
  for (const mount of machine.mounts) {
    if (isWithin(path, mount.mountPoint) && mount.mountPoint.length >= (found?.mountPoint.length ?? 0))
      found = mount;
  }
  if (found === null) throw systemError('EIO', path);
  return found;
}

/** Returns the directory at `path`; null if it does not exist or its disk does not respond. */
export function directoryAt(
  machine: Machine,
  path: string,
): { mount: MachineMount; node: DirectoryNode } | null {
  try {
    const { mount, node } = locate(machine, path);
    return node?.kind === 'directory' ? { mount, node } : null;
  } catch {
    return null;
  }
}

/** Throws EROFS, ENOSPC or EIO if `mount` cannot be written to. */
export function mustWrite({ disk, isReadOnly }: MachineMount, path: string): void {
  if (isReadOnly || disk.state === 'read-only') throw systemError('EROFS', path);
  if (disk.sizeBytes - disk.otherBytes - disk.dataBytes <= 0) throw systemError('ENOSPC', path);
}

/** Creates a directory with its parents and syncs it at once, for glusterd and for test setups. */
export function makeDirectories(machine: Machine, path: string): DirectoryNode {
  return makePath(machine, mountOf(machine, path), path);
}

function makePath(machine: Machine, { mountPoint, disk }: MachineMount, path: string): DirectoryNode {
  let node = disk.root;
  for (const part of path.slice(mountPoint.length).split('/').filter(Boolean)) {
    const found = node.entries.get(part);
    const next = found?.kind === 'directory' ? found : makeDirectoryNode(disk, 0o755, machine.clock.now());
    if (next !== found) setEntry(disk, node, part, next, machine.clock.now());
    node = next;
  }
  syncNode(disk, node);
  return node;
}

/** Replaces the whole file at `path` and syncs it at once. Throws ENOSPC, EROFS or EIO. */
export function writeWhole(machine: Machine, path: string, text: string): void {
  const mount = mountOf(machine, path);
  mustWrite(mount, path);
  const directory = makePath(machine, mount, path.slice(0, path.lastIndexOf('/')) || '/');
  const file: FileNode = makeFileNode(mount.disk, 0o600, machine.clock.now());
  writeText(mount.disk, file, text, machine.clock.now());
  setEntry(mount.disk, directory, path.slice(path.lastIndexOf('/') + 1), file, machine.clock.now());
  syncNode(mount.disk, file);
}

/** Deletes a file or a whole directory and syncs at once; a missing one is not an error. */
export function removeWhole(machine: Machine, path: string): void {
  const found = directoryAt(machine, path.slice(0, path.lastIndexOf('/')) || '/');
  const name = path.slice(path.lastIndexOf('/') + 1);
  if (!found?.node.entries.has(name)) return;
  setEntry(found.mount.disk, found.node, name, null, machine.clock.now());
  syncNode(found.mount.disk, found.node);
}
