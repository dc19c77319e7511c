// Joins the test files on disk with the table of slow tests.
import { globSync } from 'node:fs';
import { join } from 'node:path';
import { type Project, type Row, slowTests, type Tier } from '../../slow-tests.ts';

export interface TestFile {
  /** Relative to the root. */
  readonly path: string;
  readonly project: Project;
  readonly seconds: number;
  readonly tier: Tier;
  /** Parts of the paths of the sources that it covers. */
  readonly covers: readonly string[];
}

/** The rows of the table. The path of a folder ends in a slash. */
export const slowRows: readonly TestFile[] = Object.entries(slowTests).flatMap(([project, rows]) =>
  rows.map(([name, seconds, tier, covers]: Row) => ({
    path: pathOf(name),
    project: project as Project,
    seconds,
    tier,
    covers: covers?.split(/\s+/) ?? [],
  })),
);

export function pathOf(name: string): string {
  return name.endsWith('/') ? `test/${name}` : `test/${name}.test.ts`;
}

/** All files of these folders need a row. A new one can run before it has one. */
const slowFolders: readonly (readonly [string, Project])[] = [
  ['test/lab/', 'lab'],
  ['test/browser/', 'browser'],
  ['test/fleet/', 'fleet'],
  ['test/simulation/proof/', 'simulation'],
];

/** The usual time of a file without a row. */
const quickSeconds = 0.25;

/** Returns all test files, the longest first, in the same order on every machine. */
export function listTests(root: string = join(import.meta.dirname, '../../..')): TestFile[] {
  return globSync('test/**/*.test.ts', { cwd: root })
    .sort()
    .map((path) => slowRows.find((row) => row.path === path) ?? withoutRow(path))
    .sort((one, other) => other.seconds - one.seconds);
}

function withoutRow(path: string): TestFile {
  const project = slowFolders.find(([folder]) => path.startsWith(folder))?.[1] ?? 'unit';
  return { path, project, seconds: quickSeconds, tier: project === 'unit' ? 'main' : 'turn', covers: [] };
}
