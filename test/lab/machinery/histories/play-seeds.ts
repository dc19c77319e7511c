// Plays many seeds on a few pools in parallel. A pool that cannot be cleared after a history is replaced with a new one.
import { describeError } from '../../../../shared/lib/errors.ts';
import type { Distribution } from '../host/lab-record.ts';
import { type Played, playHistory } from './play-history.ts';
import { type Pool, startPool } from './pool.ts';

export interface SeedsToPlay {
  readonly seeds: readonly number[];
  readonly distribution: Distribution;
  /** Number of steps in each history. */
  readonly steps: number;
  readonly pools: number;
  readonly say: (line: string) => void;
  /** Called with each line of a history as soon as it is known. */
  readonly onLine: (line: string) => void;
  readonly onPlayed: (played: Played, tookMs: number) => void;
}

export async function playSeeds({ seeds, pools, ...options }: SeedsToPlay): Promise<void> {
  const left = [...seeds];
  const numbers = Array.from({ length: Math.min(pools, left.length) }, (_, at) => at + 1);
  await Promise.all(numbers.map((number) => playOn(`histories-${process.pid}-${number}`, left, options)));
}

async function playOn(
  name: string,
  left: number[],
  { distribution, steps, say, onLine, onPlayed }: Omit<SeedsToPlay, 'seeds' | 'pools'>,
): Promise<void> {
  let pool: Pool | null = null;
  try {
    for (let seed = left.shift(); seed !== undefined; seed = left.shift()) {
      pool ??= await startPool({ name, distribution, say });
      const beganAt = performance.now();
      onPlayed(await playHistory(pool, seed, steps, onLine), performance.now() - beganAt);
      pool = left.length === 0 ? pool : await cleared(pool, say);
    }
  } finally {
    await pool?.stop();
  }
}

/** Returns the pool in its initial state; null if that failed and the pool was stopped. */
async function cleared(pool: Pool, say: (line: string) => void): Promise<Pool | null> {
  try {
    await pool.clear();
    return pool;
  } catch (error) {
    say(`a pool is booted again: ${describeError(error)}`);
    await pool.stop();
    return null;
  }
}
