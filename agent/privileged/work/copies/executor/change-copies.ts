// The one path on which a repair changes a copy: check it, save it, prove that what must remain does, and only then carry out its fate.
// Each change follows a durable copy, and starts by reading the files again, so a step can be killed at any line and repeated.
import {
  type SavedCopy,
  type SaveEdges,
  saveAttributes,
  saveCopy,
} from '../../../brick/entries/save-copy.ts';
import { gfidLink, isLinkPath } from '../../../brick/handles.ts';
import { subvolumesIn } from '../../../gluster/parse-client-graph.ts';
import { atPath, type Copy, forNote, type Place, recordedPaths, withOwn } from './copy.ts';
import { type Fate, losesContent, prepareFate, renameCopy } from './fates.ts';
import { expectRemaining, type Remainder } from './must-remain.ts';
import { expectClosed } from './open-clients.ts';
import { overwriteCopies } from './overwrite-copies.ts';
import { leave, leftOf, type Result, tryEach } from './results.ts';
import type { Work } from './work.ts';

/** A copy on the brick of the step, which a chooser has selected. */
export interface Target {
  /** Its name in messages. */
  readonly path: string;
  readonly place: Place;
  /** False if there is nothing to do. Throws if the evidence of the chooser no longer holds. Default: always. */
  isDue?(copy: Copy): boolean | Promise<boolean>;
  /** Throws if it is a problem that the brick lacks the copy. */
  ifMissing?(): unknown;
  /** The same for all parts of one file. */
  readonly group?: string | undefined;
}

/** For a copy that a later step will change, or that the change of another one makes GlusterFS overwrite. */
export interface Saving extends Target {
  /** Otherwise only owner, mode and attributes are saved. */
  readonly isOfContent: boolean;
}

export interface Change extends Target {
  readonly fate: Fate;
  /** All of these must hold. */
  readonly mustRemain: readonly [Remainder, ...Remainder[]];
}

export interface Saved {
  /** Its path in the volume, or else in the brick. */
  readonly name: string;
  /** The archive, or the note with the attributes. Null for a rename, which loses nothing. */
  readonly savedAs: string | null;
  /** On the brick. */
  readonly sizeBytes: number;
}

export function saveCopies<S extends Saving>(savings: readonly S[], work: Work): Promise<Result<S, Saved>[]> {
  return tryEach(savings, (saving) =>
    withDue(saving, work, async (copy) => {
      const savedAs = saving.isOfContent
        ? (await saveContent(copy, saving, work)).archive
        : await saveMetadata(copy, saving, work);
      return { name: nameOf(copy), savedAs, sizeBytes: copy.status.size };
    }),
  );
}

/** Works in the order of `changes`, but overwrites come into effect together, at the end. After `endsAt`, the rest is left as `late`. */
export async function changeCopies<C extends Change>(
  changes: readonly C[],
  work: Work,
  endsAt = Infinity,
): Promise<Result<C, Saved>[]> {
  const results = await tryEach(changes, async (change) => {
    if (work.clock.elapsed() > endsAt) leave('the step has no time left for it', 'late');
    if (change.fate.kind !== 'rename') return withDue(change, work, (copy) => changeCopy(copy, change, work));
    // It loses nothing, and needs no copy here: the brick may lack the name already, while others still have it.
    const isRenamed = await renameCopy(change.path, change.fate, work);
    return isRenamed ? { name: change.path, savedAs: null, sizeBytes: 0 } : null;
  });
  const released = results.flatMap(({ kind, file }) =>
    kind === 'done' && file.fate.kind === 'overwrite'
      ? { path: file.path, change: file, fate: file.fate }
      : [],
  );
  const overwritten = await overwriteCopies(released, work, async ({ change, fate }) => {
    // The saving of the other files has taken time, in which a client may have written this one.
    const isThere = await withOwn(atPath(gfidLink(fate.gfid)), work, async (copy) => {
      if (work.isDispersed && fate.isOfContent) await expectClosed(copy);
      await expectRemaining(change.mustRemain, copy, null, work);
      return true;
    });
    if (!isThere) leave('it has just been deleted');
  });
  const left = new Map(leftOf(overwritten).map((each) => [each.file.change, each]));
  return results.map((result) => {
    const problem = left.get(result.file);
    return problem === undefined ? result : { ...problem, file: result.file };
  });
}

/** The targets that a client has open are left. For a step that must change all of them or none. */
export function findOpen<T extends Target>(targets: readonly T[], work: Work): Promise<Result<T>[]> {
  return tryEach(targets, ({ place }) => withOwn(place, work, expectClosed));
}

async function withDue<T>(target: Target, work: Work, use: (copy: Copy) => Promise<T>): Promise<T | null> {
  const found = await withOwn(target.place, work, async (copy) => ({
    result: ((await target.isDue?.(copy)) ?? true) ? await use(copy) : null,
  }));
  if (found === null) await target.ifMissing?.();
  return found?.result ?? null;
}

async function changeCopy(copy: Copy, change: Change, work: Work): Promise<Saved> {
  const name = nameOf(copy);
  const { saveMore, carryOut } = await prepareFate(change.fate, copy, work);
  const content = losesContent(change.fate) ? await saveContent(copy, change, work) : null;
  const isKeptWhole = change.fate.kind === 'set-aside';
  const savedAs = content?.archive ?? (isKeptWhole ? null : await saveMetadata(copy, change, work));
  await saveMore?.();
  // After the saving, because that can take minutes.
  await expectRemaining(change.mustRemain, copy, content, work);
  if (content !== null) await expectClosed(copy);
  await carryOut?.(content);
  return { name, savedAs, sizeBytes: copy.status.size };
}

function saveContent(copy: Copy, target: Target, work: Work): Promise<SavedCopy> {
  return saveCopy(forNote(copy), work.volume, edgesFor(target, work, volumePathOf(copy)));
}

function saveMetadata(copy: Copy, target: Target, work: Work): Promise<string> {
  return saveAttributes(forNote(copy), work.volume, edgesFor(target, work, volumePathOf(copy)));
}

/** For what the brick of the step saves as a part of a group. */
export function edgesFor(
  { group: id }: Pick<Target, 'group'>,
  work: Work,
  volumePath: string | null,
): SaveEdges {
  const sets = subvolumesIn(work.graph);
  const group = id && { id, subvolume: sets.indexOf(work.own.subvolume), subvolumes: sets.length };
  return { ...work, origin: { isArbiter: work.own.isArbiter, volumePath, ...(group && { group }) } };
}

function volumePathOf(copy: Copy): string | null {
  return isLinkPath(copy.path) ? (recordedPaths(copy)[0] ?? null) : copy.path;
}

function nameOf(copy: Copy): string {
  return volumePathOf(copy) ?? copy.path;
}
