// Builds the packages of a run, if asked with a bug that the run must find.
import { cpSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { assert } from '../../../../shared/lib/assert.ts';
import type { FaultName } from './faults.ts';

export interface PlantedBug {
  readonly file: string;
  readonly find: string;
  readonly replace: string;
  /** The faults that show it soonest. */
  readonly faults: readonly FaultName[];
}

export const plantedBugs = {
  // The repair of differing copies keeps the outlier.
  repair: {
    file: 'coordinator/core/goals/repairs/differences/choose-version.ts',
    find: 'return 2 * voters.filter((other) => other.key === key).length > voters.length;',
    replace: 'return 2 * voters.filter((other) => other.key === key).length < voters.length;',
    faults: ['write-to-brick'],
  },
  // An expansion leaves out a brick, so GlusterFS refuses it.
  expansion: {
    file: 'agent/privileged/work/volumes/add-brick.ts',
    find: '...step.bricks.map(specOf),',
    replace: '...step.bricks.slice(1).map(specOf),',
    faults: [],
  },
  // The repair of a fenced brick changes a file on all bricks alike, so no scrub notices it.
  'crash-heal': {
    file: 'agent/privileged/work/crash/program/mend-replica.ts',
    find: 'syncAll(ofContent);',
    replace: `for (const { descriptor } of ofContent)
      withDescriptor(pinnedPath(descriptor), constants.O_WRONLY, (file) => writeSync(file, 'bug', 0));`,
    faults: ['power-cut'],
  },
} as const satisfies Record<string, PlantedBug>;

export const sourceRoot = join(import.meta.dirname, '../../../..');
const sources = [
  'agent',
  'coordinator',
  'shared',
  'packaging',
  'package.json',
  'package-lock.json',
  'tsconfig.json',
  'README.md',
  'LICENSE',
];

/** Returns the directory of the packages, which is in `scratch`. */
export async function buildPackages(scratch: string, bug: PlantedBug | null): Promise<string> {
  const root = bug === null ? sourceRoot : copyWith(bug, join(scratch, 'sources'));
  const build: typeof import('../../../../packaging/packages/build-packages.ts') = await import(
    join(root, 'packaging/packages/build-packages.ts')
  );
  const packages = join(scratch, 'packages');
  await build.buildPrograms(packages, { compression: 'none' });
  await build.buildRuntime(packages, { compression: 'none' });
  return packages;
}

function copyWith({ file, find, replace }: PlantedBug, copy: string): string {
  mkdirSync(copy);
  for (const name of sources) cpSync(join(sourceRoot, name), join(copy, name), { recursive: true });
  symlinkSync(join(sourceRoot, 'node_modules'), join(copy, 'node_modules'));
  const text = readFileSync(join(copy, file), 'utf8');
  assert(text.split(find).length === 2, `${file} must contain this once: ${find}`);
  writeFileSync(
    join(copy, file),
    text.replace(find, () => replace),
  );
  return copy;
}
