// Reads block devices, for data that only the kernel has. Nothing here writes.
import { constants, existsSync, lstatSync, readdirSync, readFileSync, readlinkSync, statSync } from 'node:fs';
import { open, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { systemCodeOf } from '../../../shared/lib/errors.ts';
import { delay } from '../../../shared/runtime/delay.ts';
import { tryOrNull } from '../../../shared/runtime/failures.ts';

/** The device usually exists at the second look. */
const lookEveryMs = 20;

/** After a change of a disk, udev and other programs claim it for a moment. */
const briefClaimMs = 2_000;

export interface Devices {
  /** Returns "major:minor" of the block device at `path`, following symbolic links. */
  numberAt(path: string): Promise<string | 'missing' | 'no-device'>;
  /** Whether this process could open the device exclusively within two seconds. The claim is released at once. */
  claim(path: string): Promise<'free' | 'claimed' | 'no-medium'>;
  /** Returns a program that has the device open for writing, with its PID; null if there is none. Most do not claim it. */
  writerOf(path: string): Promise<string | null>;
  /** Returns `length` bytes from the position `from`, or fewer at the end of the device and before an unreadable sector. */
  read(path: string, from: number, length: number): Promise<Buffer>;
  /** Whether `path` exists within `limitMs`. udev creates device names shortly after the kernel adds a device. */
  appears(path: string, limitMs: number): Promise<boolean>;
}

export const systemDevices: Devices = {
  async numberAt(path) {
    try {
      const status = await stat(path, { bigint: true });
      return status.isBlockDevice() ? numberOf(status.rdev) : 'no-device';
    } catch (error) {
      if (['ENOENT', 'ENOTDIR'].includes(systemCodeOf(error) ?? '')) return 'missing';
      throw error;
    }
  },
  async claim(path) {
    const until = performance.now() + briefClaimMs;
    for (;;) {
      const found = await tryClaim(path);
      if (found !== 'claimed' || performance.now() >= until) return found;
      await delay(lookEveryMs);
    }
  },
  writerOf: async (path) => findWriter((await stat(path)).rdev),
  async read(path, from, length) {
    const file = await open(path, 'r');
    try {
      const { bytesRead, buffer } = await file.read(Buffer.alloc(length), 0, length, from);
      return buffer.subarray(0, bytesRead);
    } finally {
      await file.close();
    }
  },
  async appears(path, limitMs) {
    const until = performance.now() + limitMs;
    while (!existsSync(path)) {
      if (performance.now() >= until) return false;
      await delay(lookEveryMs);
    }
    return true;
  },
};

/** Splits a dev_t as glibc's gnu_dev_major and gnu_dev_minor do. */
function numberOf(device: bigint): string {
  const major = ((device >> 8n) & 0xfffn) | ((device >> 32n) & 0xfffff000n);
  const minor = (device & 0xffn) | ((device >> 12n) & 0xffffff00n);
  return `${major}:${minor}`;
}

async function tryClaim(path: string): Promise<'free' | 'claimed' | 'no-medium'> {
  try {
    // mount, swapon, LVM and mdraid claim a disk in the same way, so this fails if one of them uses it.
    const file = await open(path, constants.O_RDONLY | constants.O_EXCL);
    await file.close();
    return 'free';
  } catch (error) {
    const code = systemCodeOf(error);
    if (code === 'EBUSY') return 'claimed';
    if (code === 'ENOMEDIUM') return 'no-medium';
    throw error;
  }
}

/**
 * Returns the first program that writes to the device file with the number `rdev`, as `badblocks (PID 812)`; null if there is none. /proc is
 * read synchronously, because it is in memory and thousands of thread pool calls would cost ten times as much.
 */
function findWriter(rdev: number): string | null {
  for (const pid of readdirSync('/proc')) {
    if (!/^[0-9]+$/.test(pid)) continue;
    const directory = join('/proc', pid);
    // A process may end or close a file between any two reads.
    const files = tryOrNull(() => readdirSync(join(directory, 'fd'))) ?? [];
    if (files.some((file) => isWriting(join(directory, 'fd', file), rdev))) {
      return `${tryOrNull(() => readFileSync(join(directory, 'comm'), 'utf8'))?.trim()} (PID ${pid})`;
    }
  }
  return null;
}

/** The link's mode shows how the file was opened (proc_pid_fd(5)). Only device files are followed, because others may be on a hanging disk. */
function isWriting(link: string, rdev: number): boolean {
  return (
    tryOrNull(() => readlinkSync(link))?.startsWith('/dev/') === true &&
    tryOrNull(() => statSync(link))?.rdev === rdev &&
    ((tryOrNull(() => lstatSync(link))?.mode ?? 0) & 0o200) !== 0
  );
}
