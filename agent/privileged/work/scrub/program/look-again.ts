// The later rounds: a brick fetches the suspects from the first brick, and looks at each of them.

import { existsSync } from 'node:fs';
import { dirname } from 'node:path';
import { systemCodeOf } from '../../../../../shared/lib/errors.ts';
import { scrubBytesPerEntry } from '../../../../../shared/model/plan/scrub-steps.ts';
import { anyOf, attribute, isPending, markAttributes } from '../../../brick/attributes.ts';
import { type Entry, isFile } from '../../../brick/entry.ts';
import { asUuid } from '../../../brick/handles.ts';
import { limitRate } from '../../../brick/limit-rate.ts';
import { openDatabase, renameDurably, watchRoom } from '../../../brick/list-store.ts';
import { bookkeepingPaths, isOwnPath } from '../../../brick/own-entries.ts';
import { openTree } from '../../../brick/tree.ts';
import { copyOf, listedAttributes } from './describe-copy.ts';
import { holdsData } from './find-aspects.ts';
import { tracesOf } from './follow-name.ts';
import type { Look, Wanted } from './judge-name.ts';
import { type Reading, readBlocks } from './read-digests.ts';
import { locate, placeOf } from './traces.ts';
import {
  deleteLists,
  hasList,
  openWorkspace,
  pathOfKey,
  publishLooks,
  type ScrubTask,
  withLists,
} from './workspace.ts';

const unread = { status: undefined, blocks: undefined, whole: undefined };
const checkpointMs = 10_000;
const attributes = anyOf(listedAttributes, markAttributes, attribute.times);

/** After a final result, all names that it does not call equal are due. */
export const dueNames = `names WHERE suspect IS NOT NULL
  AND (verdict = 'suspect' OR NOT EXISTS (SELECT 1 FROM names WHERE verdict = 'suspect'))`;

/** Needs a unit, which cannot be paused. So it only copies the names. */
export function fetchSuspects(task: ScrubTask): void {
  const { round } = task.scope;
  const store = openWorkspace(task);
  if (hasList(store, `list-${round}`) || hasList(store, `partial-${round}`)) return;
  deleteLists(store, (name) => !name.startsWith('suspects-'));
  const fetched = `fetched-${process.pid}`;
  const database = openDatabase(store.directory, fetched);
  database.exec(
    'CREATE TABLE looks (key BLOB PRIMARY KEY, wanted TEXT, traces TEXT, look TEXT) WITHOUT ROWID; BEGIN',
  );
  const insert = database.prepare('INSERT INTO looks VALUES (?, ?, ?, NULL)');
  const tick = watchRoom(store.directory);
  withLists(task, [0], `suspects-${round - 1}`, ([list]) => {
    const query = list?.prepare(
      `SELECT key, suspect -> 'wanted' AS wanted, suspect -> 'traces' AS traces FROM ${dueNames}`,
    );
    for (const { key = null, wanted = null, traces = null } of query?.iterate() ?? []) {
      insert.run(key, wanted, traces);
      tick();
    }
  });
  database.exec('COMMIT');
  database.close();
  renameDurably(store.directory, fetched, `partial-${round}`);
}

export function lookAgain(task: ScrubTask): void {
  const { brick, scope } = task;
  const store = openWorkspace(task);
  if (hasList(store, `list-${scope.round}`)) return;
  const database = openDatabase(store.directory, `partial-${scope.round}`, true);
  const next = database.prepare('SELECT * FROM looks WHERE key > ? AND look IS NULL LIMIT 1');
  const update = database.prepare('UPDATE looks SET look = ? WHERE key = ? AND has_room()');
  const pace = limitRate(scope.bytesPerSecond ?? Number.POSITIVE_INFINITY);
  const reading = { isFragment: scope.redundancy > 0, pace };
  const hasData = holdsData(scope.position, scope.bricks.length, scope);
  let dueMs = performance.now() + checkpointMs;
  database.exec('BEGIN');
  for (let row = next.get(Buffer.of(0)); row !== undefined; row = next.get(row.key as Uint8Array)) {
    const key = row.key as Uint8Array;
    pace(scrubBytesPerEntry);
    const wanted = hasData ? JSON.parse(String(row.wanted)) : null;
    const look = lookAt(brick, pathOfKey(key), wanted, JSON.parse(String(row.traces)), reading);
    update.run(JSON.stringify(look), key);
    if (performance.now() < dueMs) continue;
    database.exec('COMMIT; BEGIN');
    dueMs = performance.now() + checkpointMs;
  }
  database.exec('COMMIT');
  database.close();
  publishLooks(task, `partial-${scope.round}`, `list-${scope.round}`);
}

function lookAt(
  brick: string,
  path: string,
  wanted: Wanted | null,
  traces: readonly string[],
  reading: Reading,
): Look {
  // What a client has moved to the trash counts as deleted.
  if (isOwnPath(path)) return { copy: null };
  try {
    const read = openTree(brick).at(path, {}, (entry) => ({
      status: entry.status,
      ...(wanted !== null && isFile(entry) ? readBlocks(entry, wanted, reading) : {}),
    }));
    // The status is read last, so its ctime also shows a write during the reading.
    const look = openTree(brick).at(path, { gfid: true, attributes }, (entry): Look => {
      const { status, blocks, whole } = read?.status.inode === entry.status.inode ? read : unread;
      const isWhole = whole !== undefined && status?.ctimeMs === entry.status.ctimeMs;
      const mark = markOf(brick, entry);
      const copy = copyOf(entry, isWhole && !reading.isFragment ? whole : null);
      const place = placeOf(entry);
      const content = { ...(blocks && { blocks }), ...(isWhole && { whole }) };
      return { copy, ...content, ...(mark && { mark }), ...(place && { place }) };
    });
    const moves = movesOf(brick, traces, look === null ? [] : tracesOf(look));
    return {
      ...(look ?? { copy: null }),
      ...(moves && { moves }),
      ...(isParentMarked(brick, path) && { isParentMarked: true }),
    };
  } catch (error) {
    if (systemCodeOf(error) === null) throw error;
    return { copy: null, isUnreadable: true };
  }
}

function movesOf(brick: string, traces: readonly string[], present: readonly string[]): Look['moves'] {
  const moves = traces.flatMap((trace) => {
    const path = present.includes(trace) ? undefined : locate(brick, trace);
    return path === undefined ? [] : [[trace, path] as const];
  });
  return moves.length === 0 ? undefined : Object.fromEntries(moves);
}

/** Of the nearest directory that exists. */
function isParentMarked(brick: string, path: string): boolean {
  for (let at = path; at !== '.';) {
    at = dirname(at);
    const parent = openTree(brick).at(at, { gfid: true, attributes: markAttributes }, (entry) => ({
      mark: markOf(brick, entry),
    }));
    if (parent !== null) return parent.mark !== undefined;
  }
  return false;
}

/** A crash can leave a mark without its entry in the index. No daemon heals that. */
function markOf(brick: string, { gfid, attributes }: Entry): Look['mark'] {
  const set = Object.keys(attributes).filter(
    (name) => markAttributes.test(name) && isPending(attributes, name),
  );
  if (gfid === null || set.length === 0) return undefined;
  const indices = [bookkeepingPaths.healIndex, bookkeepingPaths.dirtyIndex];
  if (!indices.some((index) => existsSync(`${brick}/${index}/${asUuid(gfid)}`))) return undefined;
  return set.every((name) => name.endsWith('.dirty')) ? 'dirty' : 'pending';
}
