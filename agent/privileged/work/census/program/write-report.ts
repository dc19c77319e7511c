// Reports the differences of a census with their paths: all in a file, and the first ones of each kind in the result.
import {
  closeSync,
  fsyncSync,
  mkdirSync,
  openSync,
  readdirSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import type { DatabaseSync } from 'node:sqlite';
import type { Comparison } from '../../../../../shared/model/report/census.ts';
import { lettersOf, textOf } from '../../../brick/entry.ts';
import { rootGfid } from '../../../brick/handles.ts';

type Kinds = Omit<Comparison, 'names' | 'report'>;

const mostExamples = 5;
const longestExample = 256;
const mostReportBytes = 32 * 1024 ** 2;
const mostReports = 10;
const mostLevels = 2_048;

/** Writes one line for each difference, and no file if there is none. */
export function writeReport(database: DatabaseSync, report: string): Kinds {
  const count = database.prepare('SELECT count(*) AS count FROM differences WHERE kind = ?');
  const list = database.prepare(
    'SELECT lower(hex(parent)) AS gfid, name, detail FROM differences WHERE kind = ? ORDER BY parent, name',
  );
  const pathOf = createPathFinder(database);
  let file = null as number | null;
  let bytes = 0;

  function write(kind: keyof Kinds): Kinds[keyof Kinds] {
    const examples: string[] = [];
    for (const { gfid, name, detail } of list.iterate(kind)) {
      const path = textOf(pathOf(String(gfid)) + lettersOf(name as Uint8Array));
      if (examples.length < mostExamples) examples.push(shortened(path));
      else if (bytes > mostReportBytes) break;
      const line = Buffer.from(`${kind}\t${path}\t${detail}\n`);
      file ??= createReport(report);
      writeFileSync(file, line);
      bytes += line.length;
    }
    return { count: Number(count.get(kind)?.count), examples };
  }

  // The most serious first, because a report can be cut short.
  const kinds = {
    lost: write('lost'),
    doubtful: write('doubtful'),
    doubled: write('doubled'),
    changed: write('changed'),
    directories: write('directories'),
  };
  if (file !== null) {
    fsyncSync(file);
    closeSync(file);
  }
  return kinds;
}

/** A path ends with a slash, unless it is the root. Differences are sorted by their directory, so the last one is remembered. */
function createPathFinder(database: DatabaseSync): (gfid: string) => string {
  const find = database.prepare(
    'SELECT lower(hex(parent)) AS parent, name FROM places WHERE gfid = unhex(?) ORDER BY age',
  );
  let last = { gfid: '', path: '' };
  return (gfid) => {
    if (gfid === last.gfid) return last.path;
    let path = '';
    for (let at = gfid, level = 0; at !== rootGfid && at !== '' && level < mostLevels; level += 1) {
      const place = find.get(at);
      path = `${place ? lettersOf(place.name as Uint8Array) : '?'}/${path}`;
      at = String(place?.parent ?? rootGfid);
    }
    last = { gfid, path };
    return path;
  };
}

function createReport(report: string): number {
  const directory = dirname(report);
  mkdirSync(directory, { recursive: true });
  const newestFirst = readdirSync(directory)
    .map((name) => join(directory, name))
    .sort((a, b) => statSync(b).mtimeMs - statSync(a).mtimeMs);
  for (const old of newestFirst.slice(mostReports - 1)) rmSync(old);
  return openSync(report, 'w');
}

function shortened(path: string): string {
  const characters = [...path];
  return characters.length <= longestExample
    ? path
    : `\u2026${characters.slice(1 - longestExample).join('')}`;
}
