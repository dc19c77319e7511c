// Changes files in the store of a stopped glusterd. Paths are relative to the store.
import { join } from 'node:path';
import { MortarError } from '../../../../shared/lib/errors.ts';
import { glusterdFolder } from '../../../../shared/model/plan/glusterd-steps.ts';
import { isThere, readTextOrNull, writeFileDurably } from '../../../../shared/runtime/files.ts';
import { withEntry } from '../../brick/entries/open-entry.ts';
import { saveCopy } from '../../brick/entries/save-copy.ts';
import { maxFileBytes, readStore, type Store } from '../../gluster/read-store.ts';
import type { StepEdges } from '../verb.ts';

/** Returns the store. Throws MortarError: 'order-refused' if its glusterd has another UUID. */
export async function readStoreOf(uuid: string, edges: StepEdges): Promise<Store> {
  const store = await readStore(edges, edges.storeDirectory);
  if (store.uuid === uuid) return store;
  throw new MortarError('order-refused', `glusterd has the UUID ${store.uuid}, but its peers expect ${uuid}`);
}

/** Saves those of `paths` that exist. Throws as saveCopy does. */
export async function saveFromStore(paths: readonly string[], edges: StepEdges): Promise<void> {
  for (const path of paths) {
    if (!(await isThere(edges.filesystem, join(edges.storeDirectory, path)))) continue;
    await withEntry(edges.storeDirectory, path, (entry) =>
      saveCopy({ ...entry, attributes: {} }, glusterdFolder, edges),
    );
  }
}

export async function writeToStore(path: string, text: string, edges: StepEdges): Promise<void> {
  await writeFileDurably(edges.filesystem, join(edges.storeDirectory, path), text, { mode: 0o600 });
}

/** `line` replaces the one with the same key. */
export interface LineChange {
  readonly path: string;
  readonly line: string;
}

/** False if the file is missing. */
export async function lacksLine({ path, line }: LineChange, edges: StepEdges): Promise<boolean> {
  return (await readFromStore(path, edges))?.split('\n').includes(line) === false;
}

/** Skips missing files. */
export async function changeLines(changes: readonly LineChange[], edges: StepEdges): Promise<void> {
  for (const { path, line } of changes) {
    const text = await readFromStore(path, edges);
    const [key] = line.split('=');
    if (text !== null) await writeToStore(path, text.replace(new RegExp(`^${key}=.*$`, 'm'), line), edges);
  }
}

function readFromStore(path: string, { filesystem, storeDirectory }: StepEdges): Promise<string | null> {
  return readTextOrNull(filesystem, join(storeDirectory, path), maxFileBytes);
}
