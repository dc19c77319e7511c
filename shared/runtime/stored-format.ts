// The number of a stored format. A JSON file has it in the field `format`, and a directory in a file of that name. What has none
// counts as 1.

import { join } from 'node:path';
import { Type } from 'typebox';
import { MortarError } from '../lib/errors.ts';
import { Compile } from '../model/compile.ts';
import { parseIfValid } from '../protocol/valid-json.ts';
import { readTextOrNull, writeFileDurably } from './files.ts';
import type { Filesystem } from './filesystem.ts';

const numbered = Compile(Type.Union([Type.Number(), Type.Object({ format: Type.Number() })]));

/** `text` is JSON or a bare number. Throws MortarError('unsupported') above `known`: reading only the known parts would lose the others. */
export function refuseNewer(what: string, text: string, known: number): void {
  const stored = parseIfValid(numbered, text) ?? 1;
  const format = typeof stored === 'number' ? stored : stored.format;
  if (format <= known) return;
  throw new MortarError(
    'unsupported',
    `${what} was written by a newer Mortar (its format is ${format}, and this one knows ${known}): install that version or a newer one`,
  );
}

/** Opens a directory whose format is still the first one. Throws as `refuseNewer` does. */
export async function openFirstFormat(filesystem: Filesystem, directory: string): Promise<void> {
  const path = join(directory, 'format');
  const text = await readTextOrNull(filesystem, path, 64);
  // A missing directory or a full disk must not prevent the start, and the next one writes it.
  if (text === null) await writeFileDurably(filesystem, path, '1\n', { mode: 0o644 }).catch(() => {});
  else refuseNewer(directory, text, 1);
}
