// Judges one name from what its bricks saw in a round, and in the round before. PURE.
//
// The bricks look at different moments, so copies that are in use often seem to differ. But each round ends before the next begins: if
// no copy has changed between two rounds, all bricks held these copies at the same time.
import type { Aspect, ScrubCopy } from '../../../../../shared/model/report/scrub.ts';
import {
  type Digests,
  findAspects,
  findOutliers,
  holdsData,
  isBlockEqual,
  type Shape,
} from './find-aspects.ts';

/** A name that keeps changing is given up after this many closer looks. */
export const mostLooks = 5;
const mostBlocks = 4096;
const leastBlockBytes = 128 * 1024;

/** What one brick saw under a name. */
export interface Look {
  readonly copy: ScrubCopy | null;
  /** Of the whole replica or fragment, if it was read. */
  readonly whole?: string;
  /** Of the wanted blocks. */
  readonly blocks?: readonly string[];
  /** `dirty` is also set during each write. */
  readonly mark?: 'dirty' | 'pending';
  /** Its directory is marked, so a heal may still create or delete the name. */
  readonly isParentMarked?: true;
  readonly isUnreadable?: true;
  /** The trace of the name (traces.ts). */
  readonly place?: string;
  /** The paths of earlier traces that no longer lead here. Null where one still exists, but its path is unknown. */
  readonly moves?: Readonly<Record<string, string | null>>;
}

/** The parts of a file to read. Blocks beyond its end are empty. */
export interface Wanted {
  readonly blockBytes: number;
  readonly blocks: readonly number[];
  /** How often they were read before. At first they are all of its blocks. */
  readonly reads: number;
}

/** What the next round needs to know. */
export interface Suspect {
  readonly looks: number;
  readonly needsContent: boolean;
  readonly last: readonly Look[];
  readonly wanted: Wanted | null;
  /** The wanted blocks whose digests were the same at every look. */
  readonly steady: readonly number[];
}

export type Verdict =
  | { readonly kind: 'equal' }
  | { readonly kind: 'suspect' | 'busy' | 'healing' | 'unreadable' }
  | { readonly kind: 'differs'; readonly aspects: Aspect[]; readonly outliers: number[] };

export interface Judging extends Shape {
  /** The size up to which the content of a suspect is compared. */
  readonly mostBytes: number;
  /** Whether copies may only be called equal if their content was compared. */
  readonly needsContent: boolean;
}

