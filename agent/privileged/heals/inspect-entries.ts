// Reads what one brick has of some entries: the copy with their gfid, the one at their path, and whom these and their directory blame.
import type { BigIntStats } from 'node:fs';
import { sha256Hex } from '../../../shared/lib/hash.ts';
import type { Copy, EntryName, HealEntry } from '../../../shared/model/report/heal-entries.ts';
import { gfidIn } from '../entries/entry-attributes.ts';
import { type BlameKeys, blamesIn } from './blames.ts';
import type { BrickReader, ReadEntry } from './brick-reader.ts';
import { parentsOf } from './sample-entries.ts';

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
  return names.map(({ gfid, path }) => {
    const parents = parentsOf({ gfid, path });
    const parent = copies.get(parents.at(-1));
    const atPath = copies.get(path) ?? null;
    return {
      gfid,
      path,
      copy: atPath?.gfid === gfid ? atPath : copyOf(gfid, byGfid.get(gfid), keys),
      atPath,
      parent: parent ? { gfid: parent.gfid, blames: parent.blames.names } : null,
      isBelowHeal: parents.some((above) => (copies.get(above)?.blames.names.length ?? 0) > 0),
    };
  });
}

function copyOf(gfid: string | null, entry: ReadEntry | undefined, keys: BlameKeys): Copy | null {
  if (gfid === null || entry === undefined) return null;
  const { path, stats, attributes } = entry;
  const ofClients = Object.entries(attributes).filter(
    ([name]) => !/^(trusted\.|security\.selinux$)/.test(name),
  );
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
  };
}

function typeOf(stats: BigIntStats): Copy['type'] {
  if (stats.isFile()) return 'file';
  if (stats.isDirectory()) return 'directory';
  return stats.isSymbolicLink() ? 'symlink' : 'special';
}
