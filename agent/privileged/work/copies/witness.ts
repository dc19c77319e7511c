// Shows in which direction a heal has gone if two copies have one size and time, or differ in metadata. When a losing copy is saved, one
// thing in which it differs from the chosen one is recorded beside the archives, until its discard has ended.
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { sha256Hex } from '../../../../shared/lib/hash.ts';
import type { LosingCopy } from '../../../../shared/model/plan/copy-steps.ts';
import { savedRoot } from '../../../../shared/model/plan/saved-copies.ts';
import { readTextOrNull, writeFileDurably } from '../../../../shared/runtime/files.ts';
import { systemFilesystem } from '../../../../shared/runtime/filesystem.ts';
import { findOtherChunk, metadataOf, offsetsOf, readChunk, withOpen } from './executor/compare-copies.ts';
import { type Copy, withMounted } from './executor/copy.ts';
import type { Work } from './executor/work.ts';

/** The offset of a chunk, or the owner, mode and attributes. */
type Spot = number | 'metadata';

const maxBytes = 1024;

/** `entry` is the losing copy, and must already be saved. Equal copies need no record. */
export async function recordWitness(
  entry: Copy,
  copy: LosingCopy,
  isOfMetadata: boolean,
  work: Work,
): Promise<void> {
  const keeper = work.graph.bricks.find(({ spec }) => spec === copy.kept?.brick);
  if (keeper === undefined) return;
  const sizeBytes = Number(entry.stats.size);
  const spot = await withMounted<Spot | null>(keeper.client, { gfid: copy.gfid }, work, (kept) => {
    if (!isOfMetadata) return findOtherChunk(entry, kept, offsetsOf(sizeBytes), sizeBytes);
    return metadataOf(kept) === metadataOf(entry) ? null : 'metadata';
  });
  // If the copies have become equal since an earlier attempt, its record still counts.
  if (spot === null) return;
  const text = `${spot} ${await stateAt(spot, entry)}`;
  await writeFileDurably(systemFilesystem, pathOf(copy, work), text, { mode: 0o600 });
}

/** Whether `entry` still has what distinguished it from the chosen copy. False if nothing did. */
export async function hasLosingState(entry: Copy, copy: LosingCopy, work: Work): Promise<boolean> {
  const text = await readTextOrNull(systemFilesystem, pathOf(copy, work), maxBytes);
  const [, spot, state] = /^(\d+|metadata) (\w+)$/.exec(text ?? '') ?? [];
  return spot !== undefined && state === (await stateAt(spot === 'metadata' ? spot : Number(spot), entry));
}

export async function dropWitness(copy: LosingCopy, work: Work): Promise<void> {
  if (copy.loses.kind === 'content') await rm(pathOf(copy, work), { force: true });
}

async function stateAt(spot: Spot, entry: Copy): Promise<string> {
  if (spot === 'metadata') return sha256Hex(metadataOf(entry));
  return sha256Hex((await withOpen(entry, (file) => readChunk(file, spot))).toString('base64'));
}

function pathOf({ gfid, shown, loses }: LosingCopy, work: Work): string {
  const name = sha256Hex(JSON.stringify([work.brick, gfid, shown, loses])).slice(0, 16);
  return join(work.savedRoot ?? savedRoot, work.volume, `.${name}.witness`);
}
