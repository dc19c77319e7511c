// Keeps the owners and modes of a volume's directories in `directories/VOLUME-ID/` during an add-brick: one compressed file for each slice,
// about 35 bytes per directory. The file `expansion` is written last, right before the command. With it, a restarted process restores them.
import { join } from 'node:path';
import { type TSchema, Type } from 'typebox';
import { MortarError } from '../../../../shared/lib/errors.ts';
import { Nullable } from '../../../../shared/model/schema.ts';
import { isThere, syncPath, unlessMissing } from '../../../../shared/runtime/files.ts';
import { openStateFile, type StateEdges } from '../../host/state-file.ts';
import type { BusyDirectory, Recorded, Slice } from './directory.ts';

export interface Expansion {
  readonly volume: string;
  readonly sliceWidth: number;
  /** The directories that existed at this time are marked and recorded, ms since 1970. */
  listedAt: number;
  /** The directories that were created or renamed after the first slice was read, by gfid. */
  readonly recent: Map<string, Recorded>;
  /** The directories whose entries have changed last. */
  busy: readonly BusyDirectory[];
  /** Set if the layout is fixed too: the number of bricks that it is for. */
  layoutBricks?: number | undefined;
  /** Set when all directories exist on the new bricks: the first slice whose layouts are not fixed yet. */
  layoutFrom?: number;
}

export interface RecordStore {
  writeSlice(slice: Slice, directories: readonly Recorded[]): Promise<void>;
  readSlice(slice: Slice): Promise<Map<string, Recorded>>;
  writeExpansion(expansion: Expansion): Promise<void>;
  readExpansion(): Promise<Expansion>;
  hasExpansion(): Promise<boolean>;
  forgetExpansion(): Promise<void>;
  clear(): Promise<void>;
}

const Records = Type.Array(
  Type.Object({
    gfid: Type.String(),
    uid: Type.Integer(),
    gid: Type.Integer(),
    mode: Type.Integer(),
    ctime: Nullable(Type.String()),
  }),
);
const StoredExpansion = Type.Object({
  volume: Type.String(),
  sliceWidth: Type.Integer({ minimum: 1 }),
  listedAt: Type.Number(),
  recent: Records,
  busy: Type.Array(Type.Object({ gfid: Type.String(), changedAt: Type.Number() })),
  layoutBricks: Type.Optional(Type.Integer()),
  layoutFrom: Type.Optional(Type.Integer()),
});

/** The IDs of the volumes that have a record. */
export async function recordedVolumes({ filesystem, stateDirectory }: StateEdges): Promise<string[]> {
  return (await unlessMissing(filesystem.readdir(join(stateDirectory, 'directories')))) ?? [];
}

export function openRecordStore(edges: StateEdges, volumeId: string): RecordStore {
  const { filesystem, stateDirectory } = edges;
  const parent = join(stateDirectory, 'directories');
  const fileOf = <Schema extends TSchema>(
    name: string,
    schema: Schema,
    upgrade = (stored: unknown) => stored,
  ) =>
    openStateFile(edges, {
      name: `directories/${volumeId}/${name}`,
      schema,
      upgrade,
      ifDamaged: 'throw',
      isCompressed: true,
    });
  // Older records have no busy directories.
  const file = fileOf('expansion', StoredExpansion, (stored) => ({ busy: [], ...Object(stored) }));

  return {
    writeSlice: ({ from }, directories) => fileOf(`${from}`, Records).write(directories.map(recordedPart)),
    readSlice: async ({ from }) => byGfid((await fileOf(`${from}`, Records).read()) ?? missing()),
    async writeExpansion({ recent, busy, layoutBricks, ...rest }) {
      const lists = { recent: [...recent.values()].map(recordedPart), busy: [...busy] };
      await file.write({ ...rest, ...lists, ...(layoutBricks !== undefined && { layoutBricks }) });
      for (const path of [parent, stateDirectory]) await syncPath(filesystem, path);
    },
    async readExpansion() {
      const stored = (await file.read()) ?? missing();
      return { ...stored, recent: byGfid(stored.recent) };
    },
    hasExpansion: () => isThere(filesystem, file.path),
    forgetExpansion: file.remove,
    async clear() {
      await file.remove();
      await filesystem.rm(join(parent, volumeId), { force: true, recursive: true });
    },
  };
}

function missing(): never {
  throw new MortarError('not-found', 'a part of the record of the directories is missing');
}

function recordedPart({ gfid, uid, gid, mode, ctime }: Recorded): Recorded {
  return { gfid, uid, gid, mode, ctime };
}

function byGfid(directories: readonly Recorded[]): Map<string, Recorded> {
  return new Map(directories.map((directory) => [directory.gfid, directory]));
}
