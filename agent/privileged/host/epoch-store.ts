// Stores the highest epoch obeyed so far. It is written before the order is obeyed, so a replaced coordinator is still refused after a
// crash. If the file does not contain a number, the process stops instead of assuming 0.

import { join } from 'node:path';
import { MortarError } from '../../../shared/lib/errors.ts';
import { createInTurn } from '../../../shared/lib/in-turn.ts';
import { readTextOrNull, writeFileDurably } from '../../../shared/runtime/files.ts';
import type { Filesystem } from '../../../shared/runtime/filesystem.ts';

export interface EpochStore {
  /** The highest epoch obeyed so far; 0 before the first order. */
  highest(): number;
  /** Raises the stored epoch to `epoch`; resolves when it is stored durably. Lower or equal values change nothing. */
  raise(epoch: number): Promise<void>;
}

/** Opens the store in `directory`. Throws MortarError('bad-input') if the file does not contain a number. */
export async function openEpochStore(filesystem: Filesystem, directory: string): Promise<EpochStore> {
  const path = join(directory, 'epoch');
  let highest = await readEpoch(filesystem, path);
  /** Orders and bundles arrive in parallel, and the file must end up with the highest value. */
  const inTurn = createInTurn();

  async function write(epoch: number): Promise<void> {
    if (epoch <= highest) return;
    await writeFileDurably(filesystem, path, `${epoch}\n`, { mode: 0o600 });
    highest = epoch;
  }

  return {
    highest: () => highest,
    raise: (epoch) => inTurn(() => write(epoch)),
  };
}

async function readEpoch(filesystem: Filesystem, path: string): Promise<number> {
  const text = await readTextOrNull(filesystem, path, 64);
  if (text === null) return 0;
  if (!/^[0-9]{1,15}\n$/.test(text)) {
    throw new MortarError(
      'bad-input',
      `${path} does not contain an epoch: check that no second coordinator runs, then remove the file; the next order creates it again`,
    );
  }
  return Number(text);
}
