// Reads small files up to a size limit, and writes them atomically: after a power failure, a file has either its old or its new content.
import { access } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { formatBytes } from '../lib/bytes.ts';
import { decodeText } from '../lib/decode-text.ts';
import { errorCodeOf, MortarError, systemCodeOf } from '../lib/errors.ts';
import type { Filesystem, OpenFile } from './filesystem.ts';

/**
 * Replaces the file at `path` with `text` and `mode`. It syncs the new file, renames it and syncs the directory, so the change survives a
 * power failure once this resolves. For files with other writers, `mayReplace` is called right before the rename; if it returns false, this
 * throws MortarError('conflict').
 */
export async function writeFileDurably(
  filesystem: Filesystem,
  path: string,
  text: string | Uint8Array,
  options: { mode: number; mayReplace?: () => Promise<boolean> },
): Promise<void> {
  // In the same directory, because a rename to another filesystem is not possible. Hidden, because programs read all files in directories
  // such as conf.d. With a unique name, in case there are several writers.
  const temporary = join(dirname(path), `.${basename(path)}.${filesystem.randomName()}.tmp`);
  try {
    await withFile(filesystem, temporary, 'wx', options.mode, async (file) => {
      await file.writeFile(text);
      await file.chmod(options.mode);
      await file.sync();
    });
    if (options.mayReplace && !(await options.mayReplace())) {
      throw new MortarError('conflict', 'another program has just changed it');
    }
    // A crash before this line leaves the old file, and a hidden temporary one that `sweepUnfinished` removes.
    await filesystem.rename(temporary, path);
  } catch (cause) {
    await filesystem.rm(temporary, { force: true });
    const code = cause instanceof MortarError ? cause.code : 'internal';
    throw new MortarError(code, `cannot write ${path}`, { cause });
  }
  await syncPath(filesystem, dirname(path));
}

/** Resolves when the content of a file, or the entries and attributes of a directory, survive a power failure. */
export async function syncPath(filesystem: Filesystem, path: string): Promise<void> {
  await withFile(filesystem, path, 'r', 0, (file) => file.sync());
}

/**
 * Removes temporary files of killed writers from `directory`: those of the file `of`, or all of them if only Mortar writes in the
 * directory. There must be no active writer.
 */
export async function sweepUnfinished(filesystem: Filesystem, directory: string, of = ''): Promise<void> {
  for (const name of await filesystem.readdir(directory)) {
    const isUnfinished = /^\..+\.tmp$/.test(name) && (of === '' || name.startsWith(`.${of}.`));
    if (isUnfinished) await filesystem.rm(join(directory, name), { force: true });
  }
}

/**
 * Returns the text of the file at `path`. Also works for files in /proc, which report a size of 0. Throws MortarError: `not-found` if the
 * file is missing, `too-large` above `maxBytes`, `internal` if it is unreadable.
 */
export async function readTextFile(
  filesystem: Filesystem,
  path: string,
  options: { maxBytes: number },
): Promise<string> {
  return (await readFileBytes(filesystem, path, options)).toString('utf8');
}

/** As readTextFile, but returns null if the file is missing. */
export function readTextOrNull(
  filesystem: Filesystem,
  path: string,
  maxBytes: number,
): Promise<string | null> {
  return unlessMissing(readTextFile(filesystem, path, { maxBytes }));
}

/** Returns at most `most` names, in no particular order, of a directory that others can fill with millions. */
export async function readFirstNames(
  filesystem: Pick<Filesystem, 'opendir'>,
  path: string,
  most: number,
): Promise<string[]> {
  const names: string[] = [];
  for await (const { name } of await filesystem.opendir(path)) {
    if (names.length === most) break;
    names.push(name);
  }
  return names;
}

/** Returns the result of `access`, or null if its file or directory does not exist. Other errors are thrown. */
export async function unlessMissing<T>(access: Promise<T>): Promise<T | null> {
  try {
    return await access;
  } catch (error) {
    if (errorCodeOf(error) === 'not-found' || systemCodeOf(error) === 'ENOENT') return null;
    throw error;
  }
}

/**
 * As readTextFile, for files that people write with any editor (`decodeText`). Throws MortarError('bad-input') with the line of text in
 * another encoding.
 */
export async function readWrittenText(
  filesystem: Filesystem,
  path: string,
  options: { maxBytes: number },
): Promise<string> {
  const bytes = await readFileBytes(filesystem, path, options);
  try {
    return decodeText(bytes);
  } catch (cause) {
    throw new MortarError('bad-input', path, { cause });
  }
}

/** As readTextFile, for files that may not be valid UTF-8. */
export async function readFileBytes(
  filesystem: Filesystem,
  path: string,
  options: { maxBytes: number },
): Promise<Buffer> {
  try {
    return await withFile(filesystem, path, 'r', 0, (file) => readAll(path, file, options.maxBytes));
  } catch (cause) {
    if (cause instanceof MortarError) throw cause;
    const isMissing = systemCodeOf(cause) === 'ENOENT';
    throw new MortarError(isMissing ? 'not-found' : 'internal', `cannot read ${path}`, { cause });
  }
}

/** Most files are this small, and Node allocates small buffers from a pool, which is faster. */
const firstBufferBytes = 4_000;

/** Fills one buffer, because files in /proc return only a page for each read. */
async function readAll(path: string, file: OpenFile, maxBytes: number): Promise<Buffer> {
  let buffer = Buffer.allocUnsafe(firstBufferBytes);
  let sizeBytes = 0;
  for (;;) {
    const { bytesRead } = await file.read(buffer, sizeBytes, buffer.length - sizeBytes, null);
    if (bytesRead === 0) return buffer.subarray(0, sizeBytes);
    sizeBytes += bytesRead;
    if (sizeBytes > maxBytes)
      throw new MortarError('too-large', `${path} has more than ${formatBytes(maxBytes)}`);
    if (sizeBytes === buffer.length) buffer = Buffer.concat([buffer], Math.min(4 * sizeBytes, maxBytes + 1));
  }
}

async function withFile<T>(
  filesystem: Filesystem,
  path: string,
  flags: 'r' | 'wx',
  mode: number,
  use: (file: OpenFile) => Promise<T>,
): Promise<T> {
  const file = await filesystem.open(path, flags, mode);
  try {
    return await use(file);
  } finally {
    await file.close();
  }
}

/** Whether there is anything at `path`. Throws a system error if that is unknown. */
export async function isThere(filesystem: Filesystem, path: string): Promise<boolean> {
  try {
    await filesystem.lstat(path);
    return true;
  } catch (error) {
    if (['ENOENT', 'ENOTDIR'].includes(systemCodeOf(error) ?? '')) return false;
    throw error;
  }
}

/** Whether this process may use the file in the way of `mode`, such as `constants.R_OK`. */
export function canAccess(path: string, mode: number): Promise<boolean> {
  return access(path, mode).then(
    () => true,
    () => false,
  );
}
