// Builds the directories of a new brick beside it, and moves them in while clients are held. Until then they may be outdated, and a client
// that found one would bring a deleted or renamed directory back. So a crash at any line leaves only correct directories on the brick.
import {
  existsSync,
  fsyncSync,
  lstatSync,
  mkdirSync,
  renameSync,
  rmdirSync,
  rmSync,
  symlinkSync,
} from 'node:fs';
import { dirname } from 'node:path';
import { MortarError } from '../../../../../shared/lib/errors.ts';
import { tryOrNull } from '../../../../../shared/runtime/failures.ts';
import { attribute } from '../../../brick/attributes.ts';
import { bytesOf, type Entry, isDirectory, textOf } from '../../../brick/entry.ts';
import { asUuid, gfidLink, handleOf, handleStore, rootGfid } from '../../../brick/handles.ts';
import {
  attributeOf,
  forListing,
  pinnedPath,
  removeAttribute,
  setAttribute,
  syncFilesystem,
  unlessGone,
  withDescriptor,
} from '../../../brick/system-calls.ts';
import { openTree, type Tree } from '../../../brick/tree.ts';
import { setTimes } from '../../../brick/write-entry.ts';
import {
  type Directory,
  directoryOf,
  lastNameOf,
  listSubdirectories,
  parentOf,
  wholeDirectory,
  withoutMark,
  writeDirectory,
} from './directory.ts';

/** No names belong here yet. No client has the commit hash 1, so all of them search every subvolume, whatever cluster.lookup-optimize is. */
const emptyLayout = '00000001000000000000000000000000';
/** It overlaps the layout of an old brick. To repair that, a client needs the lock that the leader holds. */
export const faultyLayout = '00000001000000000000000100000002';

export interface Stage {
  /** The directories as the leader has last described them, until they are published. */
  readonly tree: Tree;
  begin(): void;
  put(directory: Directory): void;
  remove(path: string, gfid: string): void;
  sync(): void;
  /** Before the add-brick: gives the brick its handles, and the directories that clients have mounted, with the fault that holds them. */
  arm(roots: readonly string[], isHeld: boolean): void;
  /** In the hold: moves all directories into the brick. */
  publish(): void;
  /** Removes the faults. */
  release(): void;
  /** glusterd does not sync the volume ID that it gives the brick, and without it the brick would not start after a power failure. */
  syncIfClaimed(): void;
  /** Whether GlusterFS has ever served the brick. */
  hasStarted(): boolean;
  /** Takes back what `arm` has done. A brick that `isInVolume` or has started keeps its directories. */
  disarm(isInVolume: boolean): void;
  discard(): void;
}

