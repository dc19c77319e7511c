// Finds the files that have changed since the last `npm run check` that passed.
import { globSync, mkdirSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { readTextOrNull } from '../../../shared/runtime/files.ts';
import { systemFilesystem } from '../../../shared/runtime/filesystem.ts';

const recordFile = '.cache/checked';
const maxRecordBytes = 16 * 1024 ** 2;

export interface Changes {
  /** New and changed files, relative to the root. Empty if no check has passed yet. */
  readonly files: readonly string[];
  /** Whether no check has passed with the current settings of the tools. */
  readonly hasNewSettings: boolean;
  /** Records the files as they were when the changes were found, so an edit during the check counts for the next one. */
  accept(): void;
}

export async function findChanges(root: string): Promise<Changes> {
  const record = join(root, recordFile);
  const settings = globSync(['.gitignore', '*.{json,ts}'], { cwd: root });
  const others = globSync(['*.md', '{agent,coordinator,shared,packaging,test}/**/*.*'], { cwd: root });
  // Unlike mtime, ctime cannot be restored.
  const stamps = new Map(
    [...settings, ...others].map((path) => [path, `${statSync(join(root, path)).ctimeMs} ${path}`]),
  );
  const text = await readTextOrNull(systemFilesystem, record, maxRecordBytes);
  const before = new Set(text?.split('\n'));
  const changed = [...stamps].filter(([, stamp]) => !before.has(stamp)).map(([path]) => path);
  return {
    files: text === null ? [] : changed,
    hasNewSettings: changed.some((path) => settings.includes(path)),
    accept() {
      mkdirSync(dirname(record), { recursive: true });
      writeFileSync(record, [...stamps.values()].join('\n'));
    },
  };
}
