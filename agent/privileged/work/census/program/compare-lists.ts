// Collects the lists of all bricks in one database, and finds their differences.
import type { DatabaseSync } from 'node:sqlite';
import type { Comparison } from '../../../../../shared/model/report/census.ts';
import { attachList, execWithinRoom, openDatabase } from '../../../brick/list-store.ts';
import { type ListSource, visitBrick } from '../../../mount/visit-brick.ts';
import { differences } from './differences.ts';
import { changesList, namesList } from './lists.ts';
import { workspaceOf } from './workspace.ts';
import { writeReport } from './write-report.ts';

export interface Source extends ListSource {
  readonly subvolume: number;
  readonly isLeaving: boolean;
  readonly lists: readonly ('before' | 'after' | 'changes')[];
}

export function compareLists(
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
