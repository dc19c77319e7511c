// What the stages of a repair of files share. A problem with one file does not stop the work on the others.
import { basename, dirname } from 'node:path';
import { AssertionError } from '../../../../shared/lib/assert.ts';
import { describeError, MortarError } from '../../../../shared/lib/errors.ts';
import { minuteMs } from '../../../../shared/lib/time.ts';
import type { RepairFiles } from '../../../../shared/model/plan/repair-files.ts';
import type { DamagedFile } from '../../../../shared/model/report/damaged-files.ts';
import type { RunCommand } from '../../../../shared/runtime/run-command.ts';
import { type BrickCopy, gfidIn, readAttributes } from '../../brick/entries/entry-attributes.ts';
import { gfidLink, pathsOfFile } from '../../brick/entries/gfid-paths.ts';
import { isSameInode, withEntry } from '../../brick/entries/open-entry.ts';
import type { SaveEdges } from '../../brick/entries/save-copy.ts';
import type { GraphEdges, MountEdges, WholeGraph } from '../../mount/volume-graph.ts';
import { isLinkPath } from '../scan/judge-entry.ts';
import type { Applied, StepEdges } from '../verb.ts';

export interface FileWork extends SaveEdges, GraphEdges {
  readonly step: RepairFiles;
  /** As for `judgeEntry`. */
  readonly hasTimes: boolean;
}

/** For the stages that also look at other bricks. */
export interface WholeWork extends FileWork, MountEdges {
  readonly graph: WholeGraph;
  readonly isDispersed: boolean;
}

/** As `withEntry`, in the brick of the step. */
export function withCopy<T>(
  { path, gfid }: Omit<DamagedFile, 'sign'>,
  { step, runCommand }: FileWork,
  use: (copy: BrickCopy) => T | Promise<T>,
): Promise<T | null> {
  return withEntry(step.path, gfid === undefined ? path : gfidLink(gfid), async (entry) =>
    use({ ...entry, attributes: await readAttributes(entry, runCommand) }),
  );
}

/** Returns the results other than null, and a sentence for each file for which `use` has thrown. */
export async function tryEach<File extends { readonly path: string }, T>(
  files: readonly File[],
  use: (file: File) => Promise<T | null>,
): Promise<{ results: T[]; problems: string[] }> {
  const results: T[] = [];
  const problems: string[] = [];
  for (const file of files) {
    try {
      const result = await use(file);
      if (result !== null) results.push(result);
    } catch (error) {
      if (error instanceof AssertionError) throw error;
      problems.push(`${file.path}: ${describeError(error)}`);
    }
  }
  return { results, problems };
}

/** Gives up on one file of `tryEach`. */
export function leave(why: string): never {
  throw new MortarError('conflict', why);
}

export function conclude(done: string, problems: readonly string[]): Applied {
  if (problems.length === 0) return { kind: 'begun', message: done };
  return { kind: 'failed', message: `${done}, but not ${problems.join('; ')}` };
}

/** The paths under which clients see `copy`, as far as they are recorded. */
export async function namesOf(copy: BrickCopy): Promise<string[]> {
  const names: string[] = [];
  for (const path of new Set([copy.path, ...(await pathsOfFile(copy.root, copy.attributes))])) {
    const isSame = await withEntry(copy.root, path, async ({ stats }) => isSameInode(stats, copy.stats));
    if (isSame && !isLinkPath(path)) names.push(path);
  }
  return names;
}

/** The name of the entry at `path` for `runOnPart`. */
export async function nameInParent(path: string, work: FileWork): Promise<string> {
  const parent = await withCopy({ path: dirname(path) }, work, ({ stats, attributes }) =>
    stats.isDirectory() ? gfidIn(attributes) : null,
  );
  return `${parent ?? leave(`the directory of ${path} has no gfid`)}/${basename(path)}`;
}

/** Whether a counter of pending heals is set. */
export function isPending({ attributes }: Pick<BrickCopy, 'attributes'>, name: string): boolean {
  return /[^0]/.test(attributes[name] ?? '');
}

/** An order has eleven minutes. */
const limitMs = 10 * minuteMs;

/** Starts no program that could outlast the order. */
export function withinLimit({ clock, runCommand }: Pick<StepEdges, 'clock' | 'runCommand'>): RunCommand {
  const endsAt = clock.elapsed() + limitMs;
  return async (command) => {
    if (clock.elapsed() + command.timeoutMs > endsAt)
      throw new MortarError('command-timed-out', 'the step has too little time left; repeat the repair');
    return runCommand(command);
  };
}
