// The files of a scrub on a brick. `list-N` is what the brick saw in round N, and `suspects-N` what the first brick made of all lists.
import { existsSync, mkdirSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { present } from '../../../../../shared/lib/assert.ts';
import type { ScrubScope } from '../../../../../shared/model/plan/scrub-steps.ts';
import { bytesOf, lettersOf } from '../../../brick/entry.ts';
import { publishInPieces } from '../../../brick/list-pieces.ts';
import { attachList, deleteList, type ListStore, publishList } from '../../../brick/list-store.ts';
import { requireBrick } from '../../../brick/tree.ts';
import { visitBrick } from '../../../mount/visit-brick.ts';
import { holdsData } from './find-aspects.ts';

export interface OnBrick {
  readonly brick: string;
  readonly volumeId: string;
}

export interface ScrubTask extends OnBrick {
  readonly key: string;
  readonly scope: ScrubScope;
  readonly volfile: string;
  /** Outside of the brick, so that a hanging disk does not block its reader. */
  readonly progressFile: string;
}

export function folderOf(brick: string): string {
  return join(brick, '.glusterfs/mortar-scrub');
}

/** Also deletes what other scrubs have left. */
export function openWorkspace({ brick, volumeId, key }: ScrubTask): ListStore {
  requireBrick(brick, volumeId);
  const store = storeOf(brick, key);
  mkdirSync(store.directory, { recursive: true });
  deleteStores(brick, key);
  return store;
}

export function closeWorkspace({ brick, volumeId }: OnBrick): void {
  // The brick may have left its volume, and its directory may be gone.
  if (!existsSync(folderOf(brick))) return;
  requireBrick(brick, volumeId);
  deleteStores(brick, null);
  rmSync(folderOf(brick), { recursive: true });
}

function storeOf(brick: string, key: string): ListStore {
  return { brick, key, directory: join(folderOf(brick), key) };
}

function deleteStores(brick: string, keptKey: string | null): void {
  for (const key of readdirSync(folderOf(brick))) {
    if (key === keptKey || !/^[0-9a-f]{32}$/.test(key)) continue;
    const store = storeOf(brick, key);
    deleteLists(store, () => true);
    rmSync(store.directory, { recursive: true });
  }
}

export function deleteLists(store: ListStore, isObsolete: (name: string) => boolean): void {
  for (const name of readdirSync(store.directory)) if (isObsolete(name)) deleteList(store, name);
}

/** Publishes what this brick has seen. */
export function publishLooks({ brick, key, scope }: ScrubTask, partial: string, name: string): void {
  const publish = holdsData(scope.position, scope.bricks.length, scope) ? publishList : publishInPieces;
  publish(storeOf(brick, key), partial, name);
}

export function hasList({ directory }: ListStore, name: string): boolean {
  return existsSync(join(directory, name));
}

/** Opens the list `name` of each brick at `positions`. */
export function withLists<T>(
  task: ScrubTask,
  positions: readonly number[],
  name: string,
  use: (lists: DatabaseSync[]) => T,
): T {
  const [position, ...others] = positions;
  if (position === undefined) return use([]);
  const { host, path, key } = present(task.scope.bricks[position], `brick ${position} of the subvolume`);
  const source = { host, path, key: present(key, `the key of ${host}:${path}`) };
  const visit = { volfile: task.volfile, scratch: storeOf(task.brick, task.key).directory };
  return visitBrick(source, [name], visit, ([file = '']) => {
    const list = new DatabaseSync(':memory:');
    try {
      attachList(list, file, 'list');
      list.exec('PRAGMA list.cache_size = -512');
      return withLists(task, others, name, (rest) => use([list, ...rest]));
    } finally {
      list.close();
    }
  });
}

/** Sorts a directory right before its content. It begins with a slash, because SQLite would take an empty value for null. */
export function keyOf(path: string): Buffer {
  return bytesOf(path === '.' ? '/' : `/\0${path.replaceAll('/', '\0')}`);
}

export function pathOfKey(key: Uint8Array): string {
  return lettersOf(key).slice(2).replaceAll('\0', '/') || '.';
}
