// Saves and discards the copies on one brick that lose a repair. GlusterFS's own command cannot resolve different file types, and saves
// nothing. The winning copy is never touched, and each change follows a durable copy, so these verbs can be killed at any line.
import { join } from 'node:path';
import { counted } from '../../../shared/lib/counted.ts';
import { MortarError } from '../../../shared/lib/errors.ts';
import type { LosingCopy } from '../../../shared/model/plan/copy-steps.ts';
import type { StepOf } from '../../../shared/model/plan/step.ts';
import { describeEntry } from '../../../shared/model/report/heal-entries.ts';
import { gfidIn, readAttributes, writeAttribute } from '../entries/entry-attributes.ts';
import { gfidLink } from '../entries/gfid-paths.ts';
import { type OpenEntry, withEntry } from '../entries/open-entry.ts';
import { removeName } from '../entries/remove-copy.ts';
import { saveAttributes, saveCopy } from '../entries/save-copy.ts';
import { readBlameKeys, withoutBlame } from '../heals/blames.ts';
import { healIndex } from '../heals/sample-entries.ts';
import { expectBrick } from '../root-observers/read-brick-attributes.ts';
import type { StepEdges, Verb } from './verb.ts';

type CopyStep = StepOf<'save-copies' | 'discard-copies'>;

export const saveCopies: Verb<'save-copies'> = {
  isDone: () => Promise.resolve(false),

  async apply(step, edges) {
    await expectBrick(step, edges.runCommand);
    const saved: string[] = [];
    for (const copy of step.copies) {
      const isThere = await withCopy(step, copy, edges, async (entry) => {
        expectAsShown(entry, copy);
        saved.push(await save(entry, copy, step, edges));
      });
      if (!isThere && copy.loses.kind !== 'remains') throw hasChanged(copy);
    }
    const others = saved.length > 1 ? ` and ${saved.length - 1} more` : '';
    return { kind: 'begun', message: `saved ${saved[0] ?? 'nothing, because only marks are left'}${others}` };
  },
};

export const discardCopies: Verb<'discard-copies'> = {
  isDone: () => Promise.resolve(false),

  async apply(step, edges) {
    await expectBrick(step, edges.runCommand);
    for (const copy of step.copies) {
      await withCopy(step, copy, edges, (entry) => discard(entry, copy, step, edges));
      // Last, so that the entry is still reported after a crash.
      if (copy.loses.kind === 'remains')
        await edges.filesystem.rm(join(step.path, healIndex, copy.gfid), { force: true });
    }
    return { kind: 'begun', message: `discarded ${counted(step.copies.length, 'copy', 'copies')}` };
  },
};

/** Returns whether the copy exists. After a discard, a heal may already have put the winner under its name. */
async function withCopy(
  { path: brick }: CopyStep,
  { gfid, path, loses }: LosingCopy,
  { runCommand }: StepEdges,
  use: (entry: OpenEntry) => Promise<void>,
): Promise<boolean> {
  const useAt = (place: string): Promise<boolean | null> =>
    withEntry(brick, place, async (entry) => {
      const isLinkOfFile = place !== path && entry.stats.isFile();
      if (!isLinkOfFile && gfidIn(await readAttributes(entry, runCommand)) !== gfid) return false;
      await use(entry);
      return true;
    });
  if (path !== null && (await useAt(path))) return true;
  return loses.kind !== 'name' && (await useAt(gfidLink(gfid))) === true;
}

async function save(
  entry: OpenEntry,
  { loses }: LosingCopy,
  { volume }: CopyStep,
  edges: StepEdges,
): Promise<string> {
  if (loses.kind === 'content' && !loses.aspects.includes('data'))
    return saveAttributes(entry, volume, edges);
  return (await saveCopy(entry, volume, edges)).archive;
}

async function discard(entry: OpenEntry, copy: LosingCopy, step: CopyStep, edges: StepEdges): Promise<void> {
  const { loses } = copy;
  if (loses.kind !== 'content') {
    expectAsShown(entry, copy);
    await removeName(entry, step.volume, edges);
    return;
  }
  const [key] =
    [...(await readBlameKeys(step.volume, edges))].find(([, brick]) => brick === loses.winner) ?? [];
  if (key === undefined)
    throw new MortarError('order-refused', `${loses.winner} is not a brick of ${step.volume}`);
  const blame = (await readAttributes(entry, edges.runCommand))[key] ?? '';
  const rest = withoutBlame(blame, loses.aspects);
  // Clients cannot write to a file in split-brain. So after a change it has a source again, and its counters are in use.
  if (rest === blame || !isAsShown(entry, copy)) return;
  await save(entry, copy, step, edges);
  await writeAttribute(entry, key, rest, edges.runCommand);
}

function isAsShown({ stats }: OpenEntry, { shown, loses }: LosingCopy): boolean {
  if (loses.kind === 'remains' && (shown === null || stats.nlink !== 1n)) return false;
  return (
    shown === null || (Number(stats.size) === shown.sizeBytes && Number(stats.mtimeMs) === shown.modifiedAt)
  );
}

function expectAsShown(entry: OpenEntry, copy: LosingCopy): void {
  if (!isAsShown(entry, copy)) throw hasChanged(copy);
}

function hasChanged(copy: LosingCopy): MortarError {
  return new MortarError(
    'order-refused',
    `${describeEntry(copy)} has changed since the preview: run mortar repair again`,
  );
}
