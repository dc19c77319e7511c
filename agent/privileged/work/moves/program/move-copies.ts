// Reads and changes the copies of a moving file on the bricks of one subvolume. After a power cut they can differ, which their set would hide.
import { type Copy, withMounted } from '../../copies/executor/copy.ts';
import { type FileState, readContent, readState } from './file-state.ts';
import type { MoveWork } from './move-mounts.ts';

type Place =
  { readonly path: string; readonly gfid?: never } | { readonly gfid: string; readonly path?: never };

/** Null for each brick that lacks the entry. */
export function onEach<T>(
  subvolume: string,
  place: Place,
  work: MoveWork,
  use: (copy: Copy) => T | Promise<T>,
): Promise<(T | null)[]> {
  return Promise.all(work.bricksOf(subvolume).map(({ client }) => withMounted(client, place, work, use)));
}

export function statesOn(subvolume: string, gfid: string, work: MoveWork): Promise<(FileState | null)[]> {
  return onEach(subvolume, { gfid }, work, ({ descriptor }) => readState(descriptor));
}

export function contentOn(subvolume: string, gfid: string, work: MoveWork): Promise<string | null> {
  return withMounted(subvolume, { gfid }, work, ({ pinned }) => readContent(pinned));
}

/** Changes the copies that are due. If all are, it does so through their subvolume, so that no client sees them differ. */
export async function changeCopies(
  subvolume: string,
  place: Place,
  work: MoveWork,
  isDue: (copy: Copy) => boolean,
  change: (copy: Copy) => unknown,
): Promise<void> {
  const due = await onEach(subvolume, place, work, isDue);
  const parts = due.every(Boolean)
    ? [subvolume]
    : work.bricksOf(subvolume).flatMap(({ client }, at) => (due[at] ? client : []));
  for (const part of parts) await withMounted(part, place, work, change);
}

export function modeOf({ status }: Copy): number {
  return status.mode & 0o7777;
}
