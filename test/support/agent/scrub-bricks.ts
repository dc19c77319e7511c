// Directories that look like the bricks of one subvolume, and the rounds of a scrub on them. Their attributes need root.
import { execFileSync } from 'node:child_process';
import { hash, randomBytes } from 'node:crypto';
import { closeSync, constants, mkdirSync, openSync } from 'node:fs';
import { join } from 'node:path';
import { pathOf } from '../../../agent/privileged/brick/entry.ts';
import { asDigits, rootGfid } from '../../../agent/privileged/brick/handles.ts';
import { openAt, pathOnly, setAttribute } from '../../../agent/privileged/brick/system-calls.ts';
import { openTree } from '../../../agent/privileged/brick/tree.ts';
import { tasks } from '../../../agent/privileged/reader/tasks.ts';
import type { ScrubTask } from '../../../agent/privileged/work/scrub/program/workspace.ts';
import { present } from '../../../shared/lib/assert.ts';
import type { ScrubScope } from '../../../shared/model/plan/scrub-steps.ts';
import type { ScrubResult } from '../../../shared/model/report/scrub.ts';

const volumeId = '11111111-2222-3333-4444-555555555555';

export type ScrubTaskName = `scrub-${'list' | 'fetch' | 'look' | 'compare' | 'close'}`;

export interface ScrubBricks {
  /** Runs in the directory with the bricks `0`, `1`, … */
  sh(script: string): string;
  /** `path` begins with the brick. */
  setAttribute(path: string, name: string, hex: string): void;
  /** Gives a gfid, made of its path, to everything that lacks one. */
  stamp(): void;
  taskOf(position: number, round: number): ScrubTask;
  /** Runs rounds up to a final result, and goes on from there at the next call. */
  scrub(beforeList?: (position: number, round: number) => void): ScrubResult;
}

export function gfidOf(path: string): string {
  return path === '.' ? rootGfid : hash('md5', Buffer.from(path, 'latin1'));
}

export function makeScrubBricks(
  directory: string,
  count: number,
  scope: Partial<ScrubScope> = {},
  run = (name: ScrubTaskName, task: ScrubTask): unknown => tasks[name](task),
): ScrubBricks {
  const bricks = Array.from({ length: count }, (_, at) => ({
    host: 'localhost',
    path: join(directory, String(at)),
    key: randomBytes(16).toString('hex'),
  })) as ScrubScope['bricks'];
  const set = (file: number, name: string, hex: string): void => {
    setAttribute(file, name, hex);
    closeSync(file);
  };
  for (const { path } of bricks) {
    mkdirSync(join(path, '.glusterfs/indices/xattrop'), { recursive: true });
    set(openSync(path, pathOnly), 'trusted.glusterfs.volume-id', asDigits(volumeId));
  }
  const taskOf = (position: number, round: number): ScrubTask => {
    const { path, key } = present(bricks[position], 'the brick');
    const usual = { readsContent: true, since: null, bytesPerSecond: null, hasArbiter: false, redundancy: 0 };
    return {
      ...{ brick: path, volumeId, key: key ?? '', volfile: '/dev/null' },
      progressFile: join(directory, `progress-${position}`),
      scope: { ...usual, ...scope, bricks, position, round },
    };
  };
  let round = 0;
  return {
    sh: (script) =>
      execFileSync('bash', ['-ec', `umask 022; ${script}`], { cwd: directory, encoding: 'utf8' }),
    setAttribute: (path, name, hex) =>
      set(openSync(join(directory, path), pathOnly | constants.O_NOFOLLOW), name, hex),
    stamp() {
      for (const { path } of bricks)
        for (const entry of openTree(path).walk({ gfid: true }))
          if (entry.gfid === null)
            set(openAt(entry.directory, entry.name, pathOnly), 'trusted.gfid', gfidOf(pathOf(entry)));
    },
    taskOf,
    scrub(beforeList) {
      for (;;) {
        round += 1;
        for (const position of bricks.keys()) {
          beforeList?.(position, round);
          for (const name of round === 1
            ? (['scrub-list'] as const)
            : (['scrub-fetch', 'scrub-look'] as const))
            run(name, taskOf(position, round));
        }
        const result = run('scrub-compare', taskOf(0, round)) as ScrubResult;
        if (result.suspects === 0) return result;
      }
    },
  };
}