/** With `takesMarks`, this brick is the authority for the permissions of directories that have none, as in a volume with one subvolume. */
export function openStage(brick: string, takesMarks: boolean): Stage {
  const top = `${brick}.mortar-stage`;
  const staged = openTree(`${top}/tree`);
  const live = openTree(brick);
  // The handles are outside the brick until it is armed, and then this is a link to them.
  const store = `${top}/${handleStore}`;
  let isSynced = false;
  /** What `arm` has created, parents first. */
  const mounted = new Set<string>();
  const hasStarted = (): boolean => unlessGone(() => live.at(gfidLink(rootGfid), {}, () => true)) ?? false;

  function link(root: string, gfid: string, parent: Entry, name: string): void {
    const handle = handleOf(root, gfid);
    const above = parent.parent === null ? rootGfid : (parent.gfid ?? '');
    mkdirSync(dirname(handle), { recursive: true, mode: 0o700 });
    rmSync(handle, { force: true });
    symlinkSync(bytesOf(`../../${above.slice(0, 2)}/${above.slice(2, 4)}/${asUuid(above)}/${name}`), handle);
  }

  function create(tree: Tree, directory: Directory): void {
    const { path, gfid, mtimeMs } = directory;
    const write = (_: Entry, file: number): true => {
      writeDirectory(file, directory);
      setTimes(file, mtimeMs);
      return true;
    };
    if (tree.at(path, {}, write)) return;
    inParent(tree, path, (place, parent) => {
      mkdirSync(place);
      tree.at(path, {}, (entry, file) => {
        setAttribute(file, attribute.gfid, gfid);
        setAttribute(file, attribute.layout, emptyLayout);
        write(entry, file);
      });
      if (tree === staged) link(top, gfid, parent, lastNameOf(path));
    });
  }

  /** A directory exists already if it is mounted, or if a client that was not held has created it. */
  function merge(path: string): void {
    const found = staged.at(path, wholeDirectory, (entry, file) => ({
      directory: directoryOf(path, entry),
      children: listSubdirectories(path, file),
    }));
    for (const child of found?.children ?? []) {
      const there = live.at(child, { gfid: true }, ({ gfid }) => ({ gfid }));
      if (there === null)
        inParent(staged, child, (from) => inParent(live, child, (to) => renameSync(from, to)));
      else if (there.gfid === gfidAt(staged, child)) merge(child);
      else throw new MortarError('conflict', `${brick} has another ${textOf(child)}`);
    }
    if (found !== null) create(live, found.directory);
  }

  /** Only the directories that `arm` has created can have a fault, and those are still in the staged tree too. */
  function release(path: string): void {
    const isThere = live.at(path, {}, (entry, file) => {
      if (isDirectory(entry) && attributeOf(file, attribute.layout) === faultyLayout)
        setAttribute(file, attribute.layout, emptyLayout);
      return isDirectory(entry);
    });
    if (isThere) for (const child of childrenOf(staged, path)) release(child);
  }

  /** GlusterFS cannot create a directory whose handle names another place. */
  function unlinkHandles(): void {
    for (const { gfid, name, parent } of staged.walk({ gfid: true })) {
      if (gfid === null || parent === null || live.at({ gfid }, {}, () => true)) continue;
      rmSync(handleOf(brick, gfid), { force: true });
      // A client may just have created it, and used this handle.
      live.at({ gfid: parent.gfid ?? rootGfid }, {}, (above, file) => {
        const created = openTree(pinnedPath(file)).at(name, { gfid: true }, (entry) => entry.gfid);
        if (created === gfid) link(brick, gfid, above, name);
      });
    }
  }

  /** Only empty directories are deleted, so nothing can be lost. */
  function empty(path: string): void {
    for (const child of childrenOf(live, path)) {
      empty(child);
      inParent(live, child, (place) => rmdirSync(place));
    }
  }

  const discard = (): void => rmSync(top, { recursive: true, force: true });

  return {
    tree: staged,
    hasStarted,
    discard,

    begin() {
      discard();
      for (const path of [top, store, staged.root]) mkdirSync(path, { mode: 0o700 });
    },

    put(directory) {
      const isMarked =
        takesMarks && directory.path !== '.' && !(attribute.layoutMark in directory.attributes);
      const mark = isMarked && { [attribute.layoutMark]: '00000000' };
      create(staged, { ...directory, attributes: { ...withoutMark(directory.attributes), ...mark } });
    },

    remove(path, gfid) {
      rmSync(handleOf(top, gfid), { force: true });
      inParent(staged, path, (place) => rmdirSync(place));
    },

    sync: () => withDescriptor(top, forListing, syncFilesystem),

    arm(roots, isHeld) {
      if ([...live.names('.')].some((name) => name !== handleStore))
        throw new MortarError('conflict', `${brick} is not empty`);
      renameSync(store, `${brick}/${handleStore}`);
      symlinkSync(`${brick}/${handleStore}`, store);
      for (const root of roots) {
        const names = root === '.' ? [] : root.split('/');
        for (const path of ['.', ...names.map((_, last) => names.slice(0, last + 1).join('/'))]) {
          const directory = staged.at(path, wholeDirectory, (entry) => directoryOf(path, entry));
          if (directory === null) continue;
          // With the mark, its permissions would count before they are final.
          create(live, { ...directory, attributes: withoutMark(directory.attributes) });
          if (path !== '.') mounted.add(path);
        }
        live.at(root, {}, (_, file) =>
          setAttribute(file, attribute.layout, isHeld ? faultyLayout : emptyLayout),
        );
      }
    },

    publish() {
      // A directory that was mounted may have been renamed since.
      for (const path of [...mounted].reverse())
        if (gfidAt(live, path) !== gfidAt(staged, path)) inParent(live, path, (place) => rmdirSync(place));
      merge('.');
      withDescriptor(brick, forListing, fsyncSync);
    },

    release: () => release('.'),

    syncIfClaimed() {
      if (isSynced || !live.at('.', {}, (_, file) => attributeOf(file, attribute.volumeId))) return;
      withDescriptor(brick, forListing, fsyncSync);
      isSynced = true;
    },

    disarm(isInVolume) {
      // While the handles are outside, the directory is as it was found.
      if (!existsSync(top) || unlessGone(() => lstatSync(store).isDirectory())) return;
      if (isInVolume || hasStarted()) return unlinkHandles();
      empty('.');
      live.at('.', {}, (_, file) => {
        writeDirectory(file, { uid: 0, gid: 0, mode: 0o755, attributes: {} });
        tryOrNull(() => removeAttribute(file, attribute.layout));
      });
      unlessGone(() => renameSync(`${brick}/${handleStore}`, `${top}/disarmed`));
    },
  };
}

/** Calls `change` with the place of `path` in its parent, whose times it keeps. */
function inParent(tree: Tree, path: string, change: (place: Buffer, parent: Entry) => void): void {
  const isDone = tree.at(parentOf(path), { gfid: true }, (parent, file) => {
    change(bytesOf(`${pinnedPath(file)}/${lastNameOf(path)}`), parent);
    setTimes(file, parent.status.mtimeMs);
    return true;
  });
  if (!isDone) throw new MortarError('not-found', `${tree.root} lacks the parent of ${textOf(path)}`);
}

function gfidAt(tree: Tree, path: string): string | null {
  return tree.at(path, { gfid: true }, ({ gfid }) => gfid);
}

function childrenOf(tree: Tree, path: string): string[] {
  return unlessGone(() => tree.at(path, {}, (_, file) => listSubdirectories(path, file))) ?? [];
}
