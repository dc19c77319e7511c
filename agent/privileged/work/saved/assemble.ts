// Combines the archives of a saved copy into the entries that clients saw. PURE.
import { posix } from 'node:path';
import { compareText } from '../../../../shared/lib/compare-text.ts';
import { MortarError } from '../../../../shared/lib/errors.ts';
import {
  blockSizeOf,
  gfidIn,
  heldSizeOf,
  isFragment,
  isLinkFile,
  realSizeOf,
  shardedSizeOf,
} from '../../brick/attributes.ts';
import { asClientsSee, factsOf, type Member } from './read-archive.ts';

/** The shards that one subvolume had of one file. */
export interface ShardList {
  readonly gfid: string;
  readonly subvolume: number;
  readonly subvolumes: number;
  readonly shards: readonly { readonly index: number; readonly member: Member }[];
}

export interface Assembly {
  /** Paths start with `top`. Each entry follows its directory, and a hard link its target. */
  readonly entries: readonly Member[];
  /** Names of which only a link file was saved. Their content was on another subvolume. */
  readonly onlyLinked: readonly string[];
  /** Files of which shards or fragments are missing. They have holes instead. */
  readonly incomplete: readonly string[];
}

/** The name of the restored entry until it is complete. */
export const top = 'entry';

/** Throws MortarError('bad-input') if the archives do not form one tree. */
export function assemble(archives: readonly (readonly Member[])[], lists: readonly ShardList[]): Assembly {
  const chosen = new Map<string, Member>();
  const linked = new Set<string>();
  for (const [path, member] of archives.flatMap((members) => [...byPath(members)])) {
    const rival = chosen.get(path);
    if (isLinkFile(factsOf(member))) linked.add(path);
    else if (rival === undefined || isBetter(member, rival, path)) chosen.set(path, member);
  }
  if (!chosen.has(top)) throw new MortarError('bad-input', 'its archives have no content');

  // The names of one file can come from different replicas.
  const files = new Map<string | null, Member>();
  for (const [path, member] of chosen) {
    const gfid = member.kind === 'file' ? gfidIn(member.attributes) : null;
    const rival = files.get(gfid);
    if (gfid !== null && (rival === undefined || isBetter(member, rival, path))) files.set(gfid, member);
  }

  const entries: Member[] = [];
  const incomplete: string[] = [];
  const firstNames = new Map<Member, string>();
  for (const [path, own] of [...chosen].sort(([a], [b]) => compareText(a, b))) {
    const member = files.get(gfidIn(own.attributes)) ?? own;
    if (path !== top && chosen.get(posix.dirname(path))?.kind !== 'directory')
      throw new MortarError('bad-input', `its archives have ${shown(path)} without its directory`);
    const link = firstNames.get(member);
    if (link !== undefined) {
      entries.push({ ...member, path, kind: 'hard-link', link });
      continue;
    }
    firstNames.set(member, path);
    const { isWhole, ...content } = contentOf(member, lists);
    if (!isWhole) incomplete.push(path);
    entries.push({ ...member, ...asClientsSee(member), ...content, path });
  }
  return { entries, incomplete, onlyLinked: [...linked].filter((path) => !chosen.has(path)) };
}

/** The path of an entry for people. */
export function shown(path: string): string {
  return path === top ? 'the file' : path.slice(top.length + 1);
}

/** All names of a file get the same member. */
function byPath(members: readonly Member[]): Map<string, Member> {
  const below = (path: string): string => [top, ...path.split('/').slice(1)].join('/');
  const found = new Map<string, Member>();
  for (const member of members) {
    const target = member.kind === 'hard-link' ? found.get(below(member.link)) : member;
    if (target === undefined || /\/(\.{0,2})(\/|$)|\\000/.test(member.path))
      throw new MortarError('bad-input', `its archives have the invalid entry ${member.path}`);
    found.set(below(member.path), target);
  }
  return found;
}

/** A file is in two archives if they are of replicas, or if a move has left it on two subvolumes. */
function isBetter(member: Member, rival: Member, path: string): boolean {
  if (member.kind !== rival.kind)
    throw new MortarError(
      'bad-input',
      `its archives have ${shown(path)} as a ${rival.kind} and as a ${member.kind}`,
    );
  // The files of an arbiter are empty.
  if ((member.sizeBytes === 0) !== (rival.sizeBytes === 0)) return member.sizeBytes > 0;
  return asClientsSee(member).modifiedSeconds > asClientsSee(rival).modifiedSeconds;
}

function contentOf(
  first: Member,
  all: readonly ShardList[],
): Pick<Member, 'sizeBytes' | 'extents'> & { isWhole: boolean } {
  const { kind, extents, attributes } = first;
  if (kind !== 'file') return { sizeBytes: first.sizeBytes, extents, isWhole: true };
  const entry = factsOf(first);
  if (isFragment(entry)) return { sizeBytes: 0, extents: [], isWhole: realSizeOf(entry) === 0 };
  const blockBytes = blockSizeOf(entry);
  const lists = all.filter(({ gfid }) => gfid === gfidIn(attributes));
  if (blockBytes === null || (shardedSizeOf(entry) === null && lists.length === 0))
    return { sizeBytes: heldSizeOf(entry), extents, isWhole: true };
  const shards = lists.flatMap((list) => list.shards.filter(({ member }) => !isLinkFile(factsOf(member))));
  // A heal may have brought the size of a truncated copy. Only a first shard that ends at that size shows that it is this copy.
  const mayBeCut = first.sizeBytes >= blockBytes || first.sizeBytes > realSizeOf(entry);
  const sizeBytes = shards
    .filter(({ index }) => mayBeCut && index * blockBytes >= realSizeOf(entry))
    .reduce(
      (end, { index, member }) => Math.max(end, index * blockBytes + member.sizeBytes),
      heldSizeOf(entry),
    );
  const ofShards = shards
    .flatMap(({ index, member }) =>
      member.extents.map((extent) => ({ ...extent, offset: index * blockBytes + extent.offset })),
    )
    .map((extent) => ({
      ...extent,
      length: Math.max(0, Math.min(extent.length, sizeBytes - extent.offset)),
    }));
  const hasAllLists = new Set(lists.map(({ subvolume }) => subvolume)).size === lists[0]?.subvolumes;
  return { sizeBytes, extents: [...extents, ...ofShards], isWhole: hasAllLists };
}
