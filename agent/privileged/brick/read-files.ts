// The fast way to read the files of a directory: by their names, without a descriptor for each. That takes several calls for a file, so
// the result only counts if the time of the directory proves that none of its names has changed meanwhile.
import { systemCodeOf } from '../../../shared/lib/errors.ts';
import { describe, type Entry, isDirectory, type Wanted } from './entry.ts';
import { enter, type Listed, openAt, pathOnly, statusAt, workingDirectory } from './system-calls.ts';

/** Two changes within one tick of the filesystem's clock leave the same time. The coarsest has seconds. */
const tickMs = 1_100;
/** A file can have thousands. */
const mostAttributes = 2_000;
let home: number | undefined;

/** Reads `waiting` from its end, up to the first name that needs a descriptor. */
export function readFiles(
  waiting: readonly Listed[],
  parent: Entry,
  directory: number,
  wanted: Wanted,
): Entry[] {
  if (waiting.at(-1)?.mayBeDirectory !== false) return [];
  const files: Entry[] = [];
  home ??= openAt(workingDirectory, '.', pathOnly);
  try {
    const { ctimeMs } = statusAt(directory, '');
    if (Math.abs(Date.now() - ctimeMs) < tickMs) return [];
    enter(directory);
    for (let at = waiting.length - 1, attributes = 0; attributes < mostAttributes; at -= 1) {
      const listed = waiting[at];
      const entry =
        listed?.mayBeDirectory === false ? readFile(listed.name, parent, directory, wanted) : null;
      if (entry === null || isDirectory(entry)) break;
      files.push(entry);
      attributes += entry.attributes.size;
    }
    return statusAt(directory, '').ctimeMs === ctimeMs ? files : [];
  } catch (error) {
    return leaveToDescriptor(error) ?? [];
  } finally {
    enter(home);
  }
}

function readFile(name: string, parent: Entry, directory: number, wanted: Wanted): Entry | null {
  try {
    return describe(name, { parent, name, directory }, wanted);
  } catch (error) {
    return leaveToDescriptor(error);
  }
}

/** The second attempt tells a deleted file from an unreadable one. */
function leaveToDescriptor(error: unknown): null {
  if (systemCodeOf(error) === null) throw error;
  return null;
}
