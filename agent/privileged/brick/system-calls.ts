// The calls of Linux that Node lacks. With getfattr, a listing would cost twice as much. Names are strings with one letter for each byte.
// A call throws an error with the `code` of its errno, as those of Node do.
import { closeSync, constants, openSync } from 'node:fs';
import { getSystemErrorMessage, getSystemErrorName } from 'node:util';
import koffi from 'koffi';
import { systemCodeOf } from '../../../shared/lib/errors.ts';
import type { Status } from './entry.ts';

/** O_PATH: it also opens links, and neither waits for a pipe nor touches a device. */
export const pathOnly = 0o10000000;
export const forListing = constants.O_RDONLY | constants.O_DIRECTORY | constants.O_NOATIME;
/** AT_FDCWD */
export const workingDirectory = -100;

const libc = koffi.load('libc.so.6');
const c = {
  openat: libc.func('int openat(int, void *, int)'),
  statx: libc.func('int statx(int, void *, int, uint32_t, void *)'),
  fchdir: libc.func('int fchdir(int)'),
  getdents: libc.func('long getdents64(int, void *, size_t)'),
  lseek: libc.func('int64_t lseek(int, int64_t, int)'),
  readlinkat: libc.func('long readlinkat(int, void *, void *, size_t)'),
  listxattr: libc.func('long listxattr(void *, void *, size_t)'),
  llistxattr: libc.func('long llistxattr(void *, void *, size_t)'),
  getxattr: libc.func('long getxattr(void *, void *, void *, size_t)'),
  lgetxattr: libc.func('long lgetxattr(void *, void *, void *, size_t)'),
  setxattr: libc.func('int setxattr(void *, void *, void *, size_t, int)'),
  removexattr: libc.func('int removexattr(void *, void *)'),
  unlinkat: libc.func('int unlinkat(int, void *, int)'),
  utimensat: libc.func('int utimensat(int, void *, void *, int)'),
  syncfs: libc.func('int syncfs(int)'),
  flock: libc.func('int flock(int, int)'),
  fcntl: libc.func('int fcntl(int, int, void *)'),
};

const closeOnExec = 0o2000000;
/** AT_REMOVEDIR */
const asDirectory = 0x200;
/** AT_SYMLINK_NOFOLLOW, AT_NO_AUTOMOUNT and AT_EMPTY_PATH */
const statusFlags = 0x100 | 0x800 | 0x1000;
const basicStatus = 0x7ff;
/** The kernel allocates as much as it is offered for an attribute, so the first attempt is small. */
const [usualBytes, mostBytes] = [512, 65_536];
const [path, key, answer] = [Buffer.alloc(4097), Buffer.alloc(257), Buffer.alloc(mostBytes)];
const [asPath, asKey] = [writerTo(path), writerTo(key)];
const numbers = new DataView(answer.buffer, answer.byteOffset);

export interface Listed {
  readonly name: string;
  /** Also true if the filesystem does not tell. */
  readonly mayBeDirectory: boolean;
  /** Where the listing continues. It stays valid in other processes and after a reboot, because NFS needs that. */
  readonly next: bigint;
}

/** Never follows a link in the last part of `name`. */
export function openAt(directory: number, name: string, flags: number): number {
  return checked(c.openat(directory, asPath(name), flags | constants.O_NOFOLLOW | closeOnExec));
}

/** The empty name is `directory` itself, which can then be any descriptor. */
export function statusAt(directory: number, name: string): Status {
  checked(c.statx(directory, asPath(name), statusFlags, basicStatus, answer));
  return {
    mode: numbers.getUint16(28, true),
    uid: numbers.getUint32(20, true),
    gid: numbers.getUint32(24, true),
    links: numbers.getUint32(16, true),
    inode: long(32),
    filesystem: deviceOf(numbers.getUint32(136, true), numbers.getUint32(140, true)),
    size: long(40),
    usedBytes: long(48) * 512,
    ctimeMs: long(96) * 1000 + numbers.getUint32(104, true) / 1e6,
    // With nanoseconds, the sum could be rounded up to the next millisecond.
    mtimeMs: long(112) * 1000 + Math.floor(numbers.getUint32(120, true) / 1e3) / 1e3,
    device: deviceOf(numbers.getUint32(128, true), numbers.getUint32(132, true)),
  };
}

/** As makedev. */
function deviceOf(major: number, minor: number): number {
  return (minor & 0xff) + major * 256 + (minor >>> 8) * 2 ** 20;
}

export function targetAt(directory: number, name: string): string {
  return answer.toString('latin1', 0, checked(c.readlinkat(directory, asPath(name), answer, 4096)));
}

export function enter(directory: number): void {
  checked(c.fchdir(directory));
}

export function seek(directory: number, offset: bigint): void {
  checked(Number(c.lseek(directory, offset, 0)));
}

/** The next names that fit into `bytes`, with "." and "..". None at the end. */
export function listSome(directory: number, bytes: number): Listed[] {
  const end = checked(c.getdents(directory, answer, bytes));
  const letters = answer.toString('latin1', 0, end);
  const listed: Listed[] = [];
  for (let at = 0; at < end; at += numbers.getUint16(at + 16, true)) {
    const type = numbers.getUint8(at + 18);
    listed.push({
      name: letters.slice(at + 19, letters.indexOf('\0', at + 19)),
      mayBeDirectory: type === 4 || type === 0,
      next: numbers.getBigInt64(at + 8, true),
    });
  }
  return listed;
}

