// Directories that look like the bricks of a distributed volume, for the tasks of a census. Their attributes need root.
import { execFileSync } from 'node:child_process';
import { createHash, randomBytes } from 'node:crypto';
import { appendFileSync, closeSync, constants, openSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { asDigits } from '../../../agent/privileged/brick/handles.ts';
import { attributeOf, pathOnly, setAttribute } from '../../../agent/privileged/brick/system-calls.ts';
import { type CensusTask, type Comparison, censusLists } from '../../../shared/model/report/census.ts';
import type { Cost, ReaderProgram } from './reader-program.ts';

const volumeId = '11111111-2222-3333-4444-555555555555';

export function canTakeCensus(): boolean {
  return process.getuid?.() === 0;
}

/** The gfid of what was at `path` when it was stamped. */
export function gfidOf(path: string): string {
  const hex = path === '.' ? '1'.padStart(32, '0') : createHash('md5').update(path, 'latin1').digest('hex');
  return hex.replace(/(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
}

/** `path` has a letter for each byte. */
function stamp(brick: string, path: string, isDirectory: boolean): void {
  const place = Buffer.from(join(brick, path), 'latin1');
  const file = openSync(place, pathOnly | constants.O_NOFOLLOW);
  if (path === '.') setAttribute(file, 'trusted.glusterfs.volume-id', asDigits(volumeId));
  if (attributeOf(file, 'trusted.gfid') === null) setAttribute(file, 'trusted.gfid', asDigits(gfidOf(path)));
  closeSync(file);
  if (!isDirectory) return;
  for (const entry of readdirSync(place, { encoding: 'latin1', withFileTypes: true }))
    stamp(brick, join(path, entry.name), entry.isDirectory());
}

export interface CensusBricks {
  /** Runs in the directory with the bricks `0`, `1`, … `attribute FILE NAME TEXT` sets an extended attribute. */
  sh(script: string): string;
  /** Gives a gfid to everything that lacks one. */
  stamp(): void;
  /** Appends a record to the changelog of a brick. */
  log(brick: number, ...fields: string[]): void;
  onAll(task: CensusTask, settings?: object): void;
  compare(leaving?: number): Comparison;
}

export function makeCensusBricks(
  reader: ReaderProgram,
  directory: string,
  count: number,
  cost?: Cost,
): CensusBricks {
  const bricks = Array.from({ length: count }, (_, subvolume) => ({
    subvolume,
    host: 'localhost',
    path: join(directory, String(subvolume)),
    key: randomBytes(16).toString('hex'),
    lists: censusLists,
  }));
  const attribute = 'attribute() { setfattr -n "$2" -v "$3" "$1"; }';
  const sh = (script: string): string =>
    execFileSync('bash', ['-ec', `umask 022; ${attribute}\n${script}`], { cwd: directory, encoding: 'utf8' });
  const common = {
    volumeId,
    key: '',
    ownsChangelog: true,
    volfile: '/dev/null',
    report: join(directory, 'moves/report'),
  };
  sh(`for logs in {0..${count - 1}}/.glusterfs/changelogs; do
    mkdir -p $logs/htime $logs/2026/01/01; touch $logs/htime/HTIME.1000
    echo 'GlusterFS Changelog | version: v1.2 | encoding : 2' >$logs/CHANGELOG
  done`);
  return {
    sh,
    stamp() {
      for (const { path } of bricks) stamp(path, '.', true);
    },
    log: (brick, ...fields) =>
      appendFileSync(join(directory, `${brick}/.glusterfs/changelogs/CHANGELOG`), `${fields.join('\0')}\0`),
    onAll(task, settings) {
      for (const { path, key } of bricks)
        reader.run('census', { ...common, task, brick: path, key, sources: [], ...settings }, cost);
    },
    compare(leaving) {
      const sources = bricks.map((brick) => ({ ...brick, isLeaving: brick.subvolume === leaving }));
      return reader.run(
        'census',
        { ...common, task: 'compare', brick: join(directory, '0'), sources },
        cost,
      ) as Comparison;
    },
  };
}
