// Keeps the open files that have no name any more. After the switch, a client opens each file again by its gfid, which needs a handle. A
// deleted file gets a hard link to its entry in .glusterfs/unlink. One that a rename has replaced has no link left, so it is copied. Each
// handle is removed when its clients have switched, and GlusterFS then frees the space as usual.
import {
  closeSync,
  constants,
  copyFileSync,
  linkSync,
  lstatSync,
  mkdirSync,
  openSync,
  readdirSync,
  realpathSync,
  rmSync,
  type Stats,
  statSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { delay } from '../../../../../shared/runtime/delay.ts';
import { tryOrNull } from '../../../../../shared/runtime/failures.ts';
import { attribute, gfidIn } from '../../../brick/attributes.ts';
import { textOf } from '../../../brick/entry.ts';
import { handleOf, isUuid } from '../../../brick/handles.ts';
import { bookkeepingPaths } from '../../../brick/own-entries.ts';
import { readAttributes } from '../../../brick/read-entry.ts';
import { attributeOf, pathOnly, statusAt } from '../../../brick/system-calls.ts';
import { openTree } from '../../../brick/tree.ts';
import { isReplacedAndWritten, listNameless, type NamelessFile } from '../../../host/open-files.ts';
import type { StateFile } from '../../../host/state-file.ts';
import type { Kept } from '../files.ts';
import { setTimes, wholeDirectory, writeDirectory } from './directory.ts';
import { poll } from './pool.ts';

/** A client opens a file again in the background, a moment after it has closed the old descriptor. */
const reopenMs = 3_000;
const closeMs = 100;
/** A client unlocks a file a second after its last use. */
const settleMs = 4_000;
const mostNames = 10;

type NamedFile = NamelessFile & { readonly gfid: string; readonly name: string };

export interface RunningBrick {
  readonly path: string;
  readonly pid: number;
}

export interface Keeper {
  /** Links the files that were deleted since the last call. It is cheap. */
  link(): Promise<void>;
  /** Also copies the replaced files. Those that are open for writing are only copied if `isFinal`. Returns the names of the others. */
  keep(isFinal: boolean): Promise<string[]>;
  /** Removes the handles that no client needs any more, which are all unless `isSwitched`. Returns whether none is left. */
  release(isSwitched: boolean): Promise<boolean>;
}

/** `file` lists each handle before it is created, so a later process removes what a crash has left. */
export async function openKeeper(bricks: readonly RunningBrick[], file: StateFile<Kept[]>): Promise<Keeper> {
  const kept = new Map(((await file.read()) ?? []).map((each) => [handleOf(each.brick, each.gfid), each]));
  const watched = new Map<string, { times: string; neededAt: number }>();
  const save = () => file.write([...kept.values()]);

  async function add(files: readonly Kept[], create: (file: Kept, handle: string) => void): Promise<void> {
    const wanted = files.filter(({ brick, gfid }) => statusOf(handleOf(brick, gfid)) === null);
    for (const each of wanted) kept.set(handleOf(each.brick, each.gfid), each);
    if (wanted.length > 0) await save();
    for (const each of wanted) {
      const handle = handleOf(each.brick, each.gfid);
      // It fails if the file was closed meanwhile, or if the disk is full.
      tryOrNull(() => {
        mkdirSync(dirname(handle), { recursive: true, mode: 0o700 });
        create(each, handle);
      });
    }
  }

  function link(): Promise<void> {
    const deleted = bricks.flatMap(({ path: brick }) =>
      (tryOrNull(() => readdirSync(join(brick, bookkeepingPaths.unlinked))) ?? [])
        .filter(isUuid)
        .map((gfid) => ({ brick, gfid, inode: statusOf(unlinkedOf({ brick, gfid }))?.ino ?? 0 })),
    );
    return add(deleted, (each, handle) => linkSync(unlinkedOf(each), handle));
  }

  async function keepOn(brick: RunningBrick, isFinal: boolean): Promise<NamedFile[]> {
    const open = findNameless(brick);
    await link();
    const settledBy = performance.now() + settleMs;
    for (const { gfid, inode, links, isReplaced, isWritable } of open) {
      const [handle, original = ''] = [handleOf(brick.path, gfid), links[0]];
      const isDue = isReplaced && (isFinal || !isWritable);
      if (isDue && (await poll(isFinal ? settledBy - performance.now() : 0, () => isSettled(original))))
        await add([{ brick: brick.path, gfid, inode }], () => copy(original, handle));
      const known = kept.get(handle);
      // Without a hold, a later descriptor can be that of a client which has switched.
      if (known !== undefined && (!isFinal || known.links === undefined)) known.links = links;
    }
    return open.filter(({ gfid }) => statusOf(handleOf(brick.path, gfid)) === null);
  }

  /** A client closes its old descriptor when it switches, and cannot write before that. If it does, a copy is outdated. */
  function isNeeded(handle: string, each: Kept): boolean {
    const old = openStatusOf(each);
    const [times, now] = [`${statusOf(handle)?.mtimeMs} ${old?.mtimeMs}`, performance.now()];
    const first = watched.getOrInsert(handle, { times, neededAt: now });
    if (old !== undefined && times === first.times) first.neededAt = now;
    return now - first.neededAt < reopenMs;
  }

  return {
    link,

    async keep(isFinal) {
      const unkept: NamedFile[] = [];
      for (const brick of bricks) unkept.push(...(await keepOn(brick, isFinal)));
      await save();
      // A brick closes its descriptor a moment after the client.
      if (unkept.length > 0) await delay(closeMs);
      return namesOf(unkept.filter((each) => openStatusOf(each) !== undefined));
    },

    async release(isSwitched) {
      for (const [handle, each] of kept) {
        if (isSwitched && isNeeded(handle, each)) continue;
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
export function nameReplacedFiles({ brick, pid }: { brick: string; pid: number }): string[] {
  return namesOf(findNameless({ path: brick, pid }).filter((file) => isReplacedAndWritten(file, Date.now())));
}

function namesOf(files: readonly NamedFile[]): string[] {
  return files.slice(0, mostNames).map(({ name }) => name.slice(0, 1_000));
}

/** A dispersed volume stores the size of its writes only when the client unlocks the file. An earlier copy would have wrong content. */
function isSettled(link: string): boolean {
  return (
    tryOrNull(() =>
      withOpen(link, (file) => !/[^0]/.test(attributeOf(file, attribute.fragmentDirty) ?? '')),
    ) ?? true
  );
}

/** Undefined if the brick has closed these descriptors. */
function openStatusOf({ inode, links = [] }: Pick<Kept, 'inode' | 'links'>): Stats | undefined {
  return links.flatMap((link) => tryOrNull(() => statSync(link)) ?? []).find(({ ino }) => ino === inode);
}

function findNameless({ path, pid }: RunningBrick): NamedFile[] {
  const tree = openTree(path);
  return listNameless('/proc', pid, realpathSync(path)).flatMap((file) => {
    const attributes = tryOrNull(() =>
      withOpen(file.links[0] ?? '', (open) => readAttributes(open, wholeDirectory)),
    );
    const gfid = gfidIn(attributes ?? {});
    // A file that a move has replaced on this brick is opened on its new one.
    if (attributes === null || gfid === null || attribute.linkTo in attributes) return [];
    const [name] = tree.pathsOfFile(attributes, 1);
    return {
      ...file,
      gfid,
      name: name === undefined ? `the file with the gfid ${gfid}` : `/${textOf(name)}`,
    };
  });
}

/** The handle appears only when the copy is complete. */
function copy(link: string, handle: string): void {
  const unfinished = `${handle}.copy`;
  try {
    withOpen(link, (original) => {
      const status = statusAt(original, '');
      copyFileSync(link, unfinished, constants.COPYFILE_FICLONE);
      withOpen(unfinished, (file) => {
        const attributes = readAttributes(original, wholeDirectory);
        writeDirectory(file, { ...status, mode: status.mode & 0o7777, attributes }, {});
        setTimes(file, status.mtimeMs);
      });
    });
    linkSync(unfinished, handle);
  } finally {
    rmSync(unfinished, { force: true });
  }
}

function withOpen<T>(path: string, use: (file: number) => T): T {
  const file = openSync(path, pathOnly);
  try {
    return use(file);
  } finally {
    closeSync(file);
  }
}

function unlinkedOf({ brick, gfid }: Pick<Kept, 'brick' | 'gfid'>): string {
  return join(brick, bookkeepingPaths.unlinked, gfid);
}

function statusOf(path: string): Stats | null {
  return tryOrNull(() => lstatSync(path));
}
