// Runs the programs in program/ for one task of a brick.
import { join } from 'node:path';
import { present } from '../../../../shared/lib/assert.ts';
import { dayMs, hourMs } from '../../../../shared/lib/time.ts';
import type { ScrubBrick } from '../../../../shared/model/plan/scrub-steps.ts';
import { type BrickScrub, mostDifferenceBytes } from '../../../../shared/model/report/scrub.ts';
import { runReader } from '../../brick/run-reader.ts';
import type { HostEdges } from '../../host/host-edges.ts';
import type { Scanner } from '../scan/scanner.ts';

export interface TaskEdges extends Pick<HostEdges, 'runCommand' | 'stateDirectory' | 'storeDirectory'> {
  readonly suspect: Scanner['suspect'];
}

/** Just below the longest timer of Node. The next attempt goes on from there. */
const listing = { timeoutMs: 24 * dayMs, maxOutputBytes: 4 * 1024 ** 2 };
const visiting = { timeoutMs: dayMs, maxOutputBytes: 2 * mostDifferenceBytes, unit: [] };

export function progressFileOf({ key }: BrickScrub, stateDirectory: string): string {
  return join(stateDirectory, `scrub-${key}.json`);
}

/** Returns what has changed in the part of the brick. Throws MortarError. */
export async function runTask(
  step: ScrubBrick,
  part: BrickScrub,
  { runCommand, stateDirectory, storeDirectory, suspect }: TaskEdges,
): Promise<Partial<BrickScrub>> {
  const { path: brick, volume, volumeId } = step;
  if (step.task === 'close') {
    await runReader('scrub-close', { brick, volumeId }, { timeoutMs: hourMs }, runCommand);
    return {};
  }
  const scope = present(step.scope, 'the scope of a scrub');
  const volfile = join(storeDirectory, `vols/${volume}/trusted-${volume}.tcp-fuse.vol`);
  const progressFile = progressFileOf(part, stateDirectory);
  const task = { brick, volumeId, key: part.key, scope, volfile, progressFile };
  if (step.task === 'compare')
    return { result: await runReader('scrub-compare', task, visiting, runCommand) };
  if (scope.round > 1) {
    await runReader('scrub-fetch', task, visiting, runCommand);
    await runReader('scrub-look', task, listing, runCommand);
    return { listed: scope.round };
  }
  const {
    entries = 0,
    bytes = 0,
    foreign = [],
  } = (await runReader('scrub-list', task, listing, runCommand)) ?? {};
  // Only the repair of tampered files handles these, and the walk may need days to reach them.
  suspect({ volumeId, path: brick }, foreign);
  return { listed: 1, progress: { entries, bytes, percent: 100, leftMs: 0 } };
}
