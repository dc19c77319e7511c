// Ends a round on the first brick of a subvolume: judges each name by the lists of all bricks, and publishes those that are not equal.
import { basename } from 'node:path';
import type { DatabaseSync, SQLOutputValue } from 'node:sqlite';
import { present } from '../../../../../shared/lib/assert.ts';
import type { ScrubScope } from '../../../../../shared/model/plan/scrub-steps.ts';
import type { ScrubResult } from '../../../../../shared/model/report/scrub.ts';
import { lettersOf } from '../../../brick/entry.ts';
import { type ListStore, openDatabase, publishList } from '../../../brick/list-store.ts';
import { lookOfLine, unlisted } from './describe-copy.ts';
import { holdsData } from './find-aspects.ts';
import { type Followed, followName, type Judged, joinFollowed } from './follow-name.ts';
import type { Judging, Look, Suspect } from './judge-name.ts';
import { dueNames } from './look-again.ts';
import { summarise } from './summarise.ts';
import { deleteLists, keyOf, openWorkspace, pathOfKey, type ScrubTask, withLists } from './workspace.ts';

/** A repair can use the digests of differing copies, even after a scrub of metadata. */
const mostUnaskedBytes = 64 * 1024 ** 2;

const schema = `
  CREATE TABLE names (key BLOB PRIMARY KEY, verdict TEXT, details TEXT, suspect TEXT) WITHOUT ROWID;
  CREATE TABLE totals (names INTEGER, bytes INTEGER);
  CREATE TEMP TABLE moves (key BLOB, judged TEXT);`;

type Row = Record<string, SQLOutputValue>;
type Judge = (key: Uint8Array, looks: readonly Look[], before: Followed | null) => void;

export function compareLists(task: ScrubTask): ScrubResult {
  const { round, bricks } = task.scope;
  const store = openWorkspace(task);
  // An earlier attempt may still run in its unit. It fails without its file.
  const partial = `compared-${process.pid}`;
  deleteLists(store, (name) => name !== `list-${round}` && name !== `suspects-${round - 1}`);
  const database = openDatabase(store.directory, partial);
  database.exec(`${schema} BEGIN`);
  const insert = database.prepare('INSERT INTO names SELECT ?, ?, ?, ? WHERE has_room()');
  const insertMove = database.prepare('INSERT INTO moves SELECT ?, ? WHERE has_room()');
  const judge: Judge = (key, looks, before) => {
    const { verdict, next, moved } = followName(looks, before, judgingOf(task.scope, looks, before));
    if (verdict.kind !== 'equal')
      insert.run(key, verdict.kind, JSON.stringify(verdict), JSON.stringify(next));
    for (const [path, judged] of moved) insertMove.run(keyOf(path), JSON.stringify(judged));
  };
  withLists(task, [...bricks.keys()], `list-${round}`, (lists) => {
    if (round === 1) compareDirectories(store, task.scope, lists, database, judge);
    else
      withLists(task, [0], `suspects-${round - 1}`, ([earlier]) =>
        compareLooks(present(earlier, 'the suspects'), lists, database, judge),
      );
  });
  addMoves(database);
  database.exec('COMMIT');
  const result = summarise(task, database);
  database.close();
  publishList(store, partial, `suspects-${round}`);
  return result;
}

/** A name that is not equal anyway keeps its verdict. */
function addMoves(database: DatabaseSync): void {
  const find = database.prepare('SELECT suspect FROM names WHERE key = ?');
  const upsert = database.prepare(`
    INSERT INTO names SELECT ?, ?, ?, ? WHERE has_room()
    ON CONFLICT DO UPDATE SET suspect = excluded.suspect WHERE suspect IS NOT NULL`);
  for (const { key = null, judged } of database.prepare('SELECT * FROM moves').iterate()) {
    const { verdict, next }: Judged = JSON.parse(String(judged));
    const known = find.get(key)?.suspect;
    const joined = known ? joinFollowed(JSON.parse(String(known)), next) : next;
    upsert.run(key, verdict.kind, JSON.stringify(verdict), JSON.stringify(joined));
  }
}

/** A file of the window is one that any brick has read. */
function judgingOf(scope: ScrubScope, looks: readonly Look[], before: Suspect | null): Judging {
  const isRecent = before?.needsContent ?? looks.some(({ whole, isUnreadable }) => whole ?? isUnreadable);
  const needsContent = scope.readsContent && (scope.since === null || Boolean(isRecent));
  return { ...scope, needsContent, mostBytes: needsContent ? Number.POSITIVE_INFINITY : mostUnaskedBytes };
}

