// The `Filesystem` edge on a simulated machine. Each call takes effect at once and returns in the next turn. On a hanging disk or a machine
// without power it never returns.
import { isUtf8 } from 'node:buffer';
import type { FileStats, Filesystem, OpenFile } from '../../../shared/runtime/filesystem.ts';
import { deviceNamesIn, realDevicePath } from './block-devices.ts';
import {
  type DiskNode,
  makeDirectoryNode,
  makeFileNode,
  moveEntry,
  setEntry,
  syncNode,
  writeText,
} from './disk.ts';
import { readKernelText } from './kernel-text.ts';
import { locate, type Machine, mountOf, mustWrite, type ResolvedPath } from './machine.ts';
import { systemError } from './system-error.ts';

/** Returns the files of `machine`; `randomName` must return a new name for each call. */
export function createMachineFilesystem(machine: Machine, randomName: () => string): Filesystem {
  const now = () => machine.clock.now();
  const act = <T>(path: string, work: () => T): Promise<T> =>
    isAnswering(machine, path)
      ? new Promise((resolve) => resolve(work()))
      : new Promise<never>(() => undefined);

  function open(path: string, flags: 'r' | 'wx' | 'a', mode = 0o666): Promise<OpenFile> {
    return act(path, () => {
      const kernelText = readKernelText(machine, path);
      if (kernelText !== null) return openText(kernelText);
      const place = locate(machine, path);
      if (flags === 'wx' && place.node !== null) throw systemError('EEXIST', path);
      if (flags === 'r') return openNode(path, mustExist(place, path), place);
      mustWrite(place.mount, path);
      if (place.node === null)
        place.node = addNode(place, makeFileNode(place.mount.disk, mode, now()), now());
      return openNode(path, place.node, place);
    });
  }

  function openNode(path: string, node: DiskNode, { mount }: ResolvedPath): OpenFile {
    const { disk } = mount;
    const append = (text: string) =>
      act(path, () => {
        mustWrite(mount, path);
        if (node.kind !== 'file') throw systemError('EISDIR', path);
        writeText(disk, node, node.text + text, now());
      });
    const sync = () =>
      act(path, () => {
        if (disk.state === 'failed') throw systemError('EIO', path);
        syncNode(disk, node);
      });
    let position = 0;
    return {
      read: (buffer, offset, length) =>
        act(path, () => {
          if (node.kind !== 'file') throw systemError('EISDIR', path);
          const bytesRead = bytesOf(node.text).copy(buffer, offset, position, position + length);
          position += bytesRead;
          return { bytesRead, buffer };
        }),
      writeFile: (given) => append(typeof given === 'string' ? given : textOf(given)),
      appendFile: append,
      chmod: (mode) =>
        act(path, () => {
          node.mode = (node.mode & ~0o7777) | mode;
        }),
      sync,
      datasync: sync,
      close: async () => undefined,
    };
  }

  return {
    open,
    lstat: (path) =>
      act(path, () => {
        const place = locate(machine, path);
        return statsOf(mustExist(place, path), place);
      }),
    realpath: (path) =>
      act(path, () => {
        const device = realDevicePath(machine, path);
        if (device !== null) return device;
        mustExist(locate(machine, path), path);
        return path;
      }),
    readdir: (path) => act(path, () => namesIn(machine, path)),
    opendir: (path) =>
      act(path, () => {
        const names = namesIn(machine, path);
        return (async function* () {
          for (const name of names) yield { name };
        })();
      }),
    mkdir: (path, { mode, recursive = false }) =>
      act(path, () => {
        const missing: string[] = [];
        for (let at = path; recursive && at !== '/' && !exists(machine, at); at = parentOf(at))
          missing.unshift(at);
        if (!recursive) missing.push(path);
        for (const each of missing) {
          const place = locate(machine, each);
          if (place.node !== null) throw systemError('EEXIST', each);
          mustWrite(place.mount, each);
          addNode(place, makeDirectoryNode(place.mount.disk, mode & ~0o022, now()), now());
        }
      }),
    rename: (from, to) =>
      act(from, () => {
        const [source, target] = [locate(machine, from), locate(machine, to)];
        mustExist(source, from);
        mustWrite(source.mount, from);
        if (source.mount.disk !== target.mount.disk) throw systemError('EXDEV', from);
        moveEntry(source.mount.disk, entryOf(source, from), entryOf(target, to), now());
      }),
    rmdir: (path) =>
      act(path, () => {
        const place = locate(machine, path);
        const node = mustExist(place, path);
        if (node.kind !== 'directory') throw systemError('ENOTDIR', path);
        if (place.parent === null) throw systemError('EBUSY', path);
        if (node.entries.size > 0 || node.data.size > 0) throw systemError('ENOTEMPTY', path);
        mustWrite(place.mount, path);
        setEntry(place.mount.disk, place.parent, place.name, null, now());
      }),
    rm: (path, { recursive = false }) =>
      act(path, () => {
        if (!exists(machine, path)) return;
        const place = locate(machine, path);
        if (place.node?.kind === 'directory' && !recursive) throw systemError('EISDIR', path);
        mustWrite(place.mount, path);
        const { directory, name } = entryOf(place, path);
        setEntry(place.mount.disk, directory, name, null, now());
      }),
    randomName,
  };
}

