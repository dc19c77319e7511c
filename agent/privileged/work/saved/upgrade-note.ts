// Completes a note of format 1, which has no number and may not say what its archive holds.
import { lstat, open, utimes } from 'node:fs/promises';
import { noteFormat } from '../../../../shared/model/plan/saved-copies.ts';
import { isThere, writeFileDurably } from '../../../../shared/runtime/files.ts';
import { systemFilesystem } from '../../../../shared/runtime/filesystem.ts';
import { heldSizeOf, isFragment, isLinkFile, realSizeOf, shardedSizeOf } from '../../brick/attributes.ts';
import type { RunTask } from '../../brick/run-task.ts';
import { factsOf, readArchive } from './read-archive.ts';
import { metadataIn, type Note } from './read-note.ts';

/** `stem` is its path without `.json`. It is written back unless an archive or a brick could not be read, which may pass. */
export async function upgradeNote(
  stem: string,
  note: Note,
  archiveBytes: number | null,
  runTask: RunTask,
): Promise<Note> {
  if (note.holds !== undefined) return note;
  const content =
    archiveBytes === null
      ? { holds: 'attributes' as const }
      : await describeArchive(`${stem}.tar`, note, archiveBytes).catch(() => null);
  // Some files were saved by their links in .glusterfs.
  const [, brick] = /^(.+)\/\.glusterfs\/..\/..\/[^/]+$/.exec(note.path) ?? [];
  const [volumePath = null] = brick
    ? await runTask(
        'paths-of-file',
        { brick, attributes: metadataIn(note).attributes },
        { timeoutMs: 5_000 },
      ).catch(() => [])
    : [];
  const complete = { ...note, format: noteFormat, ...content, ...(brick && { volumePath }) };
  // On a full disk, the next start tries again.
  if (content !== null && (!brick || volumePath !== null))
    await rewrite(`${stem}.json`, complete).catch(() => {});
  return complete;
}

async function describeArchive(
  archive: string,
  note: Note,
  sizeBytes: number,
): Promise<Partial<Note> | null> {
  for await (const top of readArchive(() => open(archive), archive)) {
    if (top.kind === 'directory') return { type: 'directory', holds: 'content', sizeBytes };
    if (top.kind !== 'file')
      return { type: top.kind === 'symlink' ? 'symlink' : 'special', holds: 'content' };
    const entry = factsOf(top);
    const file = { type: 'file', sizeBytes: isFragment(entry) ? top.sizeBytes : heldSizeOf(entry) } as const;
    if (isLinkFile(entry)) return { ...file, holds: 'nothing' };
    if (isFragment(entry) && realSizeOf(entry) > 0) return { ...file, holds: 'fragment' };
    if (/\/\.shard\/[^/]+$/.test(note.path)) return { ...file, holds: 'shard' };
    return { ...file, holds: shardedSizeOf(entry) === null ? 'content' : 'first-shard' };
  }
  return null;
}

/** The time of the file is that of the saved copy, and a deleted one must not return. */
async function rewrite(path: string, note: Note): Promise<void> {
  const { atime, mtime } = await lstat(path);
  const mayReplace = () => isThere(systemFilesystem, path);
  await writeFileDurably(systemFilesystem, path, `${JSON.stringify(note, null, 2)}\n`, {
    mode: 0o600,
    mayReplace,
  });
  await utimes(path, atime, mtime);
}
