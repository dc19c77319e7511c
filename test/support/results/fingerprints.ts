// Hashes of the code on which a test file has run. Unlike commits, they include uncommitted changes, and survive a rebase.
import { globSync, readFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { sha256Hex } from '../../../shared/lib/hash.ts';
import type { TestFile } from '../runner/list-tests.ts';

export interface Fingerprints {
  /** Changes with the file, and with what it covers. */
  ofCovered(file: TestFile): string;
  /** Changes with any file. Other test files do not count for a slow one, so that fixing one test does not repeat all. */
  ofAllCode(file: TestFile): string;
}

/** `npm run test:record` rewrites these, which must not make any test owed. */
const bookkeeping = /^test\/(last-results\.json|slow-(\w+-)?tests\.ts)$/;

/** Returns the files of the project, relative to `root`. Works without git. */
export function listFiles(root: string): string[] {
  const patterns = ['*', '.*', '{.ci,agent,coordinator,shared,packaging,test}/**'];
  return globSync(patterns, { cwd: root, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => relative(root, join(parentPath, name)))
    .filter((path) => !/(^|\/)(dist|__pycache__)\/|\.log$|^\.git$/.test(path) && !bookkeeping.test(path))
    .sort();
}

/** Whether a change of `path` affects `file`: it is that file, a helper beside it, or has a part that its row names. */
export function isCoveredBy(file: TestFile, path: string): boolean {
  if (path.endsWith('.test.ts')) return path === file.path;
  if (path.endsWith('README.md') && path !== 'README.md') return false;
  return file.covers.some((part) => path.includes(part)) || dirname(path) === dirname(file.path);
}

/** Reads all files at once, so later edits do not count as tested. */
export function takeFingerprints(root: string): Fingerprints {
  const paths = listFiles(root);
  const hashes = new Map(paths.map((path) => [path, sha256Hex(readFileSync(join(root, path), 'latin1'))]));
  const hashOf = (some: readonly string[]): string =>
    shortHash(some.map((path) => `${path} ${hashes.get(path)}`));
  const [all, withoutTests] = [hashOf(paths), hashOf(paths.filter((path) => !path.endsWith('.test.ts')))];
  const ofCovered = (file: TestFile): string => hashOf(paths.filter((path) => isCoveredBy(file, path)));
  return {
    ofCovered,
    ofAllCode: (file) => (file.tier === 'main' ? all : shortHash([withoutTests, ofCovered(file)])),
  };
}

function shortHash(lines: readonly string[]): string {
  return sha256Hex(lines.join('\n')).slice(0, 12);
}