/** Whether calls for `path` would return at all. */
export function isAnswering(machine: Machine, path: string): boolean {
  return machine.isOn && mountOf(machine, path).disk.state !== 'hanging';
}

/** Returns the names in a directory, sorted. */
export function namesIn(machine: Machine, path: string): string[] {
  const devices = deviceNamesIn(machine, path);
  if (devices !== null) return devices;
  const node = mustExist(locate(machine, path), path);
  if (node.kind !== 'directory') throw systemError('ENOTDIR', path);
  const files = node.data.size > 0 ? ['files'] : [];
  return [...node.entries.keys(), ...files].sort();
}

function openText(text: string): OpenFile {
  let rest = Buffer.from(text);
  const refuse = () => Promise.reject(systemError('EACCES', '/proc'));
  return {
    async read(buffer, offset, length) {
      const bytesRead = rest.copy(buffer, offset, 0, length);
      rest = rest.subarray(bytesRead);
      return { bytesRead, buffer };
    },
    writeFile: refuse,
    appendFile: refuse,
    chmod: refuse,
    sync: refuse,
    datasync: refuse,
    close: async () => undefined,
  };
}

function mustExist({ node }: ResolvedPath, path: string): DiskNode {
  if (node === null) throw systemError('ENOENT', path);
  return node;
}

function exists(machine: Machine, path: string): boolean {
  try {
    return locate(machine, path).node !== null;
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'ENOENT') return false;
    throw error;
  }
}

function addNode<T extends DiskNode>(place: ResolvedPath, node: T, now: number): T {
  if (place.parent === null) throw systemError('EEXIST', place.name);
  setEntry(place.mount.disk, place.parent, place.name, node, now);
  return node;
}

function entryOf({ parent, name }: ResolvedPath, path: string) {
  if (parent === null) throw systemError('EBUSY', path);
  return { directory: parent, name };
}

function parentOf(path: string): string {
  return path.slice(0, path.lastIndexOf('/')) || '/';
}

/** All files belong to the current user, as they belong to root on a server. */
function statsOf(node: DiskNode, { mount }: ResolvedPath): FileStats {
  return {
    isDirectory: () => node.kind === 'directory',
    isSymbolicLink: () => false,
    dev: mount.disk.deviceId,
    uid: process.getuid?.() ?? 0,
    mode: node.mode,
  };
}

/** Files are stored as text. In a binary file, each byte is the low half of a character for private use. */
function textOf(bytes: Uint8Array): string {
  if (isUtf8(bytes)) return Buffer.from(bytes).toString('utf8');
  return Array.from(bytes, (byte) => String.fromCharCode(0xf700 + byte)).join('');
}

function bytesOf(text: string): Buffer {
  return Buffer.from(text, /^[\uf700-\uf7ff]/.test(text) ? 'latin1' : 'utf8');
}
