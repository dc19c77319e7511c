// The calls of Linux that Node lacks. A program for each file would take longer than the reading of the volume.
import { dlopen, getInt32 } from 'node:ffi';
import { getSystemErrorName } from 'node:util';

const { functions: libc } = dlopen('libc.so.6', {
  listxattr: { arguments: ['string', 'buffer', 'u64'], return: 'i64' },
  getxattr: { arguments: ['string', 'string', 'buffer', 'u64'], return: 'i64' },
  setxattr: { arguments: ['string', 'string', 'buffer', 'u64', 'i32'], return: 'i32' },
  removexattr: { arguments: ['string', 'string'], return: 'i32' },
  posix_fadvise: { arguments: ['i32', 'i64', 'i64', 'i32'], return: 'i32' },
  __errno_location: { arguments: [], return: 'pointer' },
});
const errno = libc.__errno_location();
const answer = Buffer.alloc(4096);
/** POSIX_FADV_DONTNEED */
const notNeeded = 4;

function checked(result: number | bigint): number {
  if (result >= 0) return Number(result);
  const code = getSystemErrorName(-getInt32(errno));
  throw Object.assign(new Error(code), { code });
}

export function listAttributes(path: string): string[] {
  const length = checked(libc.listxattr(path, answer, BigInt(answer.length)));
  return answer.toString('latin1', 0, length).split('\0').slice(0, -1);
}

export function getAttribute(path: string, name: string): Buffer {
  return Buffer.copyBytesFrom(answer, 0, checked(libc.getxattr(path, name, answer, BigInt(answer.length))));
}

/** Null removes it. */
export function setAttribute(path: string, name: string, value: Buffer | null): void {
  checked(
    value === null ? libc.removexattr(path, name) : libc.setxattr(path, name, value, BigInt(value.length), 0),
  );
}

export function dropCache(descriptor: number): void {
  libc.posix_fadvise(descriptor, 0n, 0n, notNeeded);
}
