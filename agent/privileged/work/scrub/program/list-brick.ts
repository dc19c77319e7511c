// The first round: lists all names of a brick. The lines of a directory are stored together with their digest, so the comparison only
// unpacks directories that differ. A large directory, or one that is open at a checkpoint, has several such parts.

import { hash } from 'node:crypto';
import { basename, dirname } from 'node:path';
import type { DatabaseSync } from 'node:sqlite';
import { systemCodeOf } from '../../../../../shared/lib/errors.ts';
import { scrubBytesPerEntry } from '../../../../../shared/model/plan/scrub-steps.ts';
import { mostDamagedFiles } from '../../../../../shared/model/report/damaged-files.ts';
import { isLinkFile } from '../../../brick/attributes.ts';
import { bytesOf, type Entry, isFile, pathOf, textOf } from '../../../brick/entry.ts';
import { limitRate } from '../../../brick/limit-rate.ts';
import { openDatabase, requireRoom } from '../../../brick/list-store.ts';
import { isOwnEntry } from '../../../brick/own-entries.ts';
import { openTree } from '../../../brick/tree.ts';
import type { Position } from '../../../brick/walk-tree.ts';
import { lineOf, listedAttributes, unlisted, unreadContent, withoutData } from './describe-copy.ts';
import { holdsData } from './find-aspects.ts';
import { type Counts, createProgress } from './progress.ts';
import { readWhole } from './read-digests.ts';
import { placeOf } from './traces.ts';
import { deleteLists, hasList, openWorkspace, publishLooks, type ScrubTask } from './workspace.ts';

const checkpointMs = 10_000;
const mostOpenLines = 8_000;
const partial = 'partial-1';
/** Longer ones could overflow the answer, and are left to the scan. */
const longestForeignPath = 4_096;

const schema = `
  CREATE TABLE IF NOT EXISTS parts (directory TEXT, digest TEXT, bare TEXT, names INTEGER, trace TEXT);
  CREATE TABLE IF NOT EXISTS lines (lines BLOB);
  CREATE TABLE IF NOT EXISTS checkpoint (state TEXT);`;

interface Listed extends Counts {
  /** The first names that have no gfid, so GlusterFS may not have created them. */
  readonly foreign: string[];
}

/** Returns what it has read, or null if the list was complete already. */
export function listBrick(task: ScrubTask): Listed | null {
  const { brick, scope } = task;
  const store = openWorkspace(task);
  if (hasList(store, 'list-1')) return null;
  deleteLists(store, (name) => !name.startsWith(partial));
  const database = openDatabase(store.directory, partial, true);
  database.exec(`${schema} BEGIN`);
  const stored = database.prepare('SELECT state FROM checkpoint').get()?.state;
  const {
    after,
    foreign = [],
    ...counts
  }: Counts & { after?: Position; foreign?: string[] } = JSON.parse(
    String(stored ?? '{"entries":0,"bytes":0}'),
  );
  const parts = createParts(database, scope.hasArbiter);
  const showProgress = createProgress(task, counts);
  const spend = limitRate(scope.bytesPerSecond ?? Number.POSITIVE_INFINITY);
  let [dueMs, isDue] = [performance.now() + checkpointMs, false];
  const pace = (bytes: number): void => {
    spend(bytes);
    showProgress();
    isDue = performance.now() > dueMs;
  };
  const reading = {
    isFragment: scope.redundancy > 0,
    pace(bytes: number) {
      counts.bytes += bytes;
      pace(bytes);
    },
  };
  const readsContent = scope.readsContent && holdsData(scope.position, scope.bricks.length, scope);
  const neededFragments = scope.bricks.length - scope.redundancy;

  function describe(entry: Entry): string {
    if (!readsContent || !isFile(entry) || entry.status.ctimeMs < (scope.since ?? 0))
      return lineOf(entry, '', neededFragments);
    try {
      const whole = readWhole(entry, reading);
      if (whole !== null) return lineOf(entry, whole, neededFragments);
    } catch (error) {
      if (systemCodeOf(error) === null) throw error;
    }
    return `${entry.name}/${unreadContent}`;
  }

  function commit(position: Position): void {
    parts.flush();
    requireRoom(store.directory);
    database.exec('DELETE FROM checkpoint');
    database
      .prepare('INSERT INTO checkpoint VALUES (?)')
      .run(JSON.stringify({ ...counts, foreign, after: position }));
    database.exec('COMMIT; BEGIN');
    [dueMs, isDue] = [performance.now() + checkpointMs, false];
  }

  const walk = openTree(brick).walk({
    ...{ gfid: true, attributes: listedAttributes, ...(after && { after }) },
    skips: (entry) => isLinkFile(entry) || isOwnEntry(entry),
    pace: (entries) => pace(entries * scrubBytesPerEntry),
    onUnreadable: (path) => parts.write(path === '.' ? '' : dirname(path), [`${basename(path)}/${unlisted}`]),
  });
  for (const entry of walk) {
    parts.add(entry.parent, describe(entry));
    counts.entries += 1;
    const isForeign = entry.gfid === null && entry.parent !== null;
    const path = isForeign && foreign.length < mostDamagedFiles ? pathOf(entry) : null;
    if (path !== null && path.length <= longestForeignPath) foreign.push(textOf(path));
    if (isDue) commit(walk.position());
  }
  commit([]);
  database.close();
  publishLooks(task, partial, 'list-1');
  return { ...counts, foreign };
}

interface Parts {
  add(directory: Entry | null, line: string): void;
  write(directory: string, lines: string[]): void;
  flush(): void;
}

/** The directory of the root's own line is ''. */
function createParts(database: DatabaseSync, hasArbiter: boolean): Parts {
  const insertPart = database.prepare('INSERT INTO parts VALUES (?, ?, ?, ?, ?)');
  const insertLines = database.prepare('INSERT INTO lines VALUES (?)');
  const open: { directory: Entry | null; lines: string[] }[] = [];
  let openLines = 0;

  function write(directory: string, lines: string[], trace: string | null = null): void {
    const text = lines.sort().join('\0');
    const bytes = bytesOf(text);
    // Two bricks that cannot read a file do not agree.
    const isWhole = !/\/[?!](\0|$)/.test(text);
    const digest = isWhole ? hash('sha256', bytes, 'base64') : null;
    const bare = isWhole && hasArbiter ? hash('sha256', withoutData(text), 'base64') : digest;
    insertPart.run(directory, digest, bare, lines.length, trace);
    insertLines.run(bytes);
  }

  function closeFrom(depth: number): void {
    for (const { directory, lines } of open.splice(depth)) {
      openLines -= lines.length;
      write(
        directory === null ? '' : pathOf(directory),
        lines,
        directory && (directory.gfid ?? placeOf(directory)),
      );
    }
  }

  return {
    write,
    flush: () => closeFrom(0),
    add(directory, line) {
      if (openLines >= mostOpenLines) closeFrom(0);
      if (open.at(-1)?.directory !== directory) {
        const depth = open.findLastIndex((level) => level.directory === directory);
        if (depth >= 0) closeFrom(depth + 1);
        else open.push({ directory, lines: [] });
      }
      open.at(-1)?.lines.push(line);
      openLines += 1;
    },
  };
}
