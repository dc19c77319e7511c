// When GlusterFS merges the names of a directory, no brick is the source, and it sets the times from memory that it has not initialised.
// A name in split-brain holds that merge back, so it follows each repair of one. The directory then gets the time of the repair.
import { utimes } from 'node:fs/promises';
import { posix } from 'node:path';
import { dayMs } from '../../../../shared/lib/time.ts';
import { shardAt } from '../../../../shared/model/report/file-parts.ts';
import { wait } from '../../../../shared/runtime/clock.ts';
import type { MountWork } from '../../mount/fresh-mounts.ts';
import { blames, type Copy, withMounted } from './executor/copy.ts';
import { problemsOf, tryEach, valuesOf } from './executor/results.ts';
import type { VolumeWork } from './executor/work.ts';

/** A directory with other names in split-brain is only merged after their repair. */
const patienceMs = 10_000;
const pauseMs = 1_000;

/** For the directories of `paths`, whose heal has been requested. Returns a sentence for each that had, or may get, a wrong time. */
export async function mendDirectoryTimes(
  paths: readonly string[],
  work: MountWork & Pick<VolumeWork, 'clock'>,
): Promise<string[]> {
  const { clock, graph } = work;
  const directories = new Set(paths.filter((path) => shardAt(path) === null).map(posix.dirname));
  const endsAt = clock.elapsed() + patienceMs;
  const results = await tryEach(
    [...directories].map((path) => ({ path })),
    async ({ path }) => {
      const name = posix.join('/', path);
      let isMerging = await awaitsMerge(path, work);
      while (isMerging && clock.elapsed() < endsAt) {
        await wait(clock, pauseMs);
        isMerging = await awaitsMerge(path, work);
      }
      const isMended = await withMounted(graph.top, { path }, work, async ({ stats, pinned }) => {
        const now = clock.now();
        const isWrong = stats.mtimeMs < dayMs || stats.mtimeMs > now + dayMs;
        if (isWrong) await utimes(pinned, now / 1_000, now / 1_000);
        return isWrong;
      });
      if (isMerging) return `the pending heal of ${name} can give it a wrong time, which touch corrects`;
      return isMended ? `corrected the time of ${name}` : null;
    },
  );
  return [...valuesOf(results), ...problemsOf(results)];
}

/** Before a merge all bricks of a set blame another, so one of each is asked. */
async function awaitsMerge(path: string, work: MountWork): Promise<boolean> {
  for (const set of Map.groupBy(work.graph.bricks, ({ subvolume }) => subvolume).values()) {
    const [first, ...others] = set;
    const blamesAny = (copy: Copy): boolean => others.some((other) => blames(copy, other));
    if (first && (await withMounted(first.client, { path }, work, blamesAny))) return true;
  }
  return false;
}
