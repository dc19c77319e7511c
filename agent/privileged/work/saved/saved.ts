// Restores and deletes saved copies.
import { basename, join } from 'node:path';
import { counted } from '../../../../shared/lib/counted.ts';
import { describeError } from '../../../../shared/lib/errors.ts';
import { minuteMs } from '../../../../shared/lib/time.ts';
import { savedRoot } from '../../../../shared/model/plan/saved-copies.ts';
import type { RestoreStep } from '../../../../shared/model/plan/saved-steps.ts';
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import { isOptionOn } from '../../../../shared/model/volume/volume.ts';
import { isThere, readTextOrNull, syncPath } from '../../../../shared/runtime/files.ts';
import type { Filesystem } from '../../../../shared/runtime/filesystem.ts';
import { readOnlyHost } from '../../mount/mount.ts';
import { type Applied, refused, type StepEdges, type Verb } from '../verb.ts';
import { volumeOfStep } from '../volume-of-step.ts';
import { mostNoteBytes, parseNote, shardsIn } from './read-note.ts';

/** An order has eleven minutes. */
const timeoutMs = 10 * minuteMs;
const squashOptions = ['server.root-squash', 'server.all-squash'];

const throughMount = {
  isDone: () => Promise.resolve(false),

  async apply(step: RestoreStep, edges: StepEdges): Promise<Applied> {
    const found = await volumeOfStep(step, edges);
    if (!found.ok) return refused(found.sentence);
    const isSquashed = squashOptions.some((option) => isOptionOn(found.volume, option, false));
    // Attributes that the step overwrites are saved first.
    const isSaving = step.kind === 'restore-saved' && step.contentOf === step.destination;
    const unit = [...readOnlyHost, ...(isSaving ? [`ReadWritePaths=-${savedRoot}/${step.volume}`] : [])];
    return edges.runTask('restore-step', { step, isSquashed }, { timeoutMs, unit }).then(
      (message) => ({ kind: 'begun', message }),
      (error: unknown) => ({ kind: 'failed', message: describeError(error) }),
    );
  },
};

const deleteSaved: Verb<'delete-saved'> = {
  isDone: () => Promise.resolve(false),

  async apply(step, { filesystem }) {
    const count = await deleteParts(step, savedRoot, filesystem);
    return { kind: 'begun', message: `deleted ${counted(count, 'saved part')}` };
  },
};

export const savedVerbs = {
  'stage-saved': throughMount,
  'restore-saved': throughMount,
  'clear-restore': throughMount,
  'delete-saved': deleteSaved,
};

/**
 * Returns how many of the named parts it has removed. A list of shards goes after them, so that a repeated step finds the rest. A note goes
 * before its archive: alone, it means attributes.
 */
export async function deleteParts(
  { parts }: StepOf<'delete-saved'>,
  root: string,
  filesystem: Filesystem,
): Promise<number> {
  let count = 0;
  for (const [folder, own] of Map.groupBy(parts, (part) => part.folder)) {
    const directory = join(root, folder);
    if (!(await isThere(filesystem, directory))) continue;
    const shardsOf = async (name: string): Promise<string[]> =>
      shardsIn(
        parseNote(
          (await readTextOrNull(filesystem, join(directory, `${name}.json`), mostNoteBytes).catch(
            () => null,
          )) ?? '',
        ),
      );
    const names = new Set(own.map(({ name }) => name));
    const doomed = new Set<string>();
    for (const name of names) for (const each of [...(await shardsOf(name)), name]) doomed.add(each);
    // Other lists keep their shards.
    for await (const { name: file } of await filesystem.opendir(directory)) {
      const name = basename(file, '.json');
      if (name !== file && !names.has(name)) for (const shard of await shardsOf(name)) doomed.delete(shard);
    }
    for (const name of doomed)
      if ((await removePart(filesystem, join(directory, name))) && names.has(name)) count += 1;
    await syncPath(filesystem, directory);
  }
  return count;
}

/** Returns whether it was there. */
async function removePart(filesystem: Filesystem, stem: string): Promise<boolean> {
  let wasThere = false;
  for (const file of [`${stem}.json`, `${stem}.tar`]) {
    wasThere ||= await isThere(filesystem, file);
    await filesystem.rm(file, { force: true });
  }
  return wasThere;
}
