// The note beside a saved archive, as far as a list or a restore needs it.

import { type Static, Type } from 'typebox';
import { Compile } from '../../../../shared/model/compile.ts';
import { EntryPath, Gfid } from '../../../../shared/model/entry-names.ts';
import { noteFormat } from '../../../../shared/model/plan/saved-copies.ts';
import {
  SavedGroup,
  SavedName,
  savedContents,
  savedTypes,
} from '../../../../shared/model/report/saved-part.ts';
import { Nullable, OneOf } from '../../../../shared/model/schema.ts';
import { parseIfValid } from '../../../../shared/protocol/valid-json.ts';
import { refuseNewer } from '../../../../shared/runtime/stored-format.ts';
import type { Metadata } from './read-archive.ts';

const Count = Type.Integer({ minimum: 0 });

const Note = Type.Object({
  format: Type.Optional(Count),
  path: Type.String({ maxLength: 20_480 }),
  owner: Type.Optional(Type.String({ pattern: '^\\d+:\\d+$' })),
  mode: Type.Optional(Type.String({ pattern: '^[0-7]{1,4}$' })),
  modified: Type.Optional(Type.String()),
  attributes: Type.Optional(Type.Record(Type.String(), Type.String())),
  volumePath: Type.Optional(Nullable(EntryPath)),
  type: Type.Optional(OneOf(savedTypes)),
  sizeBytes: Type.Optional(Count),
  holds: Type.Optional(OneOf(savedContents)),
  group: Type.Optional(SavedGroup),
  shards: Type.Optional(
    Type.Object({ gfid: Gfid, archives: Type.Array(Type.Object({ index: Count, archive: SavedName })) }),
  ),
});
export type Note = Static<typeof Note>;

const validNote = Compile(Note);

export const mostNoteBytes = 4 * 1024 ** 2;

/** Null if it is damaged. Throws MortarError('unsupported') for a newer format. */
export function parseNote(text: string): Note | null {
  refuseNewer('a saved copy', text, noteFormat);
  return parseIfValid(validNote, text);
}

export function metadataIn({ owner = '0:0', mode = '600', modified = '', attributes = {} }: Note): Metadata {
  const [uid = 0, gid = 0] = owner.split(':').map(Number);
  const modifiedSeconds = (Date.parse(modified) || 0) / 1000;
  return { uid, gid, mode: Number.parseInt(mode, 8), modifiedSeconds, attributes };
}

/** The names of the shards that a list has, without `.tar`. */
export function shardsIn(note: Note | null): string[] {
  return note?.shards?.archives.map(({ archive }) => archive.replace(/\.tar$/, '')) ?? [];
}
