// Reads the arguments of test/run.ts, and chooses the shard.
import { spawnSync } from 'node:child_process';
import { shardCount } from '../../slow-tests.ts';
import { isSuite, type Suite } from './select-tests.ts';

export interface Shard {
  readonly number: number;
  readonly reason: string;
}

export interface ChosenRun {
  readonly suite: Suite;
  readonly shard: Shard | null;
  /** Arguments for vitest. */
  readonly filters: readonly string[];
}

/** `variable` is MORTAR_SHARD. `npm test` only checks it, so that `.ci/run` stops at once after a typo. Throws if anything is invalid. */
export function chooseRun(
  [suite = '', ...args]: readonly string[],
  variable: string | undefined,
  commit: string | null,
): ChosenRun {
  if (!isSuite(suite)) throw new Error(`invalid suite "${suite}": use main, gate, rest or all`);
  const filters = args.flatMap((word) => word.split(/(?<=^--shard)=/));
  const at = filters.indexOf('--shard');
  const text = at < 0 ? variable || undefined : (filters.splice(at, 2)[1] ?? '');
  const chosen = text === undefined ? null : parseShard(text);
  if (suite === 'main' || filters.length > 0) {
    if (at >= 0)
      throw new Error(
        '--shard works only with test:gate, test:rest or test:all, and without other arguments',
      );
    return { suite, shard: null, filters };
  }
  return { suite, shard: chosen ?? (suite === 'gate' ? shardOf(commit) : null), filters };
}

/** Returns null outside of a git checkout. */
export function readCommit(): string | null {
  const { status, stdout } = spawnSync('git', ['rev-parse', 'HEAD'], {
    cwd: import.meta.dirname,
    encoding: 'utf8',
  });
  return status === 0 ? stdout.trim() : null;
}

function parseShard(text: string): Shard {
  const number = Number(new RegExp(`^(\\d+)(/${shardCount})?$`).exec(text)?.[1]);
  if (number >= 1 && number <= shardCount) return { number, reason: 'as chosen' };
  throw new Error(`invalid shard "${text}": give --shard or MORTAR_SHARD a number from 1 to ${shardCount}`);
}

function shardOf(commit: string | null): Shard {
  if (commit === null) return { number: 1, reason: 'because git shows no commit' };
  const short = commit.slice(0, 8);
  return { number: (Number.parseInt(short, 16) % shardCount) + 1, reason: `from commit ${short}` };
}
