// The task of the reader that adds up a brick at full speed, by the rules of the slow walk. It also reaches names that are not UTF-8.
import { isUtf8 } from 'node:buffer';
import { statfsSync } from 'node:fs';
import { type BrickUsage, maxUsagePathChars } from '../../../../shared/model/report/brick-usage.ts';
import { attribute } from '../../brick/attributes.ts';
import { bytesOf, type Entry, isDirectory, noAttributes, textOf } from '../../brick/entry.ts';
import { kindOfMode, shardsIn, shownBytesOf } from '../../brick/parse-entries.ts';
import { openTree, requireBrick } from '../../brick/tree.ts';
import { addToTally, type Counted, emptyTally, type TallyRules } from './tally-usage.ts';
import type { BrickKey } from './walk-store.ts';
import { placeOf } from './walk-tree.ts';

const shardAttribute = 'trusted.glusterfs.shard.file-size';
const attributes = /^trusted\.glusterfs\.(dht\.linkto|shard\.file-size)$/;
const batchLength = 256;
/** The role of an entry follows from the start of its path. */
const decidingChars = '.glusterfs/00/00/0'.length;

export function countUsage({ path, volumeId, rules }: BrickKey & { readonly rules: TallyRules }): BrickUsage {
  requireBrick(path, volumeId);
  const usedAtStart = usedBytesAt(path);
  let tally = emptyTally;
  const batch: Counted[] = [];
  for (const entry of countedIn(path))
    if (batch.push(entry) === batchLength) tally = addToTally(tally, batch.splice(0), rules);
  return { ...addToTally(tally, batch, rules), filesystemBytes: Math.min(usedAtStart, usedBytesAt(path)) };
}

function* countedIn(brick: string): Generator<Counted> {
  const paths = new WeakMap<Entry, string>();
  const directoryOf = ({ parent }: Entry): string => (parent && paths.get(parent)) ?? '';
  const roleOf = (entry: Entry) => placeOf(directoryOf(entry).slice(0, decidingChars), entry.name);
  const skips = (entry: Entry): boolean => roleOf(entry) === 'ignored';
  for (const walk of [
    openTree(brick).walk({ attributes, skips }),
    openTree(brick).walk({ top: '.glusterfs', skips }),
  ]) {
    for (const entry of walk) {
      if (entry.parent === null) continue;
      const [directory, role] = [directoryOf(entry), roleOf(entry)];
      const path = pathIn(directory, entry.name);
      if (isDirectory(entry)) paths.set(entry, path);
      if (role !== 'passage') yield asCounted(entry, path, role === 'link' ? 'links' : 'names');
    }
  }
}

function asCounted({ status, attributes }: Entry, path: string, place: Counted['place']): Counted {
  const { type, hasMoveBits } = kindOfMode(status.mode);
  const { links, size, usedBytes: diskBytes } = status;
  const identity =
    attributes === noAttributes
      ? null
      : { isPointer: attribute.linkTo in attributes, ...shardsIn(attributes[shardAttribute]) };
  return {
    path,
    place,
    type,
    hasMoveBits,
    links,
    diskBytes,
    shownBytes: shownBytesOf(size, diskBytes),
    identity,
  };
}

/** All entries below a long path share one text. */
function pathIn(directory: string, name: string): string {
  if (directory.length >= maxUsagePathChars) return directory;
  return directory === '' ? readable(name) : `${directory}/${readable(name)}`;
}

function readable(name: string): string {
  if (!/[\x80-\xff]/.test(name)) return name;
  const bytes = bytesOf(name);
  return isUtf8(bytes) ? bytes.toString() : textOf(name);
}

function usedBytesAt(path: string): number {
  const { blocks, bfree, bsize } = statfsSync(path);
  return (blocks - bfree) * bsize;
}
