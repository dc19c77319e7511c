// Keeps the lists of a census in `.glusterfs/mortar-census` of their brick, with a note of how it has started.
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { MortarError } from '../../../../../shared/lib/errors.ts';
import { censusLists } from '../../../../../shared/model/report/census.ts';
import {
  deleteList,
  openDatabase,
  publishList,
  renameDurably,
  watchRoom,
} from '../../../brick/list-store.ts';
import { finishedFiles, liveFile, timeIn, turnedOnAt } from './changelog.ts';
import type { ListFormat } from './lists.ts';

interface Start {
  readonly key: string;
  /** In seconds since 1970. */
  readonly time: number;
  readonly boot: string;
  /** When the changelog was turned on, and whether Mortar has done that. */
  readonly changelog: number;
  readonly isOwn: boolean;
}

const partial = 'partial';

export function workspaceOf(brick: string): string {
  return join(brick, '.glusterfs/mortar-census');
}

export function openWorkspace(brick: string, key: string, isOwn: boolean): void {
  const directory = workspaceOf(brick);
  closeWorkspace(brick);
  const time = Math.floor(Date.now() / 1000);
  const start: Start = { key, time, boot: bootId(), changelog: changelogStart(brick), isOwn };
  mkdirSync(directory);
  writeFileSync(join(directory, partial), JSON.stringify(start, null, 1));
  renameDurably(directory, partial, 'start');
}

export function readStart(brick: string): Start {
  return JSON.parse(readFileSync(join(workspaceOf(brick), 'start'), 'utf8'));
}

export function requireWholeChangelog(brick: string): void {
  if (changelogStart(brick) !== readStart(brick).changelog)
    throw new MortarError('command-failed', 'its changelog was turned off during the move');
}

export function publish<Row>(
  brick: string,
  name: string,
  format: ListFormat<Row>,
  rows: Iterable<Row>,
): void {
  const { key, boot } = readStart(brick);
  const store = { brick, directory: workspaceOf(brick), key };
  const deletePartial = (): void => rmSync(join(store.directory, partial), { force: true });
  deletePartial();
  deleteList(store, name);
  try {
    const database = openDatabase(store.directory, partial);
    database.exec(`CREATE TABLE list (${format.columns}); BEGIN`);
    const insert = database.prepare(`INSERT INTO list VALUES (${format.placeholders})`);
    const countRow = watchRoom(store.directory);
    for (const row of rows) {
      insert.run(...format.valuesOf(row));
      countRow();
    }
    database.exec(`CREATE TABLE server AS SELECT ${Number(bootId() !== boot)} AS has_restarted; COMMIT`);
    database.close();
    publishList(store, partial, name);
  } finally {
    deletePartial();
  }
}

export function closeWorkspace(brick: string): void {
  const directory = workspaceOf(brick);
  if (existsSync(join(directory, 'start'))) {
    const { key, isOwn, changelog } = readStart(brick);
    for (const name of censusLists) deleteList({ brick, directory, key }, name);
    if (isOwn) deleteChangelog(brick, changelog);
  }
  rmSync(directory, { recursive: true, force: true });
}

/** Keeps one that was never turned off: another program has taken it over. Its index stays, because a brick may not start without. */
function deleteChangelog(brick: string, since: number): void {
  const until = turnedOnAt(brick).find((at) => at > since) ?? Infinity;
  if (until === Infinity && existsSync(liveFile(brick))) return;
  for (const path of finishedFiles(brick, since)) if (timeIn(path) < until) rmSync(path);
}

function changelogStart(brick: string): number {
  const time = turnedOnAt(brick).at(-1);
  if (time === undefined || !existsSync(liveFile(brick)))
    throw new MortarError('command-failed', 'its changelog is off');
  return time;
}

function bootId(): string {
  return readFileSync('/proc/sys/kernel/random/boot_id', 'utf8');
}
