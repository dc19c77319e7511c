// Creates assembled entries in a directory of a mount, and compares them through another. No symbolic link is followed.
import {
  chmod,
  chown,
  type FileHandle,
  link,
  lutimes,
  mkdir,
  open,
  readlink,
  rename,
  symlink,
} from 'node:fs/promises';
import { MortarError } from '../../../../shared/lib/errors.ts';
import { pathBytes, pathText } from '../../../../shared/lib/path-text.ts';
import { minuteMs } from '../../../../shared/lib/time.ts';
import { onOneLine, runCommand } from '../../../../shared/runtime/run-command.ts';
import { clientAttributes } from '../../brick/attributes.ts';
import {
  type OpenEntry,
  placeOf,
  withEntry,
  withExisting,
  withPlace,
} from '../../brick/entries/open-entry.ts';
import { type Attributes, lettersOfText, textOf } from '../../brick/entry.ts';
import { readAttributes } from '../../brick/read-entry.ts';
import { attributeNames, removeAttribute, setAttribute } from '../../brick/system-calls.ts';
import { shown } from './assemble.ts';
import type { Extent, Member, Metadata } from './read-archive.ts';

const chunkBytes = 1024 ** 2;
const zeros = Buffer.alloc(chunkBytes);
const nodeTypes = { character: 'c', block: 'b', pipe: 'p' } as const;

export async function writeEntries(root: string, entries: readonly Member[]): Promise<void> {
  for (const entry of entries) await withPlace(root, entry.path, (place) => create(root, place, entry));
  // A directory is last, so that its entries neither inherit its ACL nor change its time.
  for (const entry of entries.toReversed().filter(({ kind }) => kind !== 'hard-link'))
    await withExisting(root, entry.path, async (made) => {
      await setMetadata(made, entry);
      await lutimes(placeOf(made), new Date(), new Date(entry.modifiedSeconds * 1000));
    });
}

/** Throws MortarError('conflict') for the first difference. */
export async function expectEntries(root: string, entries: readonly Member[]): Promise<void> {
  for (const entry of entries) {
    const isSame = await withEntry(root, entry.path, async (found) =>
      entry.kind === 'hard-link'
        ? withEntry(root, entry.link, async ({ stats }) => stats.ino === found.stats.ino)
        : (await hasMetadata(found, entry)) && (await hasContent(found, entry)),
    );
    if (!isSame)
      throw new MortarError('conflict', `a fresh mount does not show ${shown(entry.path)} as it was saved`);
  }
}

/** A change of the owner clears the setuid bit and capabilities, and an ACL changes the mode, so the order matters. */
export async function setMetadata(entry: OpenEntry, { uid, gid, mode, attributes }: Metadata): Promise<void> {
  await chown(entry.pinned, uid, gid);
  for (const [name, hex] of Object.entries(attributes))
    setAttribute(entry.descriptor, lettersOfText(name), hex);
  if (!entry.stats.isSymbolicLink()) await chmod(entry.pinned, mode);
}

/** Those that clients can set. Their names are texts of `pathText`, as in an archive. */
export function attributesOf(entry: OpenEntry): Attributes {
  // A mount lists some others that it refuses to read.
  const names = attributeNames(entry.descriptor).filter((name) => name in clientAttributes({ [name]: '' }));
  const found = readAttributes(entry.descriptor, { attributes: names, isWhole: true });
  return Object.fromEntries(Object.entries(found).map(([name, hex]) => [textOf(name), hex]));
}

export function removeAttributes(entry: OpenEntry, isUnwanted: (name: string) => boolean): void {
  for (const name of Object.keys(attributesOf(entry)).filter(isUnwanted))
    removeAttribute(entry.descriptor, lettersOfText(name));
}

export async function hasMetadata(
  entry: OpenEntry,
  { uid, gid, mode, attributes }: Metadata,
): Promise<boolean> {
  const { stats } = entry;
  const hasMode = stats.isSymbolicLink() || Number(stats.mode & 0o7777n) === mode;
  if (!hasMode || Number(stats.uid) !== uid || Number(stats.gid) !== gid) return false;
  return comparable(attributesOf(entry)) === comparable(attributes);
}

