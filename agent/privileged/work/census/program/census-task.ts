// One task of a census on one brick, as the reader runs it (../README.md). The files on the brick have the format of version 0.2, so a
// census continues through an upgrade, and servers of both versions read each other's lists.

import type { DatabaseSync } from 'node:sqlite';
import type { CensusTask, Comparison } from '../../../../../shared/model/report/census.ts';
import { attachList, execWithinRoom, isDiskFull, openDatabase, tooFull } from '../../../brick/list-store.ts';
import { requireBrick } from '../../../brick/tree.ts';
import { type ListSource, visitBrick } from '../../../mount/visit-brick.ts';
import { readChanges } from './changelog.ts';
import { differences } from './differences.ts';
import { listNames } from './list-names.ts';
import { changesList, namesList } from './lists.ts';
import {
  closeWorkspace,
  openWorkspace,
  publish,
  readStart,
  requireWholeChangelog,
  workspaceOf,
} from './workspace.ts';
import { writeReport } from './write-report.ts';

export interface CensusInput {
  readonly task: CensusTask;
  readonly brick: string;
  readonly volumeId: string;
  readonly key: string;
  readonly ownsChangelog: boolean;
  readonly volfile: string;
  /** The file for all paths. */
  readonly report: string;
  readonly sources: readonly Source[];
}

export function takeCensusTask(input: CensusInput): Comparison | null {
  const { task, brick } = input;
  requireBrick(brick, input.volumeId);
  try {
    if (task === 'compare') return compareLists(brick, input.sources, input);
    if (task === 'open') openWorkspace(brick, input.key, input.ownsChangelog);
    else if (task === 'close') closeWorkspace(brick);
    else if (task === 'changes') {
      requireWholeChangelog(brick);
      publish(brick, task, changesList, readChanges(brick, readStart(brick).time));
    } else publish(brick, task, namesList, listNames(brick));
    return null;
  } catch (error) {
    throw isDiskFull(error) ? tooFull() : error;
  }
}

interface Source extends ListSource {
  readonly subvolume: number;
  readonly isLeaving: boolean;
  readonly lists: readonly ('before' | 'after' | 'changes')[];
}

/** Collects the lists of all bricks in one database, and finds their differences. */
function compareLists(
  brick: string,
  sources: readonly Source[],
  { volfile, report }: { readonly volfile: string; readonly report: string },
): Comparison {
  const directory = workspaceOf(brick);
  const database = openDatabase(directory, null);
  const exec = (sql: string): void => execWithinRoom(database, directory, sql);
  exec(`CREATE TABLE before (${namesList.columns}, subvolume); CREATE TABLE after (${namesList.columns}, subvolume);
    CREATE TABLE changes (${changesList.columns}, subvolume); CREATE TABLE bricks (subvolume, is_leaving, has_restarted)`);
  for (const source of sources) {
    const [subvolume, isLeaving] = [Number(source.subvolume), Number(source.isLeaving)];
    visitBrick(source, source.lists, { volfile }, (paths) => {
      for (const [at, path] of paths.entries()) {
        attachList(database, path, 'brick');
        exec(`INSERT INTO "${source.lists[at]}" SELECT *, ${subvolume} FROM brick.list;
          INSERT INTO bricks SELECT ${subvolume}, ${isLeaving}, has_restarted FROM brick.server; DETACH brick`);
      }
    });
  }
  for (const statement of differences.split(/;$/m)) exec(statement);
  return {
    names: countNames(database),
    report: report as Comparison['report'],
    ...writeReport(database, report),
  };
}

function countNames(database: DatabaseSync): number {
  const names = "SELECT DISTINCT parent, name FROM before WHERE parent != x''";
  return Number(database.prepare(`SELECT count(*) AS count FROM (${names})`).get()?.count);
}