function compareDirectories(
  store: ListStore,
  scope: ScrubScope,
  lists: readonly DatabaseSync[],
  database: DatabaseSync,
  judge: Judge,
): void {
  const scratch = openDatabase(store.directory, null);
  scratch.exec(`
    CREATE TABLE parts (brick, part, directory, digest, bare, names);
    CREATE TABLE lines (key, brick, fields, trace);
    BEGIN`);
  const insertPart = scratch.prepare('INSERT INTO parts SELECT ?, ?, ?, ?, ?, ? WHERE has_room()');
  for (const [brick, list] of lists.entries()) {
    const hasData = holdsData(brick, lists.length, scope);
    for (const row of list.prepare('SELECT rowid, * FROM parts').iterate()) {
      const { rowid = null, directory = null, digest = null, bare = null, names = null } = row;
      insertPart.run(brick, rowid, directory, hasData ? digest : null, bare, names);
    }
  }
  // The digests of fragments differ, so their directories are unpacked. An arbiter only has `bare`.
  scratch.exec(`
    CREATE TABLE equal AS SELECT directory, max(names) AS names FROM parts GROUP BY directory
    HAVING count(*) = ${lists.length} AND count(DISTINCT brick) = count(*) AND count(bare) = count(*)
      AND min(bare) = max(bare) AND min(digest) = max(digest)`);
  const insertLine = scratch.prepare('INSERT INTO lines SELECT ?, ?, ?, ? WHERE has_room()');
  const readLines = lists.map((list) =>
    list.prepare(
      'SELECT lines, trace FROM lines JOIN parts ON parts.rowid = lines.rowid WHERE lines.rowid = ?',
    ),
  );
  const unequal =
    'SELECT brick, part, directory FROM parts WHERE directory NOT IN (SELECT directory FROM equal)';
  for (const { brick = null, part = null, directory } of scratch.prepare(unequal).iterate()) {
    const { lines, trace = null } = present(readLines[Number(brick)]?.get(part), 'the lines of a directory');
    const above = directory === '' || directory === '.' ? '' : `${directory}/`;
    for (const line of lettersOf(lines as Uint8Array).split('\0')) {
      const end = line.indexOf('/');
      insertLine.run(keyOf(above + line.slice(0, end)), brick, line.slice(end + 1), trace);
    }
  }
  let names = Number(scratch.prepare('SELECT total(names) AS names FROM equal').get()?.names);
  const giveUp = database.prepare(`INSERT INTO names VALUES (?, 'unreadable', NULL, NULL)`);
  const byName =
    'SELECT key, json_group_array(json_array(brick, fields, trace)) AS seen FROM lines GROUP BY key';
  for (const row of scratch.prepare(byName).iterate()) {
    names += 1;
    const seen: [number, string, string | null][] = JSON.parse(String(row.seen));
    const looks: Look[] = lists.map(() => ({ copy: null }));
    const name = basename(pathOfKey(row.key as Uint8Array));
    for (const [brick, fields, trace] of seen)
      looks[brick] = { ...lookOfLine(fields), ...(trace && { place: `${trace}/${name}` }) };
    // A second look would not list what is below it.
    if (seen.some(([, fields]) => fields === unlisted)) giveUp.run(row.key as Uint8Array);
    else judge(row.key as Uint8Array, looks, null);
  }
  scratch.close();
  const bytes = lists[0]?.prepare(`SELECT state ->> 'bytes' AS bytes FROM checkpoint`).get()?.bytes;
  database.prepare('INSERT INTO totals VALUES (?, ?)').run(names, bytes ?? 0);
}

function compareLooks(
  earlier: DatabaseSync,
  lists: readonly DatabaseSync[],
  database: DatabaseSync,
  judge: Judge,
): void {
  const finders = lists.map((list) => list.prepare('SELECT look FROM looks WHERE key = ?'));
  for (const row of earlier.prepare(`SELECT key, suspect FROM ${dueNames}`).iterate()) {
    const key = row.key as Uint8Array;
    const looks = finders.map((find) => JSON.parse(String(present(find.get(key), 'a look').look)) as Look);
    judge(key, looks, JSON.parse(String(row.suspect)));
  }
  const copy = (table: string, query: string, places: string): void => {
    const insert = database.prepare(`INSERT INTO ${table} VALUES (${places})`);
    for (const row of earlier.prepare(query).iterate()) insert.run(...Object.values(row as Row));
  };
  copy('names', `SELECT * FROM names WHERE key NOT IN (SELECT key FROM ${dueNames})`, '?, ?, ?, ?');
  copy('totals', 'SELECT * FROM totals', '?, ?');
}
