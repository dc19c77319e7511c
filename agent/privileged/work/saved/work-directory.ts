// The hidden directory of a restore, and the saved parts that other servers bring into it.

import { constants } from 'node:fs';
import { chmod, copyFile, type FileHandle, mkdir, open, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { MortarError, systemCodeOf } from '../../../../shared/lib/errors.ts';
import { sha256Hex } from '../../../../shared/lib/hash.ts';
import { type RestoreStep, workDirectoryOf } from '../../../../shared/model/plan/saved-steps.ts';
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import { readTextFile } from '../../../../shared/runtime/files.ts';
import { systemFilesystem } from '../../../../shared/runtime/filesystem.ts';
import { withExisting } from '../../brick/entries/open-entry.ts';
import { mostNoteBytes, parseNote, shardsIn } from './read-note.ts';
import { removeAttributes, run, withFile } from './write-entries.ts';

export interface Places {
  readonly mount: string;
  /** A second mount of the volume, which has cached nothing. */
  readonly freshMount: string;
  /** Has a folder for each volume. */
  readonly savedRoot: string;
}

const defaultAcl = 'system.posix_acl_default';

/** Creates it if necessary, and calls `use` with a path that stays valid if a client renames it. */
export async function withWorkDirectory<T>(
  { copy }: RestoreStep,
  { mount }: Places,
  use: (directory: string) => Promise<T>,
): Promise<T> {
  const name = workDirectoryOf(copy);
  await mkdir(join(mount, name), 0o700).catch((error: unknown) => {
    if (systemCodeOf(error) !== 'EEXIST') throw error;
  });
  return withExisting(mount, name, async (entry) => {
    const { stats, pinned } = entry;
    if (!stats.isDirectory() || Number(stats.uid) !== process.getuid?.() || (stats.mode & 0o022n) !== 0n)
      throw new MortarError('conflict', `/${name} is not a private directory of root`);
    removeAttributes(entry, (name) => name === defaultAcl);
    await chmod(pinned, 0o700);
    return use(pinned);
  });
}

export async function stageParts(step: StepOf<'stage-saved'>, places: Places): Promise<string> {
  const folder = join(places.savedRoot, step.volume);
  await withWorkDirectory(step, places, async (directory) => {
    for (const name of step.names) {
      const note = parseNote(
        await readTextFile(systemFilesystem, join(folder, `${name}.json`), { maxBytes: mostNoteBytes }),
      );
      const archives = note?.shards === undefined ? [name] : shardsIn(note);
      for (const file of [`${name}.json`, ...archives.map((archive) => `${archive}.tar`)]) {
        const staged = join(directory, stagedName(step.server, file));
        await rm(staged, { force: true });
        await copyFile(join(folder, file), staged, constants.COPYFILE_EXCL);
        await withFile(openPlain(staged), (copied) => copied.sync());
      }
    }
  });
  return `copied the parts of ${step.server}`;
}

export async function clearWorkDirectory({ copy }: RestoreStep, { mount }: Places): Promise<string> {
  await removeAll(join(mount, workDirectoryOf(copy)));
  return `deleted /${workDirectoryOf(copy)}`;
}

export function stagedName(server: string, file: string): string {
  return `${sha256Hex(server).slice(0, 8)}-${file}`;
}

export function openPlain(path: string): Promise<FileHandle> {
  return open(path, constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK);
}

/** Unlike Node, rm follows no link that replaces a directory meanwhile. */
export function removeAll(...paths: string[]): Promise<void> {
  return run('rm', ['--recursive', '--force', '--one-file-system', '--', ...paths]);
}