/** `next` is for the next round, which for all but suspects only follows on request. */
export function judgeName(
  seen: readonly Look[],
  before: Suspect | null,
  judging: Judging,
): { verdict: Verdict; next: Suspect } {
  const looks = seen.map((look, at) => withKnownDigest(look, before?.last[at]));
  const copies = looks.map(({ copy }) => copy);
  const count = before === null ? 0 : before.looks + 1;
  const { needsContent } = judging;
  const restarted: Suspect = {
    looks: 0,
    needsContent,
    last: looks,
    wanted: wholeOf(looks, judging),
    steady: [],
  };
  const end = (verdict: Verdict) => ({ verdict, next: { ...restarted, last: looks.map(withoutBlocks) } });
  const again = (next: Suspect, last: 'busy' | 'healing' | 'unreadable') =>
    count < mostLooks
      ? { verdict: { kind: 'suspect' } as const, next: { ...next, looks: count } }
      : end({ kind: last });

  if (looks.some(({ isUnreadable }) => isUnreadable))
    return count < 2 ? again(restarted, 'unreadable') : end({ kind: 'unreadable' });

  const files = looks.flatMap(({ copy }, at) => (hasContent(copy, at, looks.length, judging) ? at : []));
  const wanted = before !== null && isSameFile(looks, before.last) ? before.wanted : null;
  const isRead = files.every((at) => (wanted ? looks[at]?.blocks : looks[at]?.whole) !== undefined);
  const digests = isRead ? digestsOf(looks, wanted) : [];
  const aspects = findAspects(copies, digests, judging);
  const lacksContent = !isRead && needsContent;
  if (aspects.length === 0 && !lacksContent) return end({ kind: 'equal' });
  if (before === null) return again(restarted, 'busy');

  const isPending = looks.some(({ mark }) => mark === 'pending');
  const isQuiet = looks.every((look, at) => isUnchanged(look, before.last[at]));
  const differs = (found: Aspect[], by: Digests) =>
    end({ kind: 'differs', aspects: found, outliers: findOutliers(copies, by, judging) });
  if (isQuiet && !lacksContent) {
    const isOfName = aspects.includes('name') || aspects.includes('gfid');
    // Only the heal of its directory creates or deletes a name. A replica that blames a missing one is reported as `heals-stuck`.
    const isMarked = isPending || looks.some((look) => (isOfName ? look.isParentMarked : look.mark));
    // No heal ends the marks of fragments of which too few agree.
    const isBeyondHeal = () =>
      count >= mostLooks && judging.redundancy > 0 && findOutliers(copies, digests, judging).length === 0;
    if (!isMarked || isBeyondHeal()) return differs(aspects, digests);
  }

  const unsettled = isPending || isQuiet ? 'healing' : 'busy';
  if (wanted === null || !isRead) return again(restarted, unsettled);
  // A block that was equal once is settled, so only blocks that are written all the time stay open.
  const open = [...digests.keys()].filter((at) => !isBlockEqual(digests[at] ?? [], files, judging));
  const wasSteady = new Set(before.steady);
  const steady = open.filter(
    (at) =>
      wanted.reads === 0 ||
      (wasSteady.has(wanted.blocks[at] as number) &&
        looks.every(({ blocks }, brick) => blocks?.[at] === before.last[brick]?.blocks?.[at])),
  );
  const isProved = wanted.reads + 1 >= mostLooks && unsettled === 'busy';
  if (isProved && steady.length > 0) return differs(['content'], pick(digests, steady));
  const last = looks.map((look) => (look.blocks ? { ...look, blocks: pick(look.blocks, open) } : look));
  const rest = { ...wanted, blocks: pick(wanted.blocks, open), reads: wanted.reads + 1 };
  return again({ ...restarted, last, wanted: rest, steady: pick(wanted.blocks, steady) }, unsettled);
}

function hasContent(copy: ScrubCopy | null, position: number, count: number, shape: Shape): boolean {
  return copy?.type === 'file' && !copy.isLinkFile && holdsData(position, count, shape);
}

function wholeOf(looks: readonly Look[], judging: Judging): Wanted | null {
  const sizes = looks.flatMap(({ copy }) => (copy?.type === 'file' ? copy.size : []));
  const size = Math.max(...sizes);
  if (sizes.length === 0 || size > judging.mostBytes) return null;
  const blockBytes = leastBlockBytes * Math.max(1, Math.ceil(size / mostBlocks / leastBlockBytes));
  return { blockBytes, blocks: [...Array(Math.ceil(size / blockBytes)).keys()], reads: 0 };
}

function digestsOf(looks: readonly Look[], wanted: Wanted | null): Digests {
  const wholes = looks.map(({ whole }) => whole ?? null);
  return wanted ? wanted.blocks.map((_, at) => looks.map(({ blocks }) => blocks?.[at] ?? null)) : [wholes];
}

function withKnownDigest(look: Look, last: Look | undefined): Look {
  if (look.copy?.digest !== null || !last?.copy || !isUnchanged(look, last)) return look;
  return { ...look, copy: { ...look.copy, digest: last.copy.digest } };
}

function withoutBlocks({ blocks: _, ...look }: Look): Look {
  return look;
}

function isSameFile(looks: readonly Look[], last: readonly Look[]): boolean {
  return looks.every(({ copy }, at) => copy?.gfid === last[at]?.copy?.gfid);
}

function isUnchanged({ copy, whole }: Look, last: Look | undefined): boolean {
  if (last === undefined || last.isUnreadable) return false;
  if (whole !== undefined && last.whole !== undefined && whole !== last.whole) return false;
  return copy?.gfid === last.copy?.gfid && copy?.ctime === last.copy?.ctime && copy?.size === last.copy?.size;
}

function pick<T>(from: readonly T[], positions: readonly number[]): T[] {
  return positions.map((at) => from[at] as T);
}
