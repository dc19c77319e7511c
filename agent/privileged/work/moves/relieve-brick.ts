// Moves files off the subvolume of a brick until it is no fuller than the volume. The first pass takes only files that keep both subvolumes
// near that goal. The second takes larger ones too, and those that were in use.
import { dayMs, minuteMs } from '../../../../shared/lib/time.ts';
import type { JobTools } from '../../jobs/job.ts';
import type { Candidate, Listing } from './program/find-movable.ts';
import type { Need } from './program/judge-room.ts';
import type { Batch, BatchResult } from './program/move-batch.ts';
import { addStays, describeStays, type Stays } from './stays.ts';

export interface Relief extends Pick<JobTools, 'runTask' | 'pause'> {
  readonly brick: string;
  readonly volumeId: string;
  /** Throws when the job is stopped. */
  moveBatch(batch: Pick<Batch, 'files' | 'need' | 'isLenient' | 'coldMs'>): Promise<BatchResult>;
}

/** A file that has changed within this time is likely to change again. */
const coldMs = minuteMs;
const filesInBatch = 1_000;

/** Returns what remains to be said: nothing if the goal is met. */
export async function relieveBrick(relief: Relief): Promise<string> {
  const { runTask, moveBatch, brick, volumeId } = relief;
  let last = await moveBatch({ files: [], need: 'space', isLenient: false, coldMs });

  async function pass(need: Need, isLenient: boolean): Promise<Stays> {
    let stays: Stays = {};
    let after: Listing['after'] = null;
    do {
      const input: Listing = { brick, volumeId, need, after };
      const found = await runTask('find-movable', input, {
        timeoutMs: dayMs,
        maxOutputBytes: 16 * 1024 ** 2,
      });
      for (let files: readonly Candidate[] = found.files; files.length > 0 && last.need === need;) {
        last = await moveBatch({ files: files.slice(0, filesInBatch), need, isLenient, coldMs });
        stays = addStays(stays, last.stays);
        files = files.slice(last.handled);
      }
      after = found.next;
    } while (after !== null && last.need === need);
    return stays;
  }

  for (const need of ['space', 'inodes'] as const) {
    if (last.need !== need) continue;
    let stays = await pass(need, false);
    if (last.need === need && (stays.recent ?? stays.touched)) await relief.pause(coldMs);
    if (last.need === need && (stays.recent ?? stays.touched ?? stays.open ?? stays.large))
      stays = await pass(need, true);
    if (last.need === need) return [last.shortfall, ...describeStays(stays)].join('; ');
  }
  return '';
}
