// Stores the newest accepted bundle, and which of its parts were written to the machine. The bundle is stored before it is applied. After a
// crash, a reboot or without a coordinator, the machine still knows its configuration and which generations are outdated.
import { join } from 'node:path';
import { MortarError } from '../../../shared/lib/errors.ts';
import type { Bundle } from '../../../shared/model/configuration/bundle.ts';
import { type PartKind, partKinds } from '../../../shared/model/configuration/part-kinds.ts';
import { maxSignedChars } from '../../../shared/protocol/messages.ts';
import { readTextOrNull, writeFileDurably } from '../../../shared/runtime/files.ts';
import type { Filesystem } from '../../../shared/runtime/filesystem.ts';
import { readBundle } from './admit-bundle.ts';

export interface TakenBundle {
  readonly bundle: Bundle;
  /** The parts that were written to the machine. A later difference in them is a manual edit. */
  readonly applied: ReadonlySet<PartKind>;
}

export interface BundleStore {
  /** Null before the first bundle. */
  newest(): TakenBundle | null;
  /** Resolves when the bundle is stored durably. */
  keep(taken: TakenBundle): Promise<void>;
}

/** Opens the store in `directory`. Throws MortarError('bad-input') if the file is invalid. */
export async function openBundleStore(filesystem: Filesystem, directory: string): Promise<BundleStore> {
  const path = join(directory, 'bundle');
  let newest = await readTaken(filesystem, path);
  return {
    newest: () => newest,
    async keep(taken) {
      const applied = partKinds.filter((kind) => taken.applied.has(kind));
      const text = `${JSON.stringify(taken.bundle)}\n${applied.map((kind) => `${kind}\n`).join('')}`;
      await writeFileDurably(filesystem, path, text, { mode: 0o600 });
      newest = taken;
    },
  };
}

async function readTaken(filesystem: Filesystem, path: string): Promise<TakenBundle | null> {
  // A character has at most four bytes in UTF-8.
  const text = await readTextOrNull(filesystem, path, 4 * maxSignedChars);
  if (text === null) return null;
  const [payload = '', ...rest] = text.split(/(?<=\n)/);
  const read = readBundle(payload);
  if (!read.ok) {
    throw new MortarError(
      'bad-input',
      `${path} does not contain a valid bundle (${read.sentence}); remove the file, and the coordinator sends it again`,
    );
  }
  return { bundle: read.bundle, applied: new Set(partKinds.filter((kind) => rest.includes(`${kind}\n`))) };
}
