// Finds the files that have changed since the last `npm run check` that passed.
import { globSync, mkdirSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { readTextOrNull } from '../../shared/runtime/files.ts';
import { systemFilesystem } from '../../shared/runtime/filesystem.ts';

const recordFile = '.cache/checked';
const maxRecordBytes = 16 * 1024 ** 2;

export interface Changes {
  /** New and changed files, relative to the root. Null if all count: no check has passed yet, or a setting of the tools has changed. */
  readonly files: readonly string[] | null;
  /** Records the files as they were when the changes were found, so an edit during the check counts for the next one. */
  accept(): void;
}

export async function findChanges(root: string): Promise<Changes> {
  const record = join(root, recordFile);
  const settings = ['.gitignore', '*.{json,ts}'];
  const paths = globSync([...settings, '{agent,coordinator,shared,packaging,test}/**/*.*'], { cwd: root });
  // Unlike the time of the last write, that of the last change cannot be restored.
  const signs = paths.map((path) => `${statSync(join(root, path)).ctimeMs} ${path}`);
  const before = new Set((await readTextOrNull(systemFilesystem, record, maxRecordBytes))?.split('\n'));
  const changed = paths.filter((_, at) => !before.has(signs[at] as string));
  return {
    files: changed.some((path) => dirname(path) === '.') ? null : changed,
    accept() {
      mkdirSync(dirname(record), { recursive: true });
      writeFileSync(record, signs.join('\n'));
    },
  };
}
