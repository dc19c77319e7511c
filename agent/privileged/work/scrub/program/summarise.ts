// Turns the verdicts of a round into the result for the report, and writes all paths to a file.
import { appendFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { DatabaseSync } from 'node:sqlite';
import type { AbsolutePath } from '../../../../../shared/model/names.ts';
import {
  type Difference,
  longestScrubPath,
  mostDifferenceBytes,
  mostDifferences,
  type ScrubResult,
} from '../../../../../shared/model/report/scrub.ts';
import { textOf } from '../../../brick/entry.ts';
import { asDigits } from '../../../brick/handles.ts';
import type { Followed } from './follow-name.ts';
import type { Verdict } from './judge-name.ts';
import { locate } from './traces.ts';
import { folderOf, pathOfKey, type ScrubTask } from './workspace.ts';

export function summarise({ brick, scope }: ScrubTask, database: DatabaseSync): ScrubResult {
  const report = join(folderOf(brick), 'differences.txt') as AbsolutePath;
  const totals = database.prepare('SELECT * FROM totals').get();
  const suspects = database.prepare(`SELECT count(*) AS count FROM names WHERE verdict = 'suspect'`).get();
  const none = () => ({ count: 0, examples: [] });
  const result: ScrubResult = {
    ...{ round: scope.round, names: Number(totals?.names), bytes: Number(totals?.bytes) },
    ...{ suspects: Number(suspects?.count), differing: 0, differences: [], report },
    ...{ busy: none(), healing: none(), unreadable: none() },
  };
  if (result.suspects > 0) return result;
  rmSync(report, { force: true });
  const [named, others]: [Difference[], Difference[]] = [[], []];
  const lacking: Difference[] = [];
  for (const row of database.prepare('SELECT * FROM names').iterate()) {
    const path = shown(pathOfKey(row.key as Uint8Array));
    const verdict: Verdict = JSON.parse(String(row.details ?? '{"kind":"unreadable"}'));
    if (verdict.kind === 'equal' || verdict.kind === 'suspect') continue;
    const what = verdict.kind === 'differs' ? verdict.aspects.join() : verdict.kind;
    appendFileSync(report, `${what} ${path}\n`);
    const followed: Followed | null = JSON.parse(String(row.suspect));
    if (verdict.kind !== 'differs') {
      if (followed?.hasDiffered) result.unconfirmed = (result.unconfirmed ?? 0) + 1;
      const unjudged = result[verdict.kind];
      unjudged.count += 1;
      if (unjudged.examples.length < 5) unjudged.examples.push(path.slice(-512).toWellFormed());
      continue;
    }
    const copies = followed?.last.map(({ copy }) => copy) ?? [];
    const difference: Difference = { path, aspects: verdict.aspects, copies, outliers: verdict.outliers };
    if (isFolded(difference, lacking)) continue;
    result.differing += 1;
    const batch = verdict.outliers.length > 0 ? named : others;
    if (batch.length < mostDifferences && path.length <= longestScrubPath) batch.push(difference);
  }
  let bytes = 0;
  for (const difference of [...named, ...others].slice(0, mostDifferences)) {
    const shardOf = fileOfShard(brick, difference.path);
    if (shardOf !== null && shardOf.length <= longestScrubPath) difference.shardOf = shardOf;
    bytes += Buffer.byteLength(JSON.stringify(difference));
    if (bytes <= mostDifferenceBytes) result.differences.push(difference);
  }
  return result;
}

function shown(path: string): string {
  return path === '.' ? '/' : `/${textOf(path)}`;
}

/** Adds a name to the directory above it if the same bricks lack both. `lacking` are such directories, from the top. */
function isFolded(difference: Difference, lacking: Difference[]): boolean {
  const { path, aspects, copies } = difference;
  while (lacking.length > 0 && !path.startsWith(`${lacking.at(-1)?.path}/`)) lacking.pop();
  const above = lacking.at(-1);
  if (above?.below && aspects.join() === 'name' && copies.every((copy, at) => !copy === !above.copies[at])) {
    above.below.names += 1;
    above.below.bytes += Math.max(...copies.map((copy) => copy?.size ?? 0));
    return true;
  }
  if (aspects.includes('name') && copies.some((copy) => copy?.type === 'directory')) {
    difference.below = { names: 0, bytes: 0 };
    lacking.push(difference);
  }
  return false;
}

function fileOfShard(brick: string, path: string): string | null {
  const [, uuid] = /^\/\.shard\/([0-9a-f-]{36})\.\d+$/.exec(path) ?? [];
  const file = uuid && locate(brick, asDigits(uuid));
  return file ? shown(file) : null;
}
