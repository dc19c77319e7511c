// What can happen to a copy. Only change-copies.ts carries a fate out.
import { chmod, rename, rm, truncate } from 'node:fs/promises';
import { isDeepStrictEqual } from 'node:util';
import { present } from '../../../../../shared/lib/assert.ts';
import { type Aspect, attribute, blameAttribute, withoutBlame } from '../../../brick/attributes.ts';
import { placeOf, withEntry, withPlace } from '../../../brick/entries/open-entry.ts';
import type { SavedCopy } from '../../../brick/entries/save-copy.ts';
import { removeAttribute, setAttribute } from '../../../brick/system-calls.ts';
import type { GraphBrick } from '../../../gluster/parse-client-graph.ts';
import { runInUnit } from '../../../host/run-in-unit.ts';
import { asMoved, type Copy, hasGfid, withMounted } from './copy.ts';
import { type MovedCopy, pointerMode } from './judge-move.ts';
import { type Overwriting, saveReadings } from './overwrite-copies.ts';
import { prepareRemoval } from './remove-copy.ts';
import { leave } from './results.ts';
import type { Work } from './work.ts';

/** It is deleted from the brick with all that is below it: for wrong content with `all` its names, and for a wrong name with that `one`. */
interface Remove {
  readonly kind: 'remove';
  readonly names: 'all' | 'one';
}

/** It stops blaming `winner` in a split-brain, and so a heal overwrites it. */
interface GiveWay {
  readonly kind: 'give-way';
  readonly winner: GraphBrick;
  readonly aspects: readonly Aspect[];
}

interface Rename {
  readonly kind: 'rename';
  readonly to: string;
  readonly gfid: string;
  readonly isDirectory: boolean;
}

/** A foreign entry gets a free name on the disk. It has no records, and a lookup would give it a gfid. */
interface SetAside {
  readonly kind: 'set-aside';
  readonly to: string;
}

/**
 * An interrupted move ends as GlusterFS would have ended it: the old copy loses its marks, or is deleted. That happens through a mount of
 * its subvolume, so all bricks change together, and none can heal the old copy back.
 */
interface EndMove {
  readonly kind: 'unmark' | 'drop-old';
  readonly path: string;
  /** What the subvolume has shown when the copies were compared. */
  readonly old: MovedCopy;
}

export type Fate = Remove | GiveWay | Overwriting | Rename | SetAside | EndMove;

export function losesContent(fate: Fate): boolean {
  if (fate.kind === 'give-way') return fate.aspects.includes('data');
  if (fate.kind === 'overwrite') return fate.isOfContent;
  return fate.kind === 'remove' || fate.kind === 'drop-old';
}

interface Actions {
  /** For what the archive of the copy does not have. */
  saveMore?(): Promise<void>;
  /** `saved` is null unless the fate loses content. */
  carryOut?(saved: SavedCopy | null): void | Promise<void>;
}

/** Changes nothing yet, and throws if the fate is impossible. A rename has nothing to do here, and an overwrite follows later. */
export async function prepareFate(fate: Fate, copy: Copy, work: Work): Promise<Actions> {
  switch (fate.kind) {
    case 'remove': {
      const remove = await prepareRemoval(copy, fate.names);
      return { carryOut: (saved) => remove(present(saved, 'an archive')) };
    }
    case 'give-way':
      return { carryOut: () => giveWay(copy, fate) };
    case 'set-aside':
      return { carryOut: () => setAside(copy, fate) };
    case 'unmark':
      return { carryOut: () => unmark(fate, work) };
    case 'drop-old':
      return { carryOut: () => dropOldCopy(fate, work) };
    case 'overwrite':
      return { saveMore: () => saveReadings(copy.path, fate, work) };
    case 'rename':
      return {};
  }
}

function giveWay({ descriptor, attributes }: Copy, { winner, aspects }: GiveWay): void {
  const name = blameAttribute(winner.client);
  setAttribute(descriptor, name, withoutBlame(attributes[name] ?? '', aspects));
}

/**
 * Returns whether any brick had the old name. It renames through the brick's own process, which keeps the records of the names. A directory
 * must have one name on all subvolumes.
 */
export async function renameCopy(
  path: string,
  { to, gfid, isDirectory }: Rename,
  work: Work,
): Promise<boolean> {
  let isRenamed = false;
  for (const brick of isDirectory ? work.graph.bricks : [work.own])
    await withMounted(brick.client, { path }, work, async (copy) => {
      if (!hasGfid(copy, gfid)) return;
      // Any other brick has a step of its own.
      if (await isTaken(copy.root, to)) return brick !== work.own || leave(`${brick.spec} has another ${to}`);
      await withPlace(copy.root, to, (place) => rename(placeOf(copy), place));
      isRenamed = true;
    });
  return isRenamed;
}

async function setAside(copy: Copy, { to }: SetAside): Promise<void> {
  if (await isTaken(copy.root, to)) leave(`${to} is taken`);
  await withPlace(copy.root, to, (place) => rename(placeOf(copy), place));
}

async function isTaken(root: string, path: string): Promise<boolean> {
  return (await withEntry(root, path, async () => true)) === true;
}

/** This process may not give a file a mode with the setuid bit, even if it has that already. */
const unmarkScript = 'chmod g-s,-t "$1"';

function unmark(fate: EndMove, work: Work): Promise<void> {
  return withOldCopy(fate, work, async ({ pinned, descriptor }) => {
    const script = { script: unmarkScript, args: [pinned], timeoutMs: 30_000, maxOutputBytes: 4_096 };
    const { ok, said } = await runInUnit(script, work.runCommand);
    if (!ok) leave(`its mode cannot be set: ${said}`);
    removeAttribute(descriptor, attribute.linkTo);
  });
}

async function dropOldCopy(fate: EndMove, work: Work): Promise<void> {
  await withOldCopy(fate, work, async ({ pinned }) => {
    // The mode sends clients that have the file open to the new copy. A client's lookup may then delete the rest.
    await chmod(pinned, pointerMode);
    await truncate(pinned).catch(() => {});
  });
  await withMounted(work.own.subvolume, fate, work, async (rest) => {
    const { gfid, mode } = asMoved(rest);
    if (gfid === fate.old.gfid && mode === pointerMode) await rm(placeOf(rest), { force: true });
  });
}

async function withOldCopy(
  { path, old }: EndMove,
  work: Work,
  use: (copy: Copy) => Promise<void>,
): Promise<void> {
  const isUnchanged = await withMounted(work.own.subvolume, { path }, work, async (copy) => {
    if (!isDeepStrictEqual(asMoved(copy), old)) return false;
    await use(copy);
    return true;
  });
  if (!isUnchanged) leave('it has just changed; stop the programs that use it');
}
