// Keeps the owners and modes of a volume's directories in `directories/VOLUME-ID/` during an add-brick: one compressed file for each slice,
// about 35 bytes per directory. The file `expansion` is written last, right before the command. With it, a restarted process restores them.
import { join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import {
  isThere,
  readFileBytes,
  syncPath,
  unlessMissing,
  writeFileDurably,
} from '../../../../shared/runtime/files.ts';
import type { HostEdges } from '../../host/host-edges.ts';
import type { BusyDirectory } from './busy-directories.ts';
import type { Recorded } from './directory.ts';
import type { Slice } from './list-directories.ts';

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

type StoreEdges = Pick<HostEdges, 'filesystem' | 'stateDirectory'>;
const maxBytes = 32 * 1024 ** 2;

/** The IDs of the volumes that have a record. */
export async function recordedVolumes({ filesystem, stateDirectory }: StoreEdges): Promise<string[]> {
  return (await unlessMissing(filesystem.readdir(join(stateDirectory, 'directories')))) ?? [];
}

export function openRecordStore({ filesystem, stateDirectory }: StoreEdges, volumeId: string): RecordStore {
  const parent = join(stateDirectory, 'directories');
  const directory = join(parent, volumeId);
  const forgetExpansion = () => filesystem.rm(join(directory, 'expansion'), { force: true });

  async function write(name: string, value: unknown): Promise<void> {
    await filesystem.mkdir(directory, { mode: 0o700, recursive: true });
    await writeFileDurably(filesystem, join(directory, name), gzipSync(JSON.stringify(value)), {
      mode: 0o600,
    });
  }

  /** The checksum of gzip shows that the value is the one that was written. */
  async function read<T>(name: string): Promise<T> {
    const bytes = await readFileBytes(filesystem, join(directory, name), { maxBytes });
    return JSON.parse(gunzipSync(bytes).toString());
  }

  return {
    writeSlice: ({ from }, directories) => write(String(from), directories.map(recordedPart)),
    readSlice: async ({ from }) => byGfid(await read(String(from))),
    async writeExpansion(expansion) {
      await write('expansion', { ...expansion, recent: [...expansion.recent.values()].map(recordedPart) });
      for (const path of [parent, stateDirectory]) await syncPath(filesystem, path);
    },
    async readExpansion() {
      const stored = await read<Omit<Expansion, 'recent'> & { recent: Recorded[] }>('expansion');
      // Older records have no busy directories.
      return { ...stored, busy: stored.busy ?? [], recent: byGfid(stored.recent) };
    },
    hasExpansion: () => isThere(filesystem, join(directory, 'expansion')),
    forgetExpansion,
    async clear() {
      await forgetExpansion();
      await filesystem.rm(directory, { force: true, recursive: true });
    },
  };
}

function recordedPart({ gfid, uid, gid, mode, ctime }: Recorded): Recorded {
  return { gfid, uid, gid, mode, ctime };
}

function byGfid(directories: readonly Recorded[]): Map<string, Recorded> {
  return new Map(directories.map((directory) => [directory.gfid, directory]));
}
