// What a count of waste finds. PURE.
import { shardAt, shardDirectory } from '../../../../shared/model/report/file-parts.ts';
import {
  type Trash,
  type WasteAmount,
  type WasteKind,
  type WastePart,
  wasteKinds,
} from '../../../../shared/model/report/waste.ts';
import { inodeInMount } from '../../brick/handles.ts';

/** An entry that has no name on its brick. It is waste unless another brick names its file, or a client has that open. */
export interface Remains {
  readonly kind: Exclude<WasteKind, 'directories' | 'unlisted'>;
  /** Relative to the brick, with one letter for each byte. */
  readonly path: string;
  readonly inode: number;
  readonly bytes: number;
  readonly isSymlink: boolean;
  readonly gfid: string | null;
  /** The files that must have no name: its own, and for a shard the one of which it is a part. */
  readonly files: readonly string[];
  /** The last name of a file, as a text of `pathText`. */
  readonly name: string | null;
}

export interface WasteList {
  /** In the order in which they can be deleted. */
  readonly entries: readonly Remains[];
  /** No waste, but other servers may not know that. */
  readonly open: readonly Remains[];
  readonly directories: WasteAmount;
  readonly unlisted: WasteAmount;
  readonly trash: Trash;
}

/** What each task gets. */
export interface WasteBrick {
  readonly brick: string;
  readonly volumeId: string;
  readonly procDirectory: string;
}

export const noWaste: WasteAmount = { inodes: 0, bytes: 0 };
/** It has a marker for each file whose shards GlusterFS has yet to delete. */
export const markerDirectory = `${shardDirectory}/.remove_me`;

export function amountOf(found: readonly Pick<Remains, 'bytes'>[]): WasteAmount {
  return { inodes: found.length, bytes: found.reduce((sum, { bytes }) => sum + bytes, 0) };
}

export function partsOf({ entries, ...others }: WasteList): WastePart[] {
  return wasteKinds
    .map((kind) => ({
      kind,
      ...(kind === 'directories' || kind === 'unlisted'
        ? others[kind]
        : amountOf(entries.filter((entry) => entry.kind === kind))),
    }))
    .filter(({ inodes }) => inodes > 0);
}

/** The gfid of the file to which the shard or the marker at `path` belongs; null for any other entry. */
export function ownerAt(path: string): string | null {
  const asShard = path.startsWith(`${markerDirectory}/`)
    ? `${shardDirectory}${path.slice(markerDirectory.length)}.0`
    : path;
  return shardAt(asShard)?.gfid ?? null;
}

/** The files of which `remains` is a shard or a marker. */
export function ownersOf({ gfid, files }: Remains): string[] {
  return files.filter((file) => file !== gfid);
}

export function isAmong({ gfid, files }: Remains, gfids: ReadonlySet<string>): boolean {
  return gfids.has(gfid ?? '') || files.some((file) => gfids.has(file));
}

/** The gfids of the files to which `remains` belong, if a mount shows them with one of `inodes`. */
export function filesWithInodes(remains: readonly Remains[], inodes: ReadonlySet<string>): string[] {
  // The second is for enable-ino32.
  const isOpen = (inode: bigint): boolean =>
    inodes.has(`${inode}`) || inodes.has(`${BigInt.asUintN(32, inode) ^ (inode >> 32n)}`);
  return remains.flatMap(({ files }) => files).filter((gfid) => isOpen(inodeInMount(gfid)));
}
