// Keeps the open files that have no name any more. After the switch, a client opens each file again by its gfid, which needs a handle. A
// deleted file gets a hard link to its entry in .glusterfs/unlink. One that a rename has replaced has no link left, so it is copied. Each
// handle is removed when its clients have switched, and GlusterFS then frees the space as usual.

import {
  constants,
  copyFileSync,
  linkSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  realpathSync,
  rmSync,
  type Stats,
  statfsSync,
  statSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { tryOrNull } from '../../../../../shared/runtime/failures.ts';
import { attribute, gfidIn } from '../../../brick/attributes.ts';
import { textOf } from '../../../brick/entry.ts';
import { handleOf, isUuid } from '../../../brick/handles.ts';
import { bookkeepingPaths } from '../../../brick/own-entries.ts';
import { readAttributes } from '../../../brick/read-entry.ts';
import {
  attributeOf,
  pathOnly,
  pinnedPath,
  statusAt,
  unlessGone,
  withDescriptor,
} from '../../../brick/system-calls.ts';
import { openTree } from '../../../brick/tree.ts';
import { setTimes, writeMetadata } from '../../../brick/write-entry.ts';
import type { RunningBrick } from '../../../gluster/state-dump.ts';
import { isReplacedAndWritten, listNameless, type NamelessFile } from '../../../host/open-files.ts';
import type { StateFile } from '../../../host/state-file.ts';
import type { Kept } from '../files.ts';
import { wholeDirectory } from './directory.ts';
import { poll } from './pool.ts';

/** A client opens a file again in the background, a moment after it has closed the old descriptor. */
const reopenMs = 3_000;
/** Without a hold, a client that has written within this time may not have switched yet. */
const idleMs = 2_000;
/** A client unlocks a file a second after its last use. */
const settleMs = 4_000;
const mostLateBytes = 256 * 1024 ** 2;
const mostNames = 10;

type NamedFile = NamelessFile & { readonly brick: string; readonly gfid: string; readonly name: string };

/** Before the switch, or after it with or without a hold. */
type Moment = 'before' | 'held' | 'unheld';

export interface Keeper {
  /** Links the files that were deleted since the last call. It is cheap. */
  link(): Promise<void>;
  /** Also copies the replaced files, but before the switch only those that are not open for writing. */
  keep(moment: Moment): Promise<void>;
  /** The names of files that were open, and have no handle. In a hold, a client cannot have lost one that it has closed. */
  lost(wasHeld: boolean): string[];
  /**
   * Removes the handles that no client needs any more. Unless `isSwitched`, those are all but the ones of an earlier switch. With `isHealed`,
   * a write ends a handle too, because it would stay a pending heal. Returns whether none is left.
   */
  release(isSwitched: boolean, isHealed: boolean): Promise<boolean>;
}

/** `file` lists each handle before it is created, so a later process removes what a crash has left. */
export async function openKeeper(bricks: readonly RunningBrick[], file: StateFile<Kept[]>): Promise<Keeper> {
  const kept = new Map(((await file.read()) ?? []).map((each) => [handleOf(each.brick, each.gfid), each]));
  const watched = new Map<string, { times: string; neededAt: number }>();
  const save = () => file.write([...kept.values()]);

  const lacksHandle = ({ brick, gfid }: Kept): boolean => statusOf(handleOf(brick, gfid)) === null;

  async function note(files: readonly Kept[]): Promise<void> {
    for (const each of files) Object.assign(kept.getOrInsert(handleOf(each.brick, each.gfid), each), each);
    if (files.length > 0) await save();
  }

  async function link(): Promise<void> {
    const deleted = bricks
      .flatMap(({ path: brick }) =>
        (tryOrNull(() => readdirSync(join(brick, bookkeepingPaths.unlinked))) ?? [])
          .filter(isUuid)
          .map((gfid) => ({ brick, gfid, inode: 0 })),
      )
      .filter(lacksHandle);
    await note(deleted.filter(({ brick, gfid }) => !kept.has(handleOf(brick, gfid))));
    for (const each of deleted) createHandle(each, (handle) => linkSync(unlinkedOf(each), handle));
  }

  async function keep(moment: Moment): Promise<void> {
    const open = bricks.flatMap(findNameless);
    // Without a hold, a later descriptor can be that of a client which has switched.
    const isNew = (each: Kept): boolean => {
      const known = kept.get(handleOf(each.brick, each.gfid));
      return known === undefined ? lacksHandle(each) : moment !== 'unheld' || known.links === undefined;
    };
    await note(
      open.filter(isNew).map(({ brick, gfid, inode, links, name }) => ({ brick, gfid, inode, links, name })),
    );
    await link();
    const settledBy = performance.now() + (moment === 'before' ? 0 : settleMs);
    for (const each of open.filter(lacksHandle)) {
      if (!each.isReplaced || (each.isWritable && moment === 'before')) continue;
      const isDue = () =>
        withOpen(each, (original) => isSettled(original, each.isWritable && moment === 'unheld')) ?? true;
      if (await poll(settledBy - performance.now(), isDue))
        createHandle(each, (handle) =>
          withOpen(each, (original) =>
            copy(original, handle, moment === 'before' ? Number.POSITIVE_INFINITY : mostLateBytes),
          ),
        );
    }
  }

  /** A client closes its old descriptor when it switches. If it writes there before that, a copy is outdated. */
  function isNeeded(handle: string, each: Kept, isHealed: boolean): boolean {
    const [old, own, now] = [openStatusOf(each), statusOf(handle), performance.now()];
    const times = `${isHealed && own?.mtimeMs} ${old?.ino !== own?.ino && old?.mtimeMs}`;
    const first = watched.getOrInsert(handle, { times, neededAt: now });
    if (old !== undefined && times === first.times) first.neededAt = now;
    return now - first.neededAt < reopenMs;
  }

  return {
    link,
    keep,

    lost(wasHeld) {
      // What a brick has lost by its own restart, its copies still have.
      const isOfRunning = ({ links = [] }: Kept): boolean =>
        bricks.some(({ pid }) => links[0]?.startsWith(`/proc/${pid}/`));
      const missing = [...kept.values()].filter(isOfRunning).filter(lacksHandle);
      return namesOf(wasHeld ? missing.filter((each) => openStatusOf(each) !== undefined) : missing);
    },

    async release(isSwitched, isHealed) {
      for (const [handle, each] of kept) {
        if (isSwitched) each.isSwitched = true;
        if (each.isSwitched && isNeeded(handle, each, isHealed)) continue;
        const [status, unlinked] = [statusOf(handle), statusOf(unlinkedOf(each))];
        // With another link, a client has given the file a name again.
        if (status?.isFile() && status.nlink === (unlinked?.ino === status.ino ? 2 : 1)) rmSync(handle);
        rmSync(`${handle}.copy`, { force: true });
        kept.delete(handle);
      }
      await save();
      return kept.size === 0;
    },
  };
}

/** The task that names the replaced files which programs are writing to. */
export function nameReplacedFiles(brick: RunningBrick): string[] {
  return namesOf(findNameless(brick).filter((file) => isReplacedAndWritten(file, Date.now())));
}

function namesOf(files: readonly Kept[]): string[] {
  return files.flatMap(({ name }) => name?.slice(0, 1_000) ?? []).slice(0, mostNames);
}

/** It fails if the file was closed meanwhile, or if the disk is full. */
function createHandle({ brick, gfid }: Kept, create: (handle: string) => void): void {
  tryOrNull(() => {
    mkdirSync(dirname(handleOf(brick, gfid)), { recursive: true, mode: 0o700 });
    create(handleOf(brick, gfid));
  });
}

/** A dispersed volume stores the size of its writes only when the client unlocks the file. An earlier copy would have wrong content. */
function isSettled(file: number, mustBeIdle: boolean): boolean {
  const isIdle = Date.now() - statusAt(file, '').mtimeMs > idleMs;
  return (isIdle || !mustBeIdle) && !/[^0]/.test(attributeOf(file, attribute.fragmentDirty) ?? '');
}

/** Undefined if the brick has closed these descriptors. */
function openStatusOf({ inode, links = [] }: Pick<Kept, 'inode' | 'links'>): Stats | undefined {
  return links.flatMap((link) => tryOrNull(() => statSync(link)) ?? []).find(({ ino }) => ino === inode);
}

function findNameless({ path, pid }: RunningBrick): NamedFile[] {
  const tree = openTree(path);
  return listNameless('/proc', pid, realpathSync(path)).flatMap((file) => {
    const attributes = withOpen(file, (open) => readAttributes(open, wholeDirectory));
    const gfid = gfidIn(attributes ?? {});
    // A file that a move has replaced on this brick is opened on its new one.
    if (attributes === null || gfid === null || attribute.linkTo in attributes) return [];
    const [name] = tree.pathsOfFile(attributes, 1);
    return {
      ...file,
      brick: path,
      gfid,
      name: name === undefined ? `the file with the gfid ${gfid}` : `/${textOf(name)}`,
    };
  });
}

/** The handle appears only when the copy is complete. */
function copy(original: number, handle: string, mostBytes: number): void {
  const [unfinished, status] = [`${handle}.copy`, statusAt(original, '')];
  try {
    // Without reflinks, a copy must neither fill the disk nor keep clients waiting.
    const { bavail, bsize } = statfsSync(dirname(handle));
    const fits = status.size <= Math.min(mostBytes, (bavail * bsize) / 2);
    copyFileSync(
      pinnedPath(original),
      unfinished,
      fits ? constants.COPYFILE_FICLONE : constants.COPYFILE_FICLONE_FORCE,
    );
    withDescriptor(unfinished, pathOnly, (file) => {
      const attributes = readAttributes(original, wholeDirectory);
      writeMetadata(file, { ...status, mode: status.mode & 0o7777, attributes });
      setTimes(file, status.mtimeMs);
    });
    linkSync(unfinished, handle);
  } finally {
    rmSync(unfinished, { force: true });
  }
}

/** Null if the brick has closed the file. The numbers of its descriptors may belong to other files by now. */
function withOpen<T>({ inode, links }: NamelessFile, use: (file: number) => T): T | null {
  for (const link of links) {
    const found = unlessGone(() =>
      withDescriptor(link, pathOnly, (file) =>
        statusAt(file, '').inode === inode ? { value: use(file) } : null,
      ),
    );
    if (found !== null) return found.value;
  }
  return null;
}

function unlinkedOf({ brick, gfid }: Pick<Kept, 'brick' | 'gfid'>): string {
  return join(brick, bookkeepingPaths.unlinked, gfid);
}

function statusOf(path: string): Stats | null {
  return tryOrNull(() => lstatSync(path));
}
