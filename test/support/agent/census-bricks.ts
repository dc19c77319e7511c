// Directories that look like the bricks of a distributed volume, for the program in agent/census. Their attributes need root.
import { execFileSync, spawnSync } from 'node:child_process';
import { createHash, randomBytes } from 'node:crypto';
import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { type CensusTask, type Comparison, censusLists } from '../../../shared/model/report/census.ts';

const censusSources = join(import.meta.dirname, '../../../agent/census');
const volumeId = '11111111-2222-3333-4444-555555555555';

export function canTakeCensus(): boolean {
  return process.getuid?.() === 0 && spawnSync('/usr/bin/python3', ['-Sc', 'import sqlite3']).status === 0;
}

/** The gfid of what was at `path` when it was stamped. */
export function gfidOf(path: string): string {
  const hex = path === '.' ? '1'.padStart(32, '0') : createHash('md5').update(path).digest('hex');
  return hex.replace(/(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
}

const stampScript = `
import hashlib, os, sys, uuid
for brick in sys.argv[1:]:
    os.chdir(brick)
    os.setxattr('.', 'trusted.glusterfs.volume-id', uuid.UUID('${volumeId}').bytes)
    os.setxattr('.', 'trusted.gfid', uuid.UUID(int=1).bytes)
    for top, directories, files in os.walk(b'.'):
        for path in sorted(os.path.join(top, name)[2:] for name in directories + files):
            if 'trusted.gfid' not in os.listxattr(path, follow_symlinks=False):
                os.setxattr(path, 'trusted.gfid', hashlib.md5(path).digest(), follow_symlinks=False)`;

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

/** `python` runs the interpreter and returns its output. */
export function makeCensusBricks(
  directory: string,
  count: number,
  python = (args: string[]): string =>
    execFileSync('/usr/bin/python3', args, { encoding: 'utf8', stdio: 'pipe' }),
): CensusBricks {
  const bricks = Array.from({ length: count }, (_, subvolume) => ({
    subvolume,
    path: join(directory, String(subvolume)),
    key: randomBytes(16).toString('hex'),
    lists: censusLists,
  }));
  const attribute = `attribute() { /usr/bin/python3 -Sc 'import os, sys; os.setxattr(*map(os.fsencode, sys.argv[1:]))' "$@"; }`;
  const sh = (script: string): string =>
    execFileSync('bash', ['-ec', `umask 022; ${attribute}\n${script}`], { cwd: directory, encoding: 'utf8' });
  const run = (task: CensusTask, path: string, ...values: object[]): string =>
    python(['-BS', censusSources, task, path, ...values.map((value) => JSON.stringify(value))]);
  sh(`for logs in {0..${count - 1}}/.glusterfs/changelogs; do
    mkdir -p $logs/htime $logs/2026/01/01; touch $logs/htime/HTIME.1000
    echo 'GlusterFS Changelog | version: v1.2 | encoding : 2' >$logs/CHANGELOG
  done`);
  return {
    sh,
    stamp: () =>
      void execFileSync('/usr/bin/python3', ['-Sc', stampScript, ...bricks.map(({ path }) => path)]),
    log: (brick, ...fields) =>
      appendFileSync(join(directory, `${brick}/.glusterfs/changelogs/CHANGELOG`), `${fields.join('\0')}\0`),
    onAll(task, settings) {
      for (const { path, key } of bricks)
        run(task, path, { volumeId, key, ownsChangelog: true, ...settings });
    },
    compare(leaving) {
      const sources = bricks.map((brick) => ({ ...brick, isLeaving: brick.subvolume === leaving }));
      const settings = { volumeId, volfile: '/dev/null', report: join(directory, 'moves/report') };
      return JSON.parse(run('compare', join(directory, '0'), settings, ...sources));
    },
  };
}
