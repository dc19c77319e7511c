// Stores the progress of each brick's walk, because a pass may take days and must survive a restart. The data is only a cache: if a file
// cannot be read, the walk starts from the beginning.

import { hash } from 'node:crypto';
import { join } from 'node:path';
import { type Static, Type } from 'typebox';
import { errorCodeOf } from '../../../../shared/lib/errors.ts';
import { jsonIn } from '../../../../shared/lib/json-in.ts';
import { isRecord } from '../../../../shared/lib/merge-patch.ts';
import { Compile } from '../../../../shared/model/compile.ts';
import { BrickUsage, UsageTally } from '../../../../shared/model/report/brick-usage.ts';
import { mostWatched } from '../../../../shared/model/report/brick-walk.ts';
import { Nullable } from '../../../../shared/model/schema.ts';
import { readTextFile, sweepUnfinished, writeFileDurably } from '../../../../shared/runtime/files.ts';
import type { Filesystem } from '../../../../shared/runtime/filesystem.ts';
import { emptyTally } from './tally-usage.ts';
import { Cursor } from './walk-tree.ts';
import { Watched } from './watch-list.ts';

export const WalkState = Type.Object({
  /** Start and end of the last complete pass, in ms since 1970. */
  passed: Nullable(Type.Object({ from: Type.Integer({ minimum: 0 }), to: Type.Integer({ minimum: 0 }) })),
  /** Start of the current or last pass. */
  beganAt: Type.Integer({ minimum: 0 }),
  entries: Type.Integer({ minimum: 0 }),
  /** The holes of sparse files in the last complete pass, and in the current one. */
  passedHoleBytes: Type.Integer({ minimum: 0 }),
  holeBytes: Type.Integer({ minimum: 0 }),
  /** The start of the last pass that saw a file with several names. */
  linkedPass: Type.Optional(Type.Integer({ minimum: 0 })),
  /** The usage in the last complete pass, and in the current one. */
  usage: Type.Optional(BrickUsage),
  tally: UsageTally,
  /** Null between two passes. */
  cursor: Nullable(Cursor),
  watched: Type.Array(Watched, { maxItems: mostWatched }),
  /** Whether there were more suspects than the limit, in the last complete pass and in the current one. */
  hadMore: Type.Boolean(),
  hasMore: Type.Boolean(),
});
export type WalkState = Static<typeof WalkState>;

const validator = Compile(WalkState);
const validCursor = Compile(Cursor);
const nothingYet: WalkState = {
  passed: null,
  beganAt: 0,
  entries: 0,
  passedHoleBytes: 0,
  holeBytes: 0,
  tally: emptyTally,
  cursor: null,
  watched: [],
  hadMore: false,
  hasMore: false,
};
/** Enough for hundreds of paths of 4 KiB, with up to six bytes for each byte in JSON. */
const maxBytes = 16 * 1024 * 1024;

export interface WalkStore {
  read(brick: BrickKey): Promise<WalkState>;
  /** Resolves when the state is stored durably. */
  write(brick: BrickKey, state: WalkState): Promise<void>;
  /** Deletes the stored state of bricks that are not in `bricks`. */
  keepOnly(bricks: readonly BrickKey[]): Promise<void>;
}

/** A new brick at the path of an old one usually belongs to another volume. If not, it is soon walked again anyway. */
export interface BrickKey {
  volumeId: string;
  path: string;
}

/** Opens the store in `directory`, which is created if it is missing. */
export async function openWalkStore(filesystem: Filesystem, directory: string): Promise<WalkStore> {
  await filesystem.mkdir(directory, { recursive: true, mode: 0o700 });
  await sweepUnfinished(filesystem, directory);
  const pathOf = (brick: BrickKey) => join(directory, nameOf(brick));
  return {
    read: (brick) => readState(filesystem, pathOf(brick)),
    write: (brick, state) =>
      writeFileDurably(filesystem, pathOf(brick), JSON.stringify(state), { mode: 0o600 }),
    async keepOnly(bricks) {
      const kept = new Set(bricks.map(nameOf));
      for (const name of await filesystem.readdir(directory)) {
        if (!kept.has(name)) await filesystem.rm(join(directory, name), { force: true });
      }
    },
  };
}

function nameOf({ volumeId, path }: BrickKey): string {
  return `${hash('sha1', `${volumeId} ${path}`)}.json`;
}

async function readState(filesystem: Filesystem, path: string): Promise<WalkState> {
  try {
    const stored = jsonIn(await readTextFile(filesystem, path, { maxBytes }));
    // Of an older form, the results are kept. A pass without all its counts begins again.
    const isComplete = isRecord(stored) && 'tally' in stored && validCursor.Check(stored.cursor);
    const state = isRecord(stored) && { ...nothingYet, ...stored, ...(!isComplete && { cursor: null }) };
    return validator.Check(state) ? state : nothingYet;
  } catch (error) {
    if (['not-found', 'too-large'].includes(errorCodeOf(error))) return nothingYet;
    throw error;
  }
}
