// Counts the work of the first round, and estimates the rest from what the filesystem holds.

import { renameSync, statfsSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { systemCodeOf } from '../../../../../shared/lib/errors.ts';
import { scrubBytesPerEntry } from '../../../../../shared/model/plan/scrub-steps.ts';
import type { ScrubProgress } from '../../../../../shared/model/report/scrub.ts';
import type { ScrubTask } from './workspace.ts';

export interface Counts {
  entries: number;
  bytes: number;
}

const periodMs = 2_000;

/** Returns a function to call often. The estimate is too high if the brick shares its filesystem. */
export function createProgress({ brick, scope, progressFile }: ScrubTask, counts: Counts): () => void {
  const { files, ffree, blocks, bfree, bsize } = statfsSync(brick);
  const readsAll = scope.readsContent && scope.since === null;
  const costOf = ({ entries, bytes }: Counts): number =>
    entries * scrubBytesPerEntry + (readsAll ? bytes : 0);
  const total = costOf({ entries: files - ffree, bytes: (blocks - bfree) * bsize });
  const [before, startMs] = [costOf(counts), performance.now()];
  // The next start of mortar-privileged deletes a file with such a name.
  const unfinished = join(dirname(progressFile), `.${basename(progressFile)}.tmp`);
  let dueMs = startMs + periodMs;
  return () => {
    const nowMs = performance.now();
    if (nowMs < dueMs) return;
    dueMs = nowMs + periodMs;
    const done = costOf(counts);
    const isKnown = done > before && done < total;
    const progress: ScrubProgress = {
      ...counts,
      percent: Math.min(99, Math.floor((100 * done) / Math.max(1, total))),
      leftMs: isKnown ? Math.round(((total - done) * (nowMs - startMs)) / (done - before)) : null,
    };
    try {
      writeFileSync(unfinished, JSON.stringify(progress));
      renameSync(unfinished, progressFile);
    } catch (error) {
      // A full system disk does not stop the scrub.
      if (systemCodeOf(error) === null) throw error;
    }
  };
}
