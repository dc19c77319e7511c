// Stores the searches for half-moved files. glusterd forgets a failed task when it is stopped, so a restart could not repeat them.
import { join } from 'node:path';
import { type Static, Type } from 'typebox';
import { describeError, MortarError } from '../../../../shared/lib/errors.ts';
import { Compile } from '../../../../shared/model/compile.ts';
import { AbsolutePath, VolumeId } from '../../../../shared/model/names.ts';
import { Nullable } from '../../../../shared/model/schema.ts';
import { parseOrExplain } from '../../../../shared/protocol/valid-json.ts';
import { readTextOrNull, writeFileDurably } from '../../../../shared/runtime/files.ts';
import type { HostEdges } from '../../host/host-edges.ts';
import { MarkedFile } from './marked-files.ts';

const Search = Type.Object({
  volumeId: VolumeId,
  path: AbsolutePath,
  /** The interrupted task; null once glusterd shows another state, because the same task can be interrupted again. */
  taskId: Nullable(Type.String()),
  /** The files that are not repaired yet; null until the whole brick was read. */
  files: Nullable(Type.Array(MarkedFile)),
});
export type Search = Static<typeof Search>;

const validator = Compile(Type.Array(Search));
/** Enough for the longest lists of a hundred bricks. */
const maxBytes = 16 * 1024 * 1024;

export type SearchStoreEdges = Pick<HostEdges, 'filesystem' | 'log' | 'stateDirectory'>;

export interface SearchStore {
  readonly stored: readonly Search[];
  /** Writes `searches` if they have changed. */
  save(searches: readonly Search[]): Promise<void>;
}

/** Errors are only logged: a full or damaged system disk must not hide the state of GlusterFS. */
export async function openSearchStore({
  filesystem,
  log,
  stateDirectory,
}: SearchStoreEdges): Promise<SearchStore> {
  const path = join(stateDirectory, 'half-moved.json');
  const warn = (verb: string) => (error: unknown) =>
    log.warn({ error: describeError(error) }, `cannot ${verb} ${path}`);
  const stored =
    (await readTextOrNull(filesystem, path, maxBytes).then(parseSearches).catch(warn('read'))) ?? [];
  let written = JSON.stringify(stored);
  return {
    stored,
    async save(searches) {
      const text = JSON.stringify(searches);
      if (text === written) return;
      await writeFileDurably(filesystem, path, text, { mode: 0o600 }).then(() => {
        written = text;
      }, warn('write'));
    },
  };
}

function parseSearches(text: string | null): Search[] {
  const parsed = parseOrExplain('searches', validator, text ?? '[]');
  if (parsed.ok) return parsed.value;
  throw new MortarError('bad-input', parsed.sentence);
}
