// When GlusterFS merges the names of a directory, no brick is the source, and it sets the times from memory that it has not initialised.
// A name in split-brain holds that merge back, so it follows each repair of one. The directory then gets the time of the repair.
import { utimes } from 'node:fs/promises';
import { posix } from 'node:path';
import { dayMs } from '../../../../shared/lib/time.ts';
import { shardAt } from '../../../../shared/model/report/file-parts.ts';
import { type Clock, wait } from '../../../../shared/runtime/clock.ts';
import type { BrickCopy } from '../../brick/entries/entry-attributes.ts';
import { type MountWork, withMounted } from '../../mount/fresh-mounts.ts';
import { isPending, tryEach } from './file-work.ts';

/** A directory with other names in split-brain is only merged after their repair. */
const patienceMs = 10_000;
const pauseMs = 1_000;

/** For the directories of `paths`, whose heal has been requested. Returns a sentence for each that had, or may get, a wrong time. */
export async function mendDirectoryTimes(
  paths: readonly string[],
  work: MountWork & { readonly clock: Clock },
): Promise<string[]> {
  const { clock, graph } = work;
  const directories = new Set(paths.filter((path) => shardAt(path) === null).map(posix.dirname));
  const endsAt = clock.elapsed() + patienceMs;
  const { results, problems } = await tryEach(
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
  return [...results, ...problems];
}

/** Before a merge all bricks of a set blame another, so one of each is asked. */
async function awaitsMerge(path: string, work: MountWork): Promise<boolean> {
  for (const set of Map.groupBy(work.graph.bricks, ({ subvolume }) => subvolume).values()) {
    const [first, ...others] = set;
    const blames = (copy: BrickCopy): boolean =>
      others.some(({ client }) => isPending(copy, `trusted.afr.${client}`));
    if (first && (await withMounted(first.client, { path }, work, blames))) return true;
  }
  return false;
}
