// The tasks of the reader for the scan, and for the count of usage at full speed.

import { statfsSync } from 'node:fs';
import { describeError, systemCodeOf } from '../../../../shared/lib/errors.ts';
import type { BrickUsage, UsageTally } from '../../../../shared/model/report/brick-usage.ts';
import { maxExampleChars, mostWatched } from '../../../../shared/model/report/brick-walk.ts';
import { attribute, gfidIn } from '../../brick/attributes.ts';
import { type Entry, isDirectory, isFile, lettersOfText, pathOf, textOf } from '../../brick/entry.ts';
import { isLinkPath } from '../../brick/handles.ts';
import { attributeOf, pinnedPath } from '../../brick/system-calls.ts';
import { openTree, requireBrick, type Tree } from '../../brick/tree.ts';
import { judgedAttributes, judgeHandle, judgeName, type LinkState, type Sign } from './judge-entry.ts';
import { type Cursor, firstCursor, mostCursorLevels, type Turn } from './scan-state.ts';
import { countedAttributes, createTally, emptyTally, type TallyRules } from './tally-usage.ts';
import { walkBrick } from './walk-brick.ts';
import { type Found, mostWatchedChars, type Suspect } from './watch-list.ts';

interface OfBrick {
  readonly brick: string;
  readonly volumeId: string;
}

interface TurnTask extends OfBrick {
  readonly hasTimes: boolean;
  readonly rules: TallyRules;
  readonly cursor: Cursor;
  readonly tally: UsageTally;
  readonly mostReads: number;
  readonly mostMs: number;
}

export const scanTasks = { 'scan-turn': readTurn, 'scan-look': lookAtPaths, usage: countUsage };

const attributes = [...new Set([...judgedAttributes, ...countedAttributes])];
/** How long a turn may go on to leave a tree that is too deep for a cursor. */
const overtimeMs = 60_000;

/** Reads the next entries of a pass. An entry that cannot be read shows no sign, and does not end the turn. */
function readTurn(task: TurnTask): Turn {
  const { brick, volumeId, hasTimes, mostReads } = task;
  const tree = openTree(brick, volumeId);
  const [usedAtStart, endsAt] = [usedBytesAt(brick), performance.now() + task.mostMs];
  const tally = createTally(task.tally, task.rules);
  const suspects: Suspect[] = [];
  let [entries, reads, holeBytes, pathChars, hasMore, hasDefaultAcls] = [0, 0, 0, 0, false, false];
  let [cursor, gap]: [Cursor | null, string | null] = [null, null];
  const onUnreadable = (path: string, error: unknown, mayBeDirectory: boolean): void => {
    if (mayBeDirectory)
      gap ??= `cannot read ${textOf(path.slice(0, maxExampleChars))}: ${describeError(error)}`;
  };
  const walk = walkBrick(tree, task.cursor, { attributes, onUnreadable });
  for (const walked of walk) {
    const { entry, isHandle, depth } = walked;
    entries += 1;
    reads = walked.reads;
    tally.add(walked);
    hasDefaultAcls ||= isDirectory(entry) && orUnreadable(() => hasDefaultAcl(entry)) === true;
    // A file may have many names, but has only one handle.
    if (isHandle && isFile(entry)) holeBytes += Math.max(0, entry.status.size - entry.status.usedBytes);
    // One more than can be watched shows that there are more.
    const kind =
      suspects.length > mostWatched ? null : orUnreadable(() => judge(tree, entry, isHandle, hasTimes));
    if (kind !== null && kind !== 'unreadable') {
      // The text of a byte has up to four characters.
      const mostChars = 4 * pathOf(entry).length;
      if (pathChars + mostChars > mostWatchedChars) hasMore = true;
      else {
        suspects.push(suspectOf(entry, kind));
        pathChars += mostChars;
      }
    }
    if (reads < mostReads && performance.now() < endsAt) continue;
    if (depth >= mostCursorLevels && performance.now() < endsAt + overtimeMs) continue;
    cursor = walk.cursor();
    if (cursor.after?.splice(mostCursorLevels).length)
      gap ??= `too many entries are more than ${mostCursorLevels} directories deep`;
    break;
  }
  // If the disk was unmounted meanwhile, the pass would seem complete.
  requireBrick(brick, volumeId);
  const usedBytes = Math.min(usedAtStart, usedBytesAt(brick));
  return {
    cursor,
    entries,
    reads,
    holeBytes,
    suspects,
    hasMore,
    gap,
    usedBytes,
    tally: tally.sum(cursor === null),
    hasDefaultAcls,
  };
}

/** `paths` are texts of `pathText`. */
function lookAtPaths(
  task: OfBrick & { readonly hasTimes: boolean; readonly paths: readonly string[] },
): Found[] {
  const { brick, volumeId, hasTimes, paths } = task;
  const tree = openTree(brick, volumeId);
  const found = paths.map((path) =>
    orUnreadable(() =>
      tree.at(lettersOfText(path), { attributes }, (entry) => {
        const kind = judge(tree, entry, isLinkPath(path), hasTimes);
        return kind && suspectOf(entry, kind);
      }),
    ),
  );
  requireBrick(brick, volumeId);
  return found;
}

function countUsage({ brick, volumeId, rules }: OfBrick & { readonly rules: TallyRules }): BrickUsage {
  const tree = openTree(brick, volumeId);
  const usedAtStart = usedBytesAt(brick);
  const tally = createTally(emptyTally, rules);
  for (const walked of walkBrick(tree, firstCursor, { attributes: countedAttributes })) tally.add(walked);
  requireBrick(brick, volumeId);
  return { ...tally.sum(true), filesystemBytes: Math.min(usedAtStart, usedBytesAt(brick)) };
}

function judge(tree: Tree, entry: Entry, isHandle: boolean, hasTimes: boolean): Sign | null {
  return isHandle ? judgeHandle(entry) : judgeName(entry, linkStateOf(tree, entry), hasTimes);
}

/** The walk would also ask each file for it. */
function hasDefaultAcl({ directory, name }: Entry): boolean {
  return attributeOf(`${pinnedPath(directory)}/${name}`, attribute.defaultAcl) !== null;
}

function suspectOf(entry: Entry, kind: Sign): Suspect {
  const { inode, mtimeMs } = entry.status;
  return { path: textOf(pathOf(entry)), kind, inode, modifiedAt: Math.round(mtimeMs) };
}

function linkStateOf(tree: Tree, entry: Entry): LinkState {
  const gfid = gfidIn(entry.attributes);
  const own = gfid === null ? null : tree.inodeOfHandle(gfid, false);
  if (gfid === null || own === null) return 'absent';
  const target = isDirectory(entry) ? tree.inodeOfHandle(gfid, true) : own;
  if (target === null) return 'unknown';
  return target === entry.status.inode ? 'same' : 'other';
}

function orUnreadable<T>(read: () => T): T | 'unreadable' {
  try {
    return read();
  } catch (error) {
    if (systemCodeOf(error) === null) throw error;
    return 'unreadable';
  }
}

function usedBytesAt(path: string): number {
  const { blocks, bfree, bsize } = statfsSync(path);
  return (blocks - bfree) * bsize;
}
