// Reads what one brick has of some entries: the copy with their gfid, the one at their path, and whom these and their directory blame.
import { sha256Hex } from '../../../../shared/lib/hash.ts';
import {
  type Copy,
  type EntryName,
  type HealEntry,
  mostNames,
} from '../../../../shared/model/report/heal-entries.ts';
import { type BlameKeys, blamesIn } from '../../brick/blames.ts';
import type { BrickReader, ReadEntry } from '../../brick/brick-reader.ts';
import { gfidIn } from '../../brick/entries/entry-attributes.ts';
import {
  blockSizeOf,
  isLinkFile,
  realSizeOf,
  shardedSizeOf,
  typeOf,
} from '../../brick/entries/entry-parts.ts';
import { pathsOfFile } from '../../brick/entries/gfid-paths.ts';
import { parentsOf } from '../../brick/sample-entries.ts';

export type InspectedEntry = Omit<HealEntry, 'isSampled' | 'markedSince' | 'sameSince'>;

export async function inspectEntries(
  reader: BrickReader,
  names: readonly EntryName[],
  keys: BlameKeys,
): Promise<InspectedEntry[]> {
  const byGfid = await reader.byGfid(names.map(({ gfid }) => gfid));
  const byPath = await reader.byPath([
    ...names.flatMap(({ path }) => path ?? []),
    ...names.flatMap(parentsOf),
  ]);
  const copies = new Map<string | null | undefined, Copy | null>(
    [...byPath].map(([path, entry]) => [path, copyOf(gfidIn(entry.attributes), entry, keys)]),
  );
  const inspected: InspectedEntry[] = [];
  for (const { gfid, path } of names) {
    const parents = parentsOf({ gfid, path });
    const parent = copies.get(parents.at(-1));
    const atPath = copies.get(path) ?? null;
    const copy = atPath?.gfid === gfid ? atPath : copyOf(gfid, byGfid.get(gfid), keys);
    const found = path === null ? undefined : byPath.get(path);
    const hasOtherNames = ((copy ?? atPath)?.nameCount ?? 0) > 1;
    const named = path === null || hasOtherNames ? (byGfid.get(gfid) ?? found) : undefined;
    inspected.push({
      gfid,
      path,
      copy,
      atPath,
      parent: parent ? { gfid: parent.gfid, blames: parent.blames.names } : null,
      isBelowHeal: parents.some((above) => (copies.get(above)?.blames.names.length ?? 0) > 0),
      ...(named && { names: await firstNames(reader.root, named) }),
      ...(found &&
        !atPath && { foreign: { type: typeOf(found.stats), sizeBytes: Number(found.stats.size) } }),
    });
  }
  return inspected;
}

/** A file can have thousands of hard links. */
function firstNames(root: string, { attributes }: ReadEntry): Promise<string[]> {
  const names = Object.entries(attributes).filter(([name]) => name.startsWith('trusted.gfid2path.'));
  return pathsOfFile(root, Object.fromEntries(names.slice(0, mostNames)));
}

function copyOf(gfid: string | null, entry: ReadEntry | undefined, keys: BlameKeys): Copy | null {
  if (gfid === null || entry === undefined) return null;
  const { path, stats, attributes } = entry;
  const ofClients = Object.entries(attributes).filter(
    ([name]) => !/^(trusted\.|security\.selinux$)/.test(name),
  );
  const sharded = shardedSizeOf(entry);
  const blockBytes = blockSizeOf(entry);
  const realBytes = realSizeOf(entry);
  return {
    gfid,
    type: typeOf(stats),
    sizeBytes: Number(stats.size),
    modifiedAt: Number(stats.mtimeMs),
    uid: Number(stats.uid),
    gid: Number(stats.gid),
    mode: Number(stats.mode) & 0o7777,
    attributesHash: sha256Hex(ofClients.sort().join()).slice(0, 16),
    isNameless: path.startsWith('.glusterfs/') && stats.nlink === 1n,
    blames: blamesIn(attributes, keys),
    // One link is that of its gfid.
    nameCount: stats.isDirectory() ? 1 : Number(stats.nlink) - 1,
    ...(isLinkFile(entry) && { isLinkFile: true }),
    ...(sharded && { sharded }),
    ...(blockBytes !== null && { blockBytes }),
    ...(realBytes !== Number(stats.size) && { realBytes }),
  };
}
