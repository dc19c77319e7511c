// Restores and deletes saved copies.
import { join } from 'node:path';
import { counted } from '../../../shared/lib/counted.ts';
import { savedRoot } from '../../../shared/model/plan/saved-copies.ts';
import type { RestoreStep } from '../../../shared/model/plan/saved-steps.ts';
import type { StepOf } from '../../../shared/model/plan/step.ts';
import { syncPath } from '../../../shared/runtime/files.ts';
import type { Filesystem } from '../../../shared/runtime/filesystem.ts';
import { readFolder } from '../saved/read-folder.ts';
import { runRestoreStep } from '../saved/restore-program.ts';
import { type Applied, refused, type StepEdges, type Verb } from './verb.ts';
import { volumeOfStep } from './volume-of-step.ts';

const throughMount = {
  isDone: () => Promise.resolve(false),

  async apply(step: RestoreStep, edges: StepEdges): Promise<Applied> {
    const found = await volumeOfStep(step, edges);
    return found.ok ? runRestoreStep(step, found.volume, edges.runCommand) : refused(found.sentence);
  },
};

const deleteSaved: Verb<'delete-saved'> = {
  isDone: () => Promise.resolve(false),

  async apply(step, { filesystem }) {
    await deleteParts(step, savedRoot, filesystem);
    return { kind: 'begun', message: `deleted ${counted(step.parts.length, 'saved part')}` };
  },
};

export const savedVerbs = {
  'stage-saved': throughMount,
  'restore-saved': throughMount,
  'clear-restore': throughMount,
  'delete-saved': deleteSaved,
};

/** A list of shards goes after them, so that a repeated step finds the rest. A note goes before its archive: alone, it means attributes. */
export async function deleteParts(
  { parts }: StepOf<'delete-saved'>,
  root: string,
  filesystem: Filesystem,
): Promise<void> {
  for (const [folder, own] of Map.groupBy(parts, (part) => part.folder)) {
    const stored = await readFolder(filesystem, { root, folder });
    const names = new Set(own.map(({ name }) => name).filter((name) => stored.has(name)));
    const needed = new Set(
      stored.values().flatMap(({ part, shards }) => (names.has(part.name) ? [] : shards)),
    );
    const all = [...names].flatMap((name) => [...(stored.get(name)?.shards ?? []), name]);
    for (const name of all.filter((each) => !needed.has(each)))
      for (const ending of ['json', 'tar'])
        await filesystem.rm(join(root, folder, `${name}.${ending}`), { force: true });
    if (all.length > 0) await syncPath(filesystem, join(root, folder));
  }
}
