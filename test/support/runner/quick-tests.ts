// Chooses the unit tests of `npm run check`. A slow file runs only if it or its source has changed, and the other files of a slow folder
// only after a change in that folder.
import { listTests, slowRows } from './list-tests.ts';

/** Returns the test files to run after a change of the `changed` files. All paths are relative to `root`. */
export function quickTests(root: string, changed: readonly string[]): string[] {
  const mirrored = changed.map(mirrorOf);
  const unchanged = slowRows.filter((row) => !mirrored.some((path) => path.startsWith(row.path)));
  return listTests(root)
    .map(({ path }) => path)
    .filter((path) => !unchanged.some((row) => path.startsWith(row.path)));
}

function mirrorOf(path: string): string {
  return path.replace(/^(test\/)?/, 'test/').replace(/(\.test)?\.ts$/, '.test.ts');
}
