// Plays many seeds, a few in parallel. Each gets new servers in its own layout.
import { setup as bundleOnce } from '../cluster/bundles.ts';
import type { Distribution } from '../host/lab-record.ts';
import { type Played, playHistory } from './play-history.ts';
import { startPool } from './pool.ts';
import { drawSite } from './site.ts';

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
  const removeBundles = await bundleOnce();
  const plays = numbers.map((number) => playOn(`histories-${process.pid}-${number}`, left, options));
  await Promise.all(plays).finally(removeBundles);
}

async function playOn(
  name: string,
  left: number[],
  { distribution, steps, say, onLine, onPlayed }: Omit<SeedsToPlay, 'seeds' | 'pools'>,
): Promise<void> {
  for (let seed = left.shift(); seed !== undefined; seed = left.shift()) {
    const beganAt = performance.now();
    const pool = await startPool(name, drawSite(seed, distribution), say);
    const played = await playHistory(pool, seed, steps, onLine).finally(pool.mortar.stop);
    onPlayed(played, performance.now() - beganAt);
  }
}