/** A note and an archive escape different bytes of a name. */
function comparable(attributes: Attributes): string {
  const lines = Object.entries(attributes).map(([name, hex]) => `${Buffer.from(pathBytes(name))}=${hex}`);
  return lines.sort().join('\0');
}

export async function run(file: string, args: readonly string[]): Promise<void> {
  const limits = { timeoutMs: 10 * minuteMs, maxOutputBytes: 1024 ** 2 };
  const { code, stderr } = await runCommand({ file, args, ...limits });
  if (code !== 0) throw new MortarError('command-failed', onOneLine(stderr, 300) || `${file} was stopped`);
}

async function create(root: string, place: Buffer, entry: Member): Promise<void> {
  if (entry.kind === 'directory') return mkdir(place, 0o700);
  if (entry.kind === 'symlink') return symlink(Buffer.from(pathBytes(entry.link)), place);
  if (entry.kind === 'hard-link')
    return withExisting(root, entry.link, (first) => link(placeOf(first), place));
  if (entry.kind === 'file') return writeFile(place, entry);
  // The arguments of a program cannot have every name.
  const numbers = entry.kind === 'pipe' ? [] : entry.device.map(String);
  await run('mknod', [`${root}/node`, nodeTypes[entry.kind], ...numbers]);
  await rename(`${root}/node`, place);
}

async function writeFile(place: Buffer, { extents, sizeBytes }: Member): Promise<void> {
  await withFile(open(place, 'wx', 0o600), async (file) => {
    let end = 0;
    for await (const { offset, bytes } of chunksOf(extents)) {
      if (bytes.equals(zeros.subarray(0, bytes.length))) continue;
      for (let done = 0; done < bytes.length;)
        done += (await file.write(bytes, done, bytes.length - done, offset + done)).bytesWritten;
      end = Math.max(end, offset + bytes.length);
    }
    if (end < sizeBytes) await file.truncate(sizeBytes);
    await file.sync();
  });
}

async function hasContent(found: OpenEntry, entry: Member): Promise<boolean> {
  const { stats } = found;
  if (entry.kind === 'directory') return stats.isDirectory();
  if (entry.kind === 'symlink') return pathText(await readlink(placeOf(found), 'buffer')) === entry.link;
  if (entry.kind !== 'file') return !stats.isFile();
  if (!stats.isFile() || Number(stats.size) !== entry.sizeBytes) return false;
  return withFile(open(found.pinned), async (file) => {
    for await (const { offset, bytes } of chunksOf(entry.extents))
      if (!bytes.equals(await readAt(file, offset, bytes.length))) return false;
    return true;
  });
}

async function* chunksOf(extents: readonly Extent[]): AsyncGenerator<{ offset: number; bytes: Buffer }> {
  for (const [source, own] of Map.groupBy(extents, (extent) => extent.source)) {
    const file = await source();
    try {
      for (const { at, offset, length } of own)
        for (let done = 0; done < length; done += chunkBytes) {
          const wanted = Math.min(chunkBytes, length - done);
          const bytes = await readAt(file, at + done, wanted);
          if (bytes.length < wanted) throw new MortarError('conflict', 'the saved content ends too early');
          yield { offset: offset + done, bytes };
        }
    } finally {
      await file.close();
    }
  }
}

/** Shorter only at the end of the file. */
async function readAt(file: FileHandle, at: number, length: number): Promise<Buffer> {
  const buffer = Buffer.allocUnsafe(length);
  let done = 0;
  for (let count = 1; count > 0 && done < length; done += count)
    count = (await file.read(buffer, done, length - done, at + done)).bytesRead;
  return buffer.subarray(0, done);
}

export async function withFile<T>(
  opening: Promise<FileHandle>,
  use: (file: FileHandle) => Promise<T>,
): Promise<T> {
  const file = await opening;
  try {
    return await use(file);
  } finally {
    await file.close();
  }
}