/** `file` is a descriptor, or a name in the working directory. A link is not followed. */
export function attributeNames(file: number | string): string[] {
  const list = typeof file === 'number' ? c.listxattr : c.llistxattr;
  let length = list(placeOf(file), answer, usualBytes);
  if (length < 0 && koffi.errno() === koffi.os.errno.ERANGE) length = list(path, answer, mostBytes);
  const letters = answer.toString('latin1', 0, checked(length));
  const names: string[] = [];
  // Faster than `split`.
  for (let at = 0, end = 0; at < length; at = end + 1) {
    end = letters.indexOf('\0', at);
    names.push(letters.slice(at, end));
  }
  return names;
}

/** In hexadecimal digits, or null if `file` lacks it. */
export function attributeOf(file: number | string, name: string): string | null {
  const get = typeof file === 'number' ? c.getxattr : c.lgetxattr;
  let length = get(placeOf(file), asKey(name), answer, usualBytes);
  if (length < 0 && koffi.errno() === koffi.os.errno.ERANGE) length = get(path, key, answer, mostBytes);
  if (length < 0 && koffi.errno() === koffi.os.errno.ENODATA) return null;
  return answer.toString('hex', 0, checked(length));
}

export function setAttribute(file: number, name: string, hex: string): void {
  const value = Buffer.from(hex, 'hex');
  checked(c.setxattr(placeOf(file), asKey(name), value, value.length, 0));
}

export function removeAttribute(file: number, name: string): void {
  checked(c.removexattr(placeOf(file), asKey(name)));
}

/** Unlike the calls of Node, it keeps nanoseconds. */
export function setModifiedAt(file: number, ns: bigint): void {
  const [second, omitted] = [10n ** 9n, 2n ** 30n - 2n];
  const rest = ((ns % second) + second) % second;
  const times = BigInt64Array.of(0n, omitted, (ns - rest) / second, rest);
  checked(c.utimensat(workingDirectory, placeOf(file), times, 0));
}

export function unlinkAt(directory: number, name: string, isDirectory: boolean): void {
  checked(c.unlinkat(directory, asPath(name), isDirectory ? asDirectory : 0));
}

/** Writes all changes of a filesystem to its disk. `file` must not be opened with `pathOnly`. */
export function syncFilesystem(file: number): void {
  checked(c.syncfs(file));
}

/** Takes the exclusive lock of an open file, until it is closed. False if another one has it. */
export function tryLockFile(file: number): boolean {
  // LOCK_EX and LOCK_NB
  return isGranted(c.flock(file, 2 | 4));
}

/** The same for a shared POSIX lock of one byte. */
export function tryLockByte(file: number, offset: bigint): boolean {
  // A struct flock with the type F_RDLCK, which is 0, for F_SETLK.
  return isGranted(c.fcntl(file, 6, BigInt64Array.of(0n, offset, 1n, 0n)));
}

function isGranted(result: number): boolean {
  return (result === 0 || koffi.errno() !== koffi.os.errno.EAGAIN) && checked(result) === 0;
}

/** Returns null if a client has deleted what `call` needs, or has replaced it by something of another type. */
export function unlessGone<T>(call: () => T): T | null {
  try {
    return call();
  } catch (error) {
    if (['ENOENT', 'ENOTDIR'].includes(systemCodeOf(error) ?? '')) return null;
    throw error;
  }
}

/** Unlike `openAt`, this follows links. */
export function withDescriptor<T>(path: string, flags: number, use: (descriptor: number) => T): T {
  const descriptor = openSync(path, flags);
  try {
    return use(descriptor);
  } finally {
    closeSync(descriptor);
  }
}

/** A path to exactly the inode of a descriptor, even if that is a symbolic link. */
export function pinnedPath(descriptor: number): string {
  return `/proc/self/fd/${descriptor}`;
}

function placeOf(file: number | string): Buffer {
  return asPath(typeof file === 'number' ? pinnedPath(file) : file);
}

/** Several calls in a row have the same name. For short ones, a loop is faster than a call of Node. */
function writerTo(buffer: Buffer): (name: string) => Buffer {
  let last = '';
  return (name) => {
    if (name === last) return buffer;
    if (name.length >= buffer.length) throw failure(koffi.os.errno.ENAMETOOLONG ?? 0);
    for (let at = 0; at < name.length; at += 1) buffer[at] = name.charCodeAt(at);
    buffer[name.length] = 0;
    last = name;
    return buffer;
  };
}

function long(at: number): number {
  return numbers.getUint32(at, true) + numbers.getInt32(at + 4, true) * 2 ** 32;
}

function checked(result: number): number {
  if (result < 0) throw failure(koffi.errno());
  return result;
}

function failure(errno: number): Error {
  return Object.assign(new Error(getSystemErrorMessage(-errno)), { code: getSystemErrorName(-errno) });
}
