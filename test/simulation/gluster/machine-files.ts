// The agent's `Files` edge on a simulated machine, from which observers read disks, mounts and /proc.
import type { Files } from '../../../agent/observe/files.ts';
import { freeBytesOf } from './disk.ts';
import { readKernelText } from './kernel-text.ts';
import { locate, type Machine, mountOf } from './machine.ts';
import { isAnswering, namesIn } from './machine-filesystem.ts';
import { systemError } from './system-error.ts';
import { thinHolders } from './thin-pool.ts';

/** XFS creates inodes on demand; this is more than any simulation uses. */
const inodes = 1_000_000;

export function createMachineFiles(machine: Machine): Files {
  const act = <T>(path: string, work: () => T): Promise<T> =>
    isAnswering(machine, path)
      ? new Promise((resolve) => resolve(work()))
      : new Promise<never>(() => undefined);
  return {
    readKernelText: (path) => (machine.isOn ? readKernelText(machine, path) : null),
    hasKernelFile: (path) => machine.isOn && readKernelText(machine, path) !== null,
    readText: (path) =>
      act(path, () => {
        const text = readKernelText(machine, path);
        if (text !== null) return text;
        const { node } = locate(machine, path);
        if (node?.kind !== 'file') throw systemError(node === null ? 'ENOENT' : 'EISDIR', path);
        return node.text;
      }),
    statfs: (path) =>
      act(path, () => {
        locate(machine, path);
        const { disk } = mountOf(machine, path);
        const { sizeBytes } = disk;
        return {
          ...{ sizeBytes, freeBytes: freeBytesOf(disk), rootFreeBytes: 0 },
          ...{ inodes, inodesFree: inodes / 2 },
        };
      }),
    stat: (path) =>
      act(path, () => {
        try {
          const { mount, node } = locate(machine, path);
          if (node === null) return null;
          const isDirectory = node.kind === 'directory';
          return { isDirectory, device: mount.disk.deviceId, modifiedAt: node.modifiedAt };
        } catch (error) {
          if (error instanceof Error && 'code' in error && error.code === 'ENOENT') return null;
          throw error;
        }
      }),
    list: (path, limit) => act(path, () => thinHolders[path] ?? namesIn(machine, path).slice(0, limit)),
  };
}
