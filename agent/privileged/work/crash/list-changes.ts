// Lists the entries of a brick that have changed since some time. It walks their handles instead of their names, because a client can move a
// name to a directory that the walk has passed.
import { constants } from 'node:fs';
import { type Entry, isDirectory, isFile } from '../../brick/entry.ts';
import { asDigits, handleStore, isPrefix, isUuid } from '../../brick/handles.ts';
import { isGfidOfList } from '../../brick/list-store.ts';
import { openTree, requireBrick } from '../../brick/tree.ts';
import type { Position } from '../../brick/walk-tree.ts';

export interface Change {
  /** As a UUID. */
  readonly gfid: string;
  readonly kind: 'file' | 'directory' | 'other';
}

export interface ChangePage {
  readonly changes: readonly Change[];
  /** Null at the end of the brick. */
  readonly next: Position | null;
}

interface ChangeQuery {
  readonly brick: string;
  readonly volumeId: string;
  /** The least ctime, ms since 1970. */
  readonly since: number;
  readonly after: Position | null;
  readonly most: number;
}

/** What a slow walk has found is not held back for longer. */
const pageMs = 20_000;

export function listChanges({ brick, volumeId, since, after, most }: ChangeQuery): ChangePage {
  requireBrick(brick, volumeId);
  const skips = (entry: Entry): boolean =>
    entry.name !== handleStore && !(isDirectory(entry) ? isPrefix : isUuid)(entry.name);
  const walk = openTree(brick).walk({ top: handleStore, skips, ...(after && { after }) });
  const endsAt = performance.now() + pageMs;
  const changes: Change[] = [];
  for (const entry of walk) {
    const kind = isDirectory(entry) ? null : kindIfChanged(brick, entry, since);
    if (kind !== null) changes.push({ gfid: entry.name, kind });
    if (changes.length >= most || performance.now() > endsAt) return { changes, next: walk.position() };
  }
  return { changes, next: null };
}

function kindIfChanged(brick: string, handle: Entry, since: number): Change['kind'] | null {
  const { links, mode, ctimeMs } = handle.status;
  if (isFile(handle) && isGfidOfList(handle.name)) return null;
  if (links > 1) return ctimeMs < since ? null : isFile(handle) ? 'file' : 'other';
  // Any other handle without a second link has no name.
  if ((mode & constants.S_IFMT) !== constants.S_IFLNK) return null;
  const path = openTree(brick).pathOfDirectory(asDigits(handle.name));
  const changedAt = path === null ? null : openTree(brick).at(path, {}, ({ status }) => status.ctimeMs);
  // It may just be moved.
  return changedAt === null || changedAt >= since ? 'directory' : null;
}
