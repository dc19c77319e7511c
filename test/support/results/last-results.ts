// The last result of each test file. A run writes one file for each into .cache, so parallel and interrupted runs lose nothing.
// `npm run test:record` copies them into test/last-results.json, which is committed, so that every clone knows them.
import { existsSync, globSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

export interface Result {
  /** When it ended, in ISO 8601. */
  readonly at: string;
  /** The fingerprint of what it covers; null if it failed. */
  readonly passedOn: string | null;
  /** The fingerprint of all code, if it has also passed with all cases of `npm run test:all`. */
  readonly fullyPassedOn?: string;
}

/** By the path of the test file. */
export type Results = ReadonlyMap<string, Result>;

const recorded = 'test/last-results.json';
const local = '.cache/results';

/** Of a recorded and a local result, the later one counts. */
export function readResults(root: string): Results {
  const all = [recorded, ...globSync(`${local}/**/*.json`, { cwd: root })]
    .map((name) => join(root, name))
    .filter((path) => existsSync(path))
    .flatMap((path) => Object.entries(readJson(path)));
  return new Map(all.sort(([, one], [, other]) => one.at.localeCompare(other.at)));
}

export function keepResult(root: string, path: string, result: Result): void {
  writeJson(join(root, local, `${path}.json`), [[path, result]]);
}

/** Writes the results of `paths` into the committed file, and returns their number. */
export function recordResults(root: string, paths: readonly string[]): number {
  const known = [...readResults(root)].filter(([path]) => paths.includes(path));
  writeJson(
    join(root, recorded),
    known.sort(([one], [other]) => (one < other ? -1 : 1)),
  );
  return known.length;
}

function readJson(path: string): Record<string, Result> {
  try {
    return JSON.parse(readFileSync(path, 'utf8'));
  } catch (cause) {
    throw new Error(`cannot read ${path}: restore or delete it; tests without a result are owed`, { cause });
  }
}

/** One line for each file, so that git can merge them. */
function writeJson(path: string, results: readonly (readonly [string, Result])[]): void {
  const lines = results.map(([name, result]) => `\n  ${JSON.stringify(name)}: ${JSON.stringify(result)}`);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(`${path}.${process.pid}`, `{${lines.join(',')}\n}\n`);
  renameSync(`${path}.${process.pid}`, path);
}
