// Keeps GlusterFS from healing good copies from a crashed replica. The `dirty` flag of a write outlasts it by a second, so a crash can leave
// the flag on the disk without the write. Unless another brick blames that copy, the self-heal daemon then takes it as the source. It finds
// such files only through the index of flags, so the entries of that index wait in another directory until the survivors have set their marks.
import { join } from 'node:path';
import { dayMs } from '../../../shared/lib/time.ts';
import type { Brick } from '../../../shared/model/report/brick.ts';
import { warnOfFailure } from '../../../shared/runtime/failures.ts';
import { unlessMissing } from '../../../shared/runtime/files.ts';
import type { Filesystem } from '../../../shared/runtime/filesystem.ts';
import type { HostEdges } from '../host-edges.ts';

const flagged = '.glusterfs/indices/dirty';
const held = '.glusterfs/indices/dirty.mortar';
/** The entries are hard links to files with this prefix. */
const basePrefix = 'dirty-';
/** Without a coordinator, GlusterFS must still heal the writes that the crash has interrupted. */
const longestHoldMs = dayMs;

/** Call it before the brick starts. */
export async function holdHeals(brick: string, filesystem: Filesystem): Promise<void> {
  await moveEntries(join(brick, flagged), join(brick, held), filesystem);
}

/** Returns whether any were held. They begin with the next index heal. */
export async function resumeHeals(brick: string, filesystem: Filesystem): Promise<boolean> {
  const count = await moveEntries(join(brick, held), join(brick, flagged), filesystem);
  await unlessMissing(filesystem.rmdir(join(brick, held)));
  return count > 0;
}

/** Takes each look at the bricks, with their crashes. Holds heals while a crashed brick is down, and resumes them when it is settled. */
export function createHealHolder({
  clock,
  log,
  filesystem,
}: Pick<HostEdges, 'clock' | 'log' | 'filesystem'>): (bricks: Brick[]) => Promise<Brick[]> {
  const warn = warnOfFailure(log, 'cannot hold or resume the heals of a crashed brick');
  let resumed = new Set<string>();
  return async (bricks) => {
    const before = resumed;
    resumed = new Set();
    for (const { path, crash, isUp, hasVolumeId, lostDisk, restartedAt = 0 } of bricks) {
      if (hasVolumeId !== true || lostDisk !== undefined) continue;
      if (crash === undefined || (isUp === true && clock.now() - restartedAt > longestHoldMs)) {
        if (!before.has(path)) await resumeHeals(path, filesystem).catch(warn);
        resumed.add(path);
      } else if (isUp === false) await holdHeals(path, filesystem).catch(warn);
    }
    return bricks;
  };
}

async function moveEntries(from: string, to: string, filesystem: Filesystem): Promise<number> {
  let count = 0;
  for await (const { name } of (await unlessMissing(filesystem.opendir(from))) ?? []) {
    if (name.startsWith(basePrefix)) continue;
    if (count === 0) await filesystem.mkdir(to, { mode: 0o700, recursive: true });
    await unlessMissing(filesystem.rename(join(from, name), join(to, name)));
    // A rename keeps both names if they are links to one file.
    await filesystem.rm(join(from, name), { force: true });
    count += 1;
  }
  return count;
}
