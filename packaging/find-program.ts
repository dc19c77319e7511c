// Finds a server program. If the machine has none, Debian's package is unpacked into the cache of this tree. It is not installed, because that
// would start and enable its service.

import { constants } from 'node:fs';
import { rename, rm } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { MortarError } from '../shared/lib/errors.ts';
import { canAccess } from '../shared/runtime/files.ts';
import { unpackDebianPackage } from './debian-package.ts';

/** Directories to search, in order, and the directory for a downloaded package. */
export type Places = { search: string[]; cache: string };

interface Program {
  readonly packageName: string;
  /** Where the package installs it. */
  readonly path: string;
  readonly release?: string;
}

/**
 * Returns the path of the program from PATH, from Debian's directory (which PATH may lack), or from the cache. If there is none, it is
 * downloaded to the cache, with apt's lists. Throws `not-found` with the reason if that fails.
 */
export async function findProgram(program: Program, places: Places = usualPlaces(program)): Promise<string> {
  const cached = join(places.cache, program.path);
  const candidates = [...places.search.map((directory) => join(directory, basename(program.path))), cached];
  for (const candidate of candidates) if (await canAccess(candidate, constants.X_OK)) return candidate;
  await download(program, cached);
  return cached;
}

function usualPlaces(program: Program): Places {
  const path = (process.env.PATH ?? '').split(':').filter((directory) => directory.startsWith('/'));
  return { search: [...path, dirname(program.path)], cache: join(import.meta.dirname, '../.cache/debian') };
}

/** Only the program is moved to the cache, in the last step, so parallel or interrupted runs do no harm. */
async function download({ packageName, path, release }: Program, target: string): Promise<void> {
  const unpacked = `${target}.${crypto.randomUUID()}.package`;
  try {
    await unpackDebianPackage({ packageName, release, withLibraries: false }, unpacked);
    await rename(join(unpacked, path), target);
  } catch (cause) {
    const name = basename(path);
    throw new MortarError(
      'not-found',
      `there is no ${name} here and it could not be downloaded with apt-get; "apt-get install ${packageName}" brings it on Debian, "brew install ${name}" on macOS`,
      { cause },
    );
  } finally {
    await rm(unpacked, { recursive: true, force: true });
  }
}
