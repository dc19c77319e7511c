// Lists the files of a brick in their order, and hands them to the reader in batches while its subvolume has that need.
import { dayMs, minuteMs } from '../../../../shared/lib/time.ts';
import type { JobTools } from '../../jobs/job.ts';
import type { Candidate, Listing } from './program/find-movable.ts';
import type { Batch, BatchResult } from './program/move-batch.ts';
import { addStays } from './stays.ts';

export interface Mover extends Pick<JobTools, 'runTask' | 'pause'> {
  readonly brick: string;
  readonly volumeId: string;
  /** Throws when the job is stopped. */
  moveBatch(batch: Pick<Batch, 'files' | 'need' | 'isLenient' | 'coldMs'>): Promise<BatchResult>;
}

/** A file that has changed within this time is likely to change again. */
export const coldMs = minuteMs;
const filesInBatch = 1_000;

/** Returns the sums of all batches, and the need after the last one. `before` is the result that the pass follows. */
export async function movePass(
  { runTask, moveBatch, brick, volumeId }: Mover,
  { need, isLenient }: Pick<Batch, 'need' | 'isLenient'>,
  before: BatchResult,
): Promise<BatchResult> {
  let sums: BatchResult = { ...before, handled: 0, files: 0, bytes: 0, stays: {} };
  let after: Listing['after'] = null;
  do {
    const input: Listing = { brick, volumeId, need, after };
    const found = await runTask('find-movable', input, { timeoutMs: dayMs, maxOutputBytes: 64 * 1024 ** 2 });
    for (let files: readonly Candidate[] = found.files; files.length > 0 && sums.need === need;) {
      const last = await moveBatch({ files: files.slice(0, filesInBatch), need, isLenient, coldMs });
      sums = {
        ...last,
        handled: sums.handled + last.handled,
        files: sums.files + last.files,
        bytes: sums.bytes + last.bytes,
        stays: addStays(sums.stays, last.stays),
      };
      files = files.slice(last.handled);
    }
    after = found.next;
  } while (after !== null && sums.need === need);
  return sums;
}
